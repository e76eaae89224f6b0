package dev.vitrine.lesson.json;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Reads the text of a JSON file in UTF-8 or UTF-16. Other encodings are rejected: nothing in a
/// file tells Windows-1252 from its many relatives.
public final class JsonFile {
    private static final String SUFFIX = ".json";

    private JsonFile() {}

    /// Whether a name ends with `.json`, in small letters or capitals.
    public static boolean hasSuffix(String name) {
        return name.regionMatches(
                true, name.length() - SUFFIX.length(), SUFFIX, 0, SUFFIX.length());
    }

    public static String withoutSuffix(String name) {
        return hasSuffix(name) ? name.substring(0, name.length() - SUFFIX.length()) : name;
    }

    /// @return the text without a byte order mark
    /// @throws LessonFileException if the file is not such a text, is too long or cannot be read
    public static String text(Path file, long bytesMax) {
        String name = String.valueOf(file.getFileName());
        FileKind kind = FileKind.of(file);
        if (kind != FileKind.OTHER) {
            throw new LessonFileException(name, kind.advice());
        }
        try {
            if (Files.size(file) > bytesMax) {
                throw new LessonFileException(
                        name, "a lesson file has at most " + bytesMax + " bytes");
            }
            return decode(name, Files.readAllBytes(file));
        } catch (IOException e) {
            throw new LessonFileException(name, "the file cannot be read: " + e.getMessage());
        }
    }

    private static String decode(String name, byte[] bytes) {
        Charset charset = charset(bytes);
        CharBuffer decoded = CharBuffer.allocate(bytes.length);
        boolean isWrong =
                charset.newDecoder().decode(ByteBuffer.wrap(bytes), decoded, true).isError();
        String text = decoded.flip().toString().replaceFirst("^\uFEFF", "");
        if (isWrong) {
            Json.At at = Json.At.of(text, text.length());
            String encoding = charset.equals(StandardCharsets.UTF_8) ? "UTF-8" : "UTF-16";
            throw new LessonFileException(
                    name,
                    at,
                    "line " + at.line() + " is not " + encoding + ": save the file as UTF-8");
        }
        return text;
    }

    /// The encoding of a text that begins with a character of ASCII, as JSON does. Without a byte
    /// order mark, a zero shows UTF-16.
    public static Charset charset(byte[] bytes) {
        int first = bytes.length < 2 ? -1 : (bytes[0] & 0xFF) << 8 | (bytes[1] & 0xFF);
        if (first == 0xFFFE || (first & 0xFF) == 0) {
            return StandardCharsets.UTF_16LE;
        }
        return first == 0xFEFF || first >> 8 == 0
                ? StandardCharsets.UTF_16BE
                : StandardCharsets.UTF_8;
    }
}
