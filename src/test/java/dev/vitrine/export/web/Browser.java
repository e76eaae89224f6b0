package dev.vitrine.export.web;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;

/// Opens pages in a browser, with the scripts in `src/test/js`.
public final class Browser {
    private static final Path SCRIPTS = Path.of("src", "test", "js");
    private static final int MINUTES_MAX = 10;

    /// The exit code of a script that does not find its browser.
    private static final int NO_BROWSER = 2;

    private Browser() {}

    /// Fails if the script finds a defect. Skips the rest of the test where it cannot run.
    ///
    /// @param folder for its output
    public static void run(Path folder, String script, Object... arguments)
            throws IOException, InterruptedException {
        assumeTrue(
                Files.isDirectory(SCRIPTS.resolve("node_modules")),
                "the driver for Chromium is not installed: npm ci --prefix " + SCRIPTS);
        List<String> command = new ArrayList<>(List.of("node", SCRIPTS.resolve(script).toString()));
        Stream.of(arguments).map(String::valueOf).forEach(command::add);
        Path output = Files.createTempFile(folder, "browser", ".txt");
        Process process =
                new ProcessBuilder(command)
                        .redirectErrorStream(true)
                        .redirectOutput(output.toFile())
                        .start();
        try {
            assertThat(process.waitFor(MINUTES_MAX, TimeUnit.MINUTES)).as("it ends").isTrue();
            assumeTrue(process.exitValue() != NO_BROWSER, Files.readString(output));
            assertThat(process.exitValue()).as(Files.readString(output)).isZero();
        } finally {
            process.destroy();
        }
    }

    /// All that somebody can find in a page, also in its packed data.
    public static String unpacked(Path page) throws IOException {
        String html = Files.readString(page);
        StringBuilder all = new StringBuilder(html);
        Matcher data = Pattern.compile("application/gzip\" id=\"\\w+\">([^<]+)").matcher(html);
        while (data.find()) {
            all.append(unpack(data.group(1)));
        }
        return all.toString();
    }

    /// The values that a page has packed into the element with this id.
    public static List<JsonNode> data(String html, String id) throws IOException {
        Matcher data =
                Pattern.compile("application/gzip\" id=\"" + id + "\">([^<]+)").matcher(html);
        assertThat(data.find()).as(id).isTrue();
        ObjectMapper json = new ObjectMapper();
        List<JsonNode> values = new ArrayList<>();
        for (String line : unpack(data.group(1)).split("\n")) {
            values.add(json.readTree(line));
        }
        return values;
    }

    private static String unpack(String packed) throws IOException {
        try (InputStream in =
                new GZIPInputStream(new ByteArrayInputStream(Base64.getDecoder().decode(packed)))) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        }
    }
}
