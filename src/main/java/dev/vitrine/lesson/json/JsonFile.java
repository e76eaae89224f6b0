package dev.vitrine.lesson.json;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;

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

    /// The id of a file. An umlaut in it is one character, although a Mac writes two.
    public static String withoutSuffix(String name) {
        String stem = hasSuffix(name) ? name.substring(0, name.length() - SUFFIX.length()) : name;
        return Normalizer.normalize(stem, Normalizer.Form.NFC);
    }

    /// @return the text without a byte order mark
    /// @throws LessonFileException if the file is not such a text, is too long or cannot be read
    public static String text(Path file, long bytesMax) {
        String name = String.valueOf(file.getFileName());
        try (InputStream in = Files.newInputStream(file)) {
            return text(name, in, bytesMax);
        } catch (IOException e) {
            throw new LessonFileException(name, "the file cannot be read: " + e.getMessage());
        }
    }

    /// The same for a file in an archive.
    public static String text(String name, InputStream in, long bytesMax) throws IOException {
        byte[] bytes = in.readNBytes(Math.toIntExact(bytesMax + 1));
        FileKind kind = FileKind.of(bytes);
        if (kind != FileKind.OTHER) {
            throw new LessonFileException(name, kind.advice());
        }
        if (bytes.length > bytesMax) {
            throw new LessonFileException(
                    name, "the file is too large: a JSON file has at most " + bytesMax + " bytes");
        }
        return decode(name, bytes);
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
