package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.export.web.Browser;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.xml.parsers.DocumentBuilderFactory;

/// `play` with a folder of lessons: its reports, and `--accept`.
@Tag("slow")
final class PlaySuiteTest {
    private static final String LESSON =
"""
{ "title": "Orders", "summary": "A shop.",
  "topology": { "brokers": 1, "topics": [{ "name": "orders" }], "producers": [{ "name": "shop", "topic": "orders" }] },
  "chapters": [{ "title": "Orders", "steps": [
    { "narrate": "The shop orders.", "act": [{ "send": { "producer": "shop" } }],
      "expect": [{ "fact": "It is <b>stored</b> & safe.", "eventually": "acknowledged(shop) == 1" }], "explain": "That was soup." }%s
  ] }] }
""";
    private static final String SECOND_STEP = ", { \"narrate\": \"That is all.\" }";

    @TempDir private Path folder;

    private record Run(int exit, String out, String err) {}

    private Run play(String... options) {
        return playIn("en", at("lessons"), options);
    }

    private static Run playIn(String language, String lessons, String... options) {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();
        int exit =
                VitrineCommand.run(
                        new PrintWriter(out, true),
                        new PrintWriter(err, true),
                        Stream.concat(
                                        Stream.of("play", lessons, "--language", language),
                                        Stream.of(options))
                                .toArray(String[]::new));
        return new Run(exit, out.toString(), err.toString());
    }

    private String at(String name) {
        return folder.resolve(name).toString();
    }

    private void write(String id, String text) throws IOException {
        Files.writeString(
                Files.createDirectories(folder.resolve("lessons")).resolve(id + ".json"), text);
    }

    /// The cases of a report that have failed, each with its lesson.
    private List<String> failures(String report) throws Exception {
        NodeList all =
                DocumentBuilderFactory.newInstance()
                        .newDocumentBuilder()
                        .parse(folder.resolve(report).toFile())
                        .getElementsByTagName("failure");
        return IntStream.range(0, all.getLength())
                .mapToObj(i -> (Element) all.item(i).getParentNode())
                .map(each -> each.getAttribute("classname") + " " + each.getAttribute("name"))
                .toList();
    }

    @Test
    void theReportsListExactlyTheChangesAndAcceptEndsThem() throws Exception {
        write("changed", LESSON.formatted(""));
        write("shorter", LESSON.formatted(SECOND_STEP));
        assertThat(play("--shots", at("kept")).exit).isZero();
        byte[] untouched = Files.readAllBytes(folder.resolve("kept/changed/1.1-before.png"));
        write("changed", LESSON.formatted("").replace("soup", "<script>cake</script>"));
        write("shorter", LESSON.formatted(""));

        Run run =
                play(
                        "--compare",
                        at("kept"),
                        "--report",
                        at("report.xml"),
                        "--report",
                        at("report.html"));

        assertThat(run.exit).isEqualTo(1);
        assertThat(run.out)
                .contains(
                        "[1/2] changed", "[2/2] shorter", "2 of 2 lessons failed", "with --accept");
        assertThat(failures("report.xml"))
                .containsExactly("changed Picture 1.1", "shorter Picture 1.2");
        assertThat(folder.resolve("report.xml"))
                .content()
                .contains("It is &lt;b&gt;stored&lt;/b&gt; &amp; safe.");
        assertThat(folder.resolve("report.html"))
                .content()
                .contains("<del>soup</del>")
                .doesNotContain("<script>cake");
        assertThat(
                        Pattern.compile("<h3>(.*?)</h3>")
                                .matcher(Files.readString(folder.resolve("report.html")))
                                .results()
                                .map(each -> each.group(1)))
                .containsExactly("Picture 1.1", "Picture 1.2");

        assertThat(play("--compare", at("kept"), "--accept").exit).isZero();

        assertThat(play("--compare", at("kept"), "--report", at("report.xml")).out)
                .contains("2 lessons passed");
        assertThat(failures("report.xml")).isEmpty();
        assertThat(folder.resolve("kept/changed/1.1-before.png")).hasBinaryContent(untouched);
        Browser.run(folder, "page-report.mjs", folder.resolve("report.html"));
    }

    @Test
    void aLessonKeepsItsLanguageAndItsPlaceWhenALaterOneEndsFirst() throws Exception {
        write("a-long", LESSON.formatted(SECOND_STEP.repeat(12)));
        write("b-short", LESSON.formatted(""));
        assertThat(playIn("de", at("lessons/a-long.json"), "--shots", at("kept/a-long")).exit)
                .isZero();
        assertThat(playIn("de", at("lessons/b-short.json"), "--shots", at("kept/b-short")).exit)
                .isZero();

        Run run = playIn("de", at("lessons"), "--compare", at("kept"));

        assertThat(run.err).isEmpty();
        assertThat(run.out.lines().limit(4))
                .containsExactly(
                        "[1/2] a-long",
                        "  ok: 1 of 1 fact held, 14 of 14 pictures matched",
                        "[2/2] b-short",
                        "  ok: 1 of 1 fact held, 2 of 2 pictures matched");
    }

    @Test
    void aNewLessonLacksItsPicturesUntilTheyAreAccepted() throws Exception {
        write("new", LESSON.formatted(""));

        Run withoutFolder = play("--compare", at("kept"));

        assertThat(withoutFolder.exit).isEqualTo(2);
        assertThat(withoutFolder.err).contains("no folder", "--shots");
        assertThat(withoutFolder.out).isEmpty();

        Files.createDirectory(folder.resolve("kept"));
        Run run = play("--compare", at("kept"));

        assertThat(run.exit).isEqualTo(1);
        assertThat(run.err).contains("1.1.png is missing");
        assertThat(run.out).contains("0 of 2 pictures matched", "with --accept");
    }

    @Test
    void aSuiteGoesOnAfterAFailureAndAcceptsNothingOfIt() throws Exception {
        write("a-invalid", "{ \"title\": ");
        write(
                "b-wrong",
                LESSON.formatted("")
                        .replace(
                                "\"eventually\": \"acknowledged(shop) == 1",
                                "\"now\": \"acknowledged(shop) == 7"));
        write("c-right", LESSON.formatted(""));

        Run run =
                play("--compare", at("kept"), "--text", "--accept", "--report", at("report.json"));

        assertThat(run.exit).isEqualTo(1);
        assertThat(run.out).contains("2 of 3 lessons failed", "Next: correct a-invalid, b-wrong");
        assertThat(run.err).contains("Nothing is accepted");
        assertThat(folder.resolve("kept/b-wrong/1.1.txt")).doesNotExist();
        assertThat(folder.resolve("kept/c-right/1.1.txt")).exists();
        assertThat(folder.resolve("report.json"))
                .content()
                .contains("\"scenarios\"", "\"scenario\" : \"a-invalid\"");
    }

    @Test
    void wrongOptionsAreRejected() throws IOException {
        write("one", LESSON.formatted(""));
        Files.writeString(folder.resolve("mine.html"), "<!DOCTYPE html><p>My page");

        assertThat(
                        Stream.of(
                                play(),
                                play("--accept"),
                                play("--loop"),
                                play("--auto", "--check"),
                                play("--check", "--report", at("mine.html"))))
                .allSatisfy(each -> {
                    assertThat(each.exit).isEqualTo(2);
                    assertThat(each.err).hasLineCount(1);
                });
        assertThat(folder.resolve("mine.html")).content().contains("My page");
    }
}
