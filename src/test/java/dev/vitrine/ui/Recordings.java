package dev.vitrine.ui;

import dev.vitrine.Generated;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.zip.CRC32;

/// The committed recordings of lessons, from which pictures are drawn. Two runs never have the same
/// bytes, so a lesson is recorded again only if its file has changed or its recording is missing.
public final class Recordings {
    /// A line has a recording, and the checksum of its lesson's file.
    private static final Path CHECKSUMS = Path.of("src/test/resources/recorded-lessons.txt");

    private static final int AT_ONCE = 4;

    /// Plays and records one lesson.
    public interface Recorder {
        void record(String id) throws InterruptedException, IOException;
    }

    private Recordings() {}

    /// With `-Dwrite`, records the lessons that need it.
    ///
    /// @param lessons the folder with the files of the lessons
    /// @param recording the file that the recorder writes for a lesson
    public static void renew(
            Path lessons, List<String> ids, Function<String, Path> recording, Recorder recorder)
            throws Exception {
        renew(id -> lessons.resolve(id + ".json"), ids, recording, recorder);
    }

    /// Whether a recording was made from the present version of a lesson's file.
    public static boolean isCurrent(Path recording, Path lesson) throws IOException {
        return Files.readAllLines(CHECKSUMS)
                .contains(recording.toString().replace('\\', '/') + " " + checksum(lesson));
    }

    /// @param lesson the file of a lesson
    public static void renew(
            Function<String, Path> lesson,
            List<String> ids,
            Function<String, Path> recording,
            Recorder recorder)
            throws Exception {
        if (!Generated.isWriting()) {
            return;
        }
        Map<String, String> checksums = new ConcurrentSkipListMap<>();
        Files.readAllLines(CHECKSUMS)
                .forEach(line -> checksums.put(line.split(" ")[0], line.split(" ")[1]));
        List<Callable<String>> tasks = new ArrayList<>();
        for (String id : ids) {
            Path file = recording.apply(id);
            String name = file.toString().replace('\\', '/');
            String now = checksum(lesson.apply(id));
            if (!Files.exists(file) || !now.equals(checksums.get(name))) {
                tasks.add(() -> {
                    recorder.record(id);
                    return checksums.put(name, now);
                });
            }
        }
        try (ExecutorService pool = Executors.newFixedThreadPool(AT_ONCE)) {
            for (Future<String> done : pool.invokeAll(tasks)) {
                done.get();
            }
        } finally {
            Files.writeString(
                    CHECKSUMS,
                    checksums.entrySet().stream()
                            .filter(each -> Files.exists(Path.of(each.getKey())))
                            .map(each -> each.getKey() + " " + each.getValue() + "\n")
                            .collect(Collectors.joining()));
        }
    }

    private static String checksum(Path file) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(Files.readAllBytes(file));
        return "%08x".formatted(checksum.getValue());
    }
}
