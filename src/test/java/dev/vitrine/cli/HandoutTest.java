package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Texts;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;

/// The command `handout`, with a small lesson.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class HandoutTest {
    private static final String LESSON =
            """
            {
              "title": "Orders <b>&</b> offsets", "summary": "One \\"broker\\".",
              "topology": {
                "brokers": 1,
                "topics": [{ "name": "orders" }],
                "producers": [{ "name": "shop", "topic": "orders", "values": ["Ann: 2 pizzas"] }]
              },
              "chapters": [{ "title": "Only one", "steps": [
                {
                  "narrate": "Broker {leader(orders-0)} leads.",
                  "introduces": ["offset"],
                  "ask": { "question": "Where does the log end?", "number": "logEnd(orders-0)" },
                  "act": [{ "send": { "producer": "shop", "records": 3 } }],
                  "wait": [{ "until": "acknowledged(shop) == 3" }],
                  "explain": "Offsets begin at 0.",
                  "notes": "Many say 2.",
                  "tryThis": "Send more."
                },
                {
                  "yourTurn": "Press </p> on broker {leader(orders-0)}.",
                  "act": [{ "fault": "kill leader(orders-0)" }],
                  "wait": [{ "until": "brokersDown() == 1" }]
                }
              ] }]
            }
            """;

    private final StringWriter out = new StringWriter();
    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    private Path lesson = Path.of("");

    @BeforeEach
    void writeLesson() throws IOException {
        lesson = Files.writeString(folder.resolve("mine.json"), LESSON);
    }

    @AfterEach
    void speakEnglish() {
        Texts.use(Language.ENGLISH);
    }

    @Test
    void pictureHasTheSignsThatItsTextRefersTo() throws IOException {
        Files.writeString(
                lesson,
                LESSON.replace(
                        "Offsets begin at 0.",
                        "The shop knows its [last offset](told-offset: shop)."));
        Path with = folder.resolve("with.html");
        Path without = folder.resolve("without.html");
        Path plain = Files.writeString(folder.resolve("plain.json"), LESSON);

        assertThat(run("handout", lesson + "", "--language", "en", "-o", with + "")).isZero();
        assertThat(run("handout", plain + "", "--language", "en", "-o", without + "")).isZero();

        assertThat(Files.readString(with)).contains("offset of its last");
        assertThat(Files.readString(without)).doesNotContain("offset of its last");
    }

    @Test
    void pageHasTextsAnswersAndTheStageOfTheLesson() throws IOException {
        Path page = folder.resolve("made").resolve("mine.html");

        int exit = run("handout", lesson + "", "--language", "en", "-o", page + "");

        assertThat(err.toString()).isEmpty();
        assertThat(exit).isZero();
        assertThat(Files.readString(page))
                .startsWith("<!DOCTYPE html>\n<html lang=\"en\">")
                .contains("<h1>Orders &lt;b&gt;&amp;&lt;/b&gt; offsets</h1>")
                .contains("<p>One &quot;broker&quot;.</p>")
                .contains("<p>Broker 1 leads.</p>")
                .contains("<p>Where does the log end?</p>")
                .contains("<summary>The answer</summary>\n<p class=\"right\">3</p>")
                .contains("Press &lt;/p&gt; on broker 1.")
                .contains("<li>Send more.</li>")
                .contains("<dt>offset</dt>")
                // The contents of the records, as in the lesson view.
                .contains(">Ann</text>")
                .doesNotContain("<script", "<b>", "{leader");
    }

    @Test
    void questionsCanBeAnsweredAndLookedUpOnPaper() throws IOException {
        String second =
                """
                "narrate": "This line is the high watermark.", "introduces": ["high watermark"],
                "ask": { "question": "Who leads then?", "choices": [
                  { "answer": "The same broker.", "rightIf": "brokersDown() == 0" },
                  { "answer": "Nobody.", "rightIf": "brokersDown() == 1" }
                ] },
                "yourTurn"\
                """;
        Files.writeString(
                lesson,
                LESSON.replace("\"yourTurn\"", second)
                        .replace("Only one", "Orders <b>&</b> offsets"));

        assertThat(run("handout", lesson + "", "--lang", "en", "-o", "-")).as(err + "").isZero();
        assertThat(out.toString())
                .contains(
                        "<div class=\"step\"><p>This line is the high watermark.</p>\n"
                                + "<div class=\"picture wide\">")
                .contains(
                        "<h3>Question 2</h3>\n<p class=\"asked\">Who leads then?</p>\n"
                                + "<p class=\"right\">b. Nobody.</p>")
                .doesNotContain("<h2>Orders");
    }

    @Test
    void onlyThePageForTheSpeakerHasTheNotes() {
        assertThat(run("handout", lesson + "", "-o", "-")).isZero();
        assertThat(out.toString()).doesNotContain("Many say 2.");
        assertThat(run("handout", lesson + "", "--notes", "-o", "-")).isZero();
        assertThat(out.toString())
                .contains("<aside class=\"speaker-notes\">For the speaker: Many say 2.")
                .contains(".speaker-notes {");
        assertThat(run("handout", lesson + "", "--notes", "--no-answers")).isEqualTo(2);
    }

    @Test
    void pageIsInTheLanguageOfTheLesson() {
        assertThat(run("handout", lesson + "", "--lang", "de", "-o", "-")).isZero();
        assertThat(out.toString())
                .contains(
                        "<html lang=\"de\">", "<summary>Die Antwort</summary>", "<h3>Frage 1</h3>");
    }

    @Test
    void lessonThatStopsHasNoHandout() throws IOException {
        Files.writeString(
                lesson,
                LESSON.replace(
                        "acknowledged(shop) == 3\"",
                        "acknowledged(shop) == 4\", \"withinMs\": 500"));
        Path page = folder.resolve("mine.html");

        assertThat(run("handout", lesson + "", "-o", page + "")).isEqualTo(1);
        assertThat(err.toString()).startsWith("There is no hand-out: the lesson stopped: waited");
        assertThat(page).doesNotExist();
    }

    @Test
    void pageWithoutAnswersHasNothingFromAfterTheFirstQuestion() throws IOException {
        Files.writeString(
                lesson,
                LESSON.replace(
                        "\"yourTurn\"",
                        """
                        "narrate": "The log ends at 3.",
                        "ask": { "question": "How many are down?", "number": "brokersDown()" },
                        "yourTurn"\
                        """));

        assertThat(run("handout", lesson + "", "--no-answers", "--lang", "en", "-o", "-")).isZero();
        assertThat(out.toString())
                .contains(
                        "Broker 1 leads.",
                        "Where does the log end?",
                        "How many are down?",
                        "#picture-1")
                .doesNotContain(
                        "<details",
                        "class=\"right",
                        "Offsets begin",
                        "ends at 3",
                        // The second one is the first picture again, for a phone.
                        "picture-3",
                        ">Ann<");
        assertThat(err.toString()).contains("onPaper");
    }

    @Test
    void diagnosisHasTheSymptomAndTheQuestionOfItsCaseButNoAnswer() {
        Lesson read = LessonReader.read(Path.of("scenarios/what-is-wrong.json")).inCase(8);
        Diagnosis eight = Objects.requireNonNull(read.diagnosis());

        assertThat(
                        run(
                                "handout",
                                read.id(),
                                "--case",
                                "8",
                                "--no-answers",
                                "--lang",
                                "en",
                                "-o",
                                "-"))
                .isZero();
        assertThat(out.toString())
                .contains("enter 8 as your case", eight.chosen().question().narration())
                .contains("kafka-topics --describe", "What is wrong?", "One broker is down")
                .doesNotContain("class=\"right\"", "#picture-");
    }

    @Test
    void challengeHasItsSettingsAndItsSolution() {
        assertThat(run("handout", "challenge-lost-payments", "--lang", "en", "-o", "-")).isZero();
        assertThat(out.toString())
                .contains(
                        "Every payment with the answer “stored” is still there.",
                        "Look at the setting “acks”.",
                        "#picture-2")
                .contains("<td>Producer shop: acks</td>\n<td><span>1</span>")
                .contains("<p class=\"right\">Producer shop: acks → all</p>");
    }

    @Test
    void exerciseWithoutAnswersHasItsTaskAndNoHint() {
        assertThat(run("handout", "one-bill", "--no-answers", "--lang", "en", "-o", "-")).isZero();
        assertThat(out.toString())
                .contains(
                        "Your program reads the topic",
                        "vitrine test one-bill -- ",
                        "A broker dies")
                .doesNotContain("transactional.id", "<details", "count together");
    }

    @Test
    void lessonIsNotOverwritten() {
        assertThat(run("handout", lesson + "", "-o", lesson + "")).isEqualTo(2);
        assertThat(err.toString()).startsWith(lesson + " is not a web page, so it is not replaced");
        assertThat(lesson).hasContent(LESSON);
    }

    private int run(String... args) {
        return VitrineCommand.run(new PrintWriter(out, true), new PrintWriter(err, true), args);
    }
}
