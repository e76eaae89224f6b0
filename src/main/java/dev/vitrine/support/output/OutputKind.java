package dev.vitrine.support.output;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/// The kinds of files that users save. Each replaces only a file of its own kind.
///
/// The content of a file shows its kind. The ending counts only for a text or archive that shows
/// none, and never `.json` or `.xml`, which many kinds share.
public enum OutputKind {
    PAGE("a web page", "(?i)\\s*<(!doctype html|html)", ".html", ".htm"),
    /// For a page whose name the user did not choose, such as `index.html`.
    OWN_PAGE(
            "a page that Vitrine wrote",
            "(?s)<!DOCTYPE html>.*<style>\\s*:root \\{ color-scheme: light; \\}"),
    /// Vitrine begins a table with a byte order mark. A spreadsheet may save it without.
    TABLE("a CSV table", "\u00EF\u00BB\u00BF[^\\n{<,;]*[,;][^\\n]*\\r\\n", ".csv"),
    RECORDING("a recording", "gzip \\{\"vitrine\":"),
    CLUSTER("a saved cluster", "(?s)PK.{28}vitrine-cluster\\.json", ".vitrine-cluster"),
    EVENTS("a list of events", "\\{\"type\":\"\\w+\",\"", ".jsonl"),
    LESSON("a lesson", "(?s)\\s*[{/#](?!.*json-schema\\.org).*\"topology\"\\s*:"),
    ANSWERS(
            "a file with answers",
            "(?s)\\s*\\{\\s*(\"(name|course|date)\".*)?\"answers\"\\s*:\\s*\\["),
    JSON_REPORT(
            "a report", "\\s*\\{\\s*\"((scenario|exercise)\"\\s*:\\s*\"|scenarios\"\\s*:\\s*\\[)"),
    XML_REPORT("a report", "(<\\?xml[^>]*>)?\\s*<testsuite"),
    REPORT_PAGE("a report", "<!DOCTYPE html>\\s*<html lang=\"en\" class=\"vitrine-report\">"),
    PNG("a PNG picture", "\u0089PNG"),
    /// An editor may have saved it as UTF-16, with a zero beside each letter.
    PICTURE_TEXT(
            "the text of a picture",
            "[\u00FE\u00FF\\x00\\s]*" + String.join("\\x00?", "Vitrine picture: ".split(""))),
    GIF("a GIF picture", "GIF8"),
    SVG("an SVG picture", "<svg", ".svg"),
    MESSAGES("a list of messages", "Vitrine messages\\r?\\n"),
    MERMAID("a Mermaid diagram", "sequenceDiagram", ".mmd");

    /// As long as the longest lesson, whose fields may have any order.
    private static final int START_BYTES_MAX = 1_000_000;

    private static final int UNPACKED_BYTES_MAX = 16;

    private static final String GZIP = "\u001F\u008B";

    /// The start of a PDF document, or a byte that no text has.
    private static final Pattern NO_TEXT = Pattern.compile("^%PDF|[\\x00-\\x08\\x0E-\\x1F]");

    private final String words;
    private final Pattern start;

    @SuppressWarnings("ImmutableEnumChecker") // List.of is immutable.
    private final List<String> endings;

    /// @param start has one character for each byte, and may follow a byte order mark
    OutputKind(String words, String start, String... endings) {
        this.words = words;
        this.start = Pattern.compile("(?:\u00EF\u00BB\u00BF)?" + start);
        this.endings = List.of(endings);
    }

    /// In English, with its article.
    public String words() {
        return words;
    }

    /// False if the file has other content than this kind, or cannot be read. A device or a pipe
    /// has no content to lose.
    public boolean mayReplace(Path file) {
        if (!Files.isRegularFile(file)) {
            return true;
        }
        try {
            String content = startOf(file);
            return content.isBlank()
                    || matches(content)
                    || (hasEnding(file) && fitsEnding(content));
        } catch (IOException e) {
            return false;
        }
    }

    private boolean matches(String content) {
        return start.matcher(content).lookingAt();
    }

    private boolean hasEnding(Path file) {
        String name = file.toString().toLowerCase(Locale.ROOT);
        return endings.stream().anyMatch(name::endsWith);
    }

    /// A cluster that was packed again may begin with any file.
    private boolean fitsEnding(String content) {
        return this == CLUSTER ? content.startsWith("PK\3\4") : isPlain(content);
    }

    private static boolean isPlain(String content) {
        return !NO_TEXT.matcher(content).find()
                && Stream.of(values()).noneMatch(kind -> kind.matches(content));
    }

    /// For a packed file: `gzip`, a blank, and the start of what it has.
    private static String startOf(Path file) throws IOException {
        String bytes;
        try (InputStream in = Files.newInputStream(file)) {
            bytes = read(in, START_BYTES_MAX);
        }
        if (bytes.startsWith(GZIP)) {
            try (InputStream packed = Files.newInputStream(file);
                    InputStream in = new GZIPInputStream(packed)) {
                // The zero keeps it from counting as a text.
                return "gzip " + read(in, UNPACKED_BYTES_MAX) + '\0';
            }
        }
        return bytes;
    }

    private static String read(InputStream in, int bytesMax) throws IOException {
        return new String(in.readNBytes(bytesMax), StandardCharsets.ISO_8859_1);
    }
}
