package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.engine.event.Event;
import dev.vitrine.export.web.Browser;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.still.RecordedLesson;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;

/// `export --html`, with each page in Chromium.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class ExportPageTest {
    private static final String MARKUP = "</script><img src=x>'\"$&🍕";

    private static final String LESSON =
            """
            {
              "title": "Title MARKUP",
              "summary": "Summary MARKUP",
              "topology": {
                "brokers": 3,
                "topics": [{ "name": "orders", "replicationFactor": 3 }],
                "producers": [{ "name": "shop", "topic": "orders", "keys": ["Zß"], "values": ["Zß: </script>\\"🍕"] }],
                "consumers": [{ "name": "kitchen", "topics": ["orders"], "group": "kitchen" }]
              },
              "chapters": [{
                "title": "Chapter MARKUP",
                "steps": [
                  {
                    "narrate": "The [shop](shop) asks a broker for the [kitchen](kitchen): MARKUP",
                    "ask": { "question": "Question MARKUP", "choices": [
                      { "answer": "No MARKUP", "rightIf": "logEnd(orders-0) != 3" },
                      { "answer": "Yes MARKUP", "rightIf": "logEnd(orders-0) == 3" }
                    ] },
                    "act": [{ "send": { "producer": "shop", "records": 3 } }],
                    "wait": [{ "until": "consumed(kitchen) == 3" }],
                    "explain": "Result MARKUP"
                  },
                  {
                    "let": { "old": "leader(orders-0)" },
                    "ask": { "question": "How many are down?", "number": "brokersDown()" },
                    "yourTurn": "Turn MARKUP",
                    "act": [{ "fault": "kill old" }],
                    "wait": [{ "until": "leader(orders-0) != old and leader(orders-0) != none" }]
                  }
                ]
              }]
            }
            """;

    /// The everyday situation of `FrameBench`.
    private static final String EVERYDAY =
            """
            {
              "title": "Everyday",
              "summary": "140 records a second.",
              "topology": {
                "brokers": 3,
                "topics": [
                  { "name": "orders", "partitions": 3, "replicationFactor": 3 },
                  { "name": "payments", "partitions": 2, "replicationFactor": 3 }
                ],
                "producers": [
                  { "name": "checkout", "topic": "orders", "recordsPerSecond": 100 },
                  { "name": "clicks", "topic": "payments", "recordsPerSecond": 40 }
                ],
                "consumers": [
                  { "name": "billing1", "topics": ["orders"], "group": "billing" },
                  { "name": "billing2", "topics": ["orders"], "group": "billing" },
                  { "name": "billing3", "topics": ["orders"], "group": "billing" }
                ]
              },
              "chapters": [{ "title": "One", "steps": [
                { "wait": [{ "until": "acknowledged(checkout) > RECORDS", "withinMs": 120000 }] }
              ] }]
            }
            """;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    @BeforeAll
    static void startJavaFx() {
        Fx.on(() -> true);
    }

    @AfterEach
    void speakEnglish() {
        Texts.use(Language.ENGLISH);
    }

    @Test
    void ownCourseBecomesASiteWhoseTextsStayTextAndWhoseAnswersCanBeRead() throws Exception {
        Path course = Files.createDirectory(folder.resolve("kafka"));
        lesson(course);
        Files.writeString(
                course.resolve("course.json"),
                "{\"parts\": [{\"title\": \"<b>\", \"about\": \"It.\", \"lessons\":"
                        + " [\"index\"]}]}");
        Path site = folder.resolve("site");
        export(course, site);
        assertThat(site.resolve("index.html"))
                .content(StandardCharsets.UTF_8)
                .contains("href=\"lessons/index.html\"", "<h2>&lt;b&gt;</h2>");

        Path texts =
                Files.write(
                        folder.resolve("texts.txt"),
                        Stream.concat(
                                        Stream.of("Title ", "Question ", "Yes ", "Result ", "Turn ")
                                                .map(each -> each + MARKUP),
                                        Stream.of("</script>\"🍕"))
                                .toList());
        Browser.run(folder, "pages.mjs", site.resolve("index.html"));
        Browser.run(
                folder,
                "pages.mjs",
                "--thorough",
                "--keep",
                folder,
                "--texts",
                texts,
                site.resolve("lessons/index.html"));

        Path saved = folder.resolve("index-laptop.json");
        AnswerSheet sheet = AnswerSheet.read(saved);
        assertThat(sheet.course()).isEqualTo("kafka");
        assertThat(sheet.finished()).containsExactly("index");
        assertThat(sheet.answers())
                .containsExactly(
                        new AnswerSheet.Entry(
                                "index", "1.1", "Question " + MARKUP, "Yes " + MARKUP, 2, true),
                        new AnswerSheet.Entry("index", "1.2", "How many are down?", "2", false));
        assertThat(run("answers", saved.toString())).as(err.toString()).isZero();
        assertThat(out.toString()).contains("Question " + MARKUP);
        assertThat(sheet.name()).isEqualTo("Zoë \"Z\" </script> 🍕");
    }

    @Test
    void runHasItsCausesAndItsContentsOnlyIfWanted() throws Exception {
        Path run = folder.resolve("outage.vitrine");
        RecordedLesson.save(lesson(folder), run);
        Path with = folder.resolve("with.html");
        Path without = folder.resolve("without.html");

        export(run, with);
        assertThat(err.toString()).contains("has the keys and values", "--no-contents");
        export(run, without, "--no-contents");
        assertThat(err.toString()).contains("has no keys or values");

        assertThat(Browser.unpacked(with)).contains("Zß");
        assertThat(Browser.unpacked(without))
                .doesNotContain("Zß", "🍕")
                .contains("1 broker down", "now leads orders-0")
                .containsPattern("because \\w+ \\d .*killed")
                .containsPattern("\\d\\d:\\d\\d:\\d\\d\\.\\d{3}");
        Browser.run(folder, "pages.mjs", "--thorough", "--keep", "target/pages", with);
    }

    /// `-Dseconds=60` takes a whole minute. A shorter part compresses worse.
    @Test
    void minuteOfTheEverydayViewStaysBelowTwoMegabytes() throws Exception {
        int seconds = Integer.getInteger("seconds", 6);
        Path run = folder.resolve("everyday.vitrine");
        RecordedLesson.save(
                Files.writeString(
                        folder.resolve("everyday.json"),
                        EVERYDAY.replace("RECORDS", "" + 100 * (seconds + 2))),
                run);
        long end;
        try (Recording recording = RecordingFile.open(run)) {
            end = (recording.lastMs() - recording.firstMs()) / 1_000;
        }
        Path still = folder.resolve("still.html");
        Path moving = Path.of("target", "pages", "everyday.html");
        export(run, still, "--from", "" + end, "--to", "" + end);
        export(run, moving, "--from", "" + (end - seconds), "--to", "" + end);

        long movement = Files.size(moving) - Files.size(still);
        assertThat(Files.size(still) + movement * 60 / seconds).isLessThan(2_000_000);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "--from=0 | Choose a shorter part", "--from=soon | --from needs a time",
                        "--from=12:00 | after the end of the run, 11:00",
                "--from=5 --to=4,5 | --from is after --to", "--case=2 | needs a diagnosis",
                        "--events=- | either"
            })
    void wrongPartIsRefusedAndTheOldPageStays(String options, String message) throws IOException {
        Path run = folder.resolve("long.vitrine");
        try (Recording recording = new Recording()) {
            recording.add(new Event.NodePaused(1, 0, true));
            recording.add(new Event.NodePaused(1, 660_000, false));
            RecordingFile.save(recording, "long", run);
        }
        Path page = Files.writeString(folder.resolve("page.html"), "old");

        assertThat(run(command(run, page, options.split(" ", -1)))).isEqualTo(ExitCodes.REJECTED);
        assertThat(err.toString()).contains(message);
        assertThat(page).hasContent("old");
    }

    @Test
    void pageDoesNotReplaceItsLesson() throws IOException {
        Path lesson = lesson(folder);
        assertThat(run(command(lesson, lesson))).isEqualTo(ExitCodes.REJECTED);
        assertThat(err.toString()).startsWith(lesson + " is not a web page, so it is not replaced");
    }

    private static Path lesson(Path in) throws IOException {
        return Files.writeString(
                in.resolve("index.json"), LESSON.replace("MARKUP", MARKUP.replace("\"", "\\\"")));
    }

    private void export(Path source, Path to, String... options) {
        assertThat(run(command(source, to, options))).as(err.toString()).isZero();
    }

    private static String[] command(Path source, Path to, String... options) {
        return Stream.concat(
                        Stream.of("export", source.toString(), "--lang=en", "--html=" + to),
                        Stream.of(options))
                .toArray(String[]::new);
    }

    private int run(String... words) {
        return VitrineCommand.run(new PrintWriter(out, true), new PrintWriter(err, true), words);
    }
}
