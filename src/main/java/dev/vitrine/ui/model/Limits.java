package dev.vitrine.ui.model;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;

/// The size limits of the data that the window and its clients store, for the about page.
/// `limits.txt` has the texts, and names the constants that have the numbers.
public final class Limits {
    /// The Kafka release that Vitrine follows.
    public static final String KAFKA_VERSION = "4.4";

    private static final String ROOT = "dev.vitrine.";
    private static final int COLUMNS = 3;

    private Limits() {}

    /// @param constant the constant's qualified name without the root package:
    ///   `model.projection.snapshot.SnapshotLimits.ACTIVITY_MAX`
    /// @param of describes the limited items
    /// @param beyond describes the behaviour at the limit
    public record Limit(String constant, long most, String of, String beyond) {}

    public static List<Limit> all() {
        try (InputStream in = Limits.class.getResourceAsStream("limits.txt")) {
            if (in == null) {
                throw new IllegalStateException("missing in the jar: limits.txt");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .map(Limits::read)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read limits.txt", e);
        }
    }

    private static Limit read(String line) {
        String[] columns = line.split("\\|", COLUMNS);
        String constant = columns[0].strip();
        return new Limit(constant, value(constant), columns[1].strip(), columns[2].strip());
    }

    private static long value(String constant) {
        int dot = constant.lastIndexOf('.');
        try {
            return Class.forName(ROOT + constant.substring(0, dot))
                    .getField(constant.substring(dot + 1))
                    .getLong(null);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("there is no constant " + constant, e);
        }
    }
}
