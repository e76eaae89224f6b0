package dev.vitrine.lesson.json;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// What people choose where a JSON file belongs. The first bytes decide, not the name.
public enum FileKind {
    GZIP(
            "\u001F\u008B",
            "this is a recording or another packed file: open a recording in the window, or with"
                    + " the command vitrine FILE"),
    ZIP(
            "PK\u0003\u0004",
            "this is a ZIP archive: unpack it, and choose a .json file from it; save an office"
                    + " document as plain text"),
    RICH_TEXT("{\\rtf", "this is formatted text (RTF): save it as plain text"),
    /// May be JSON.
    OTHER("", "");

    private static final int START_BYTES = 8;

    private final String start;
    private final String advice;

    /// @param start one character for each byte
    FileKind(String start, String advice) {
        this.start = start;
        this.advice = advice;
    }

    /// [#OTHER] for a file that cannot be read: its reader says why.
    public static FileKind of(Path file) {
        // A pipe can be read only once.
        if (!Files.isRegularFile(file)) {
            return OTHER;
        }
        try (InputStream in = Files.newInputStream(file)) {
            String start = new String(in.readNBytes(START_BYTES), StandardCharsets.ISO_8859_1);
            for (FileKind kind : values()) {
                if (start.startsWith(kind.start)) {
                    return kind;
                }
            }
            return OTHER;
        } catch (IOException e) {
            return OTHER;
        }
    }

    /// What the file is, and what to do with it.
    String advice() {
        return advice;
    }
}
