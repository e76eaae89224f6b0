package dev.vitrine.run.player;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.tuple;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.model.fault.TimeCommand;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/// How a lesson deals with delays, timeouts and pauses.
@Tag("slow")
final class PlayerTest {
    private static Lesson lesson(String steps) {
        return withChapter("\"steps\": [" + steps + "]");
    }

    /// @param chapter the JSON of the chapter, without its title
    private static Lesson withChapter(String chapter) {
        String text =
                """
                {
                  "title": "T", "summary": "S", "watchFor": "W",
                  "topology": {
                    "topics": [{ "name": "orders" }],
                    "producers": [{ "name": "shop", "topic": "orders" }]
                  },
                  "chapters": [{ "title": "C", %s }]
                }
                """;
        return LessonReader.read("small.json", text.formatted(chapter));
    }

    private static LessonOutcome play(String steps) throws Exception {
        try (Rehearsal rehearsal = new Rehearsal(1)) {
            return rehearsal.play(lesson(steps), TimingPreset.CLASSROOM).get();
        }
    }

    @Test
    void factWaitsUntilTheLogsAreReadable() throws Exception {
        LessonOutcome outcome =
                play(
                        """
                        { "act": [{ "send": { "producer": "shop", "records": 3 } }],
                          "wait": [{ "until": "acknowledged(shop) == 3" }] },
                        { "act": [{ "fault": "kill leader(orders-0)" }],
                          "expect": [{ "fact": "Nothing is lost.", "now": "lost(orders) == 0" }] }
                        """);

        assertThat(outcome.broken()).isEmpty();
        assertThat(outcome.wrong()).isEmpty();
    }

    @Test
    void questionOfAStepWithAFalseFactGetsNoVerdict() throws Exception {
        Lesson lesson =
                lesson(
                        """
                        { "ask": { "question": "How many fail?", "number": "failed(shop)" },
                          "expect": [{ "fact": "One fails.", "now": "failed(shop) == 1" }] },
                        { "ask": { "question": "And now?", "number": "failed(shop)" },
                          "expect": [{ "fact": "None fails.", "now": "failed(shop) == 0" }] }
                        """);
        List<String> judged = new ArrayList<>();
        Audience audience =
                new Audience() {
                    @Override
                    public void onVerdict(AnswerResult verdict) {
                        judged.add(verdict.question().text());
                    }
                };
        try (Player player =
                Player.open(lesson, TimingPreset.CLASSROOM, new EventHub(), config -> config)) {
            assertThat(player.play(audience).answers()).containsOnlyKeys("1.2");
        }

        assertThat(judged).containsExactly("And now?");
    }

    /// A condition often has the answer to the step's question.
    @Test
    void waitWithoutATextDoesNotShowItsCondition() throws Exception {
        Lesson lesson =
                lesson(
                        """
                        { "wait": [{ "until": "failed(shop) == 0" },
                                   { "for": "the shop", "until": "failed(shop) == 0" }] }
                        """);
        List<String> shown = new ArrayList<>();
        Audience audience =
                new Audience() {
                    @Override
                    public void onWait(String words) {
                        shown.add(words);
                    }
                };
        try (Player player =
                Player.open(lesson, TimingPreset.CLASSROOM, new EventHub(), config -> config)) {
            player.play(audience);
        }

        assertThat(shown).containsExactly("the result of this step", "the shop");
    }

    /// The interrupted start of the cluster is not reported to a user who has left.
    @Test
    void lessonThatIsLeftBeforeItsClusterIsReadyHasNoOutcome() {
        Lesson lesson = LessonReader.read(Path.of("scenarios", "template.json"));
        List<LessonOutcome> ends = new ArrayList<>();
        Audience audience =
                new Audience() {
                    @Override
                    public void onEnd(LessonOutcome outcome) {
                        ends.add(outcome);
                    }
                };
        try (Player player =
                Player.open(lesson, TimingPreset.CLASSROOM, new EventHub(), config -> config)) {
            Thread.currentThread().interrupt();

            assertThatExceptionOfType(InterruptedException.class)
                    .isThrownBy(() -> player.play(audience));
        }
        assertThat(ends).isEmpty();
    }

    @Test
    void timedOutWaitEndsTheLessonAfterCheckingItsFacts() throws Exception {
        LessonOutcome outcome =
                play(
                        """
                        { "wait": [{ "until": "acknowledged(shop) == 1", "withinMs": 1 }],
                          "expect": [
                            { "fact": "One is stored.", "eventually": "logEnd(orders-0) == 1" },
                            { "fact": "None failed.", "now": "failed(shop) == 0" }
                          ] },
                        { "expect": [{ "fact": "All is well.", "now": "failed(shop) == 0" }] }
                        """);

        assertThat(outcome.broken()).startsWith("waited 1 ms for acknowledged(shop) == 1, but");
        assertThat(outcome.facts())
                .extracting(FactResult::reached, FactResult::holds)
                .containsExactly(tuple(true, false), tuple(true, true), tuple(false, false));
    }

    /// A teacher pauses time to explain something, and continues the lesson while time is still
    /// paused.
    @Test
    void actionThatNeedsTimeWaitsWhileTheUserHasPausedIt() throws Exception {
        Lesson lesson =
                lesson(
                        """
                        { "expect": [{ "fact": "It runs.", "now": "failed(shop) == 0" }] },
                        { "act": [{ "createTopic": { "name": "returns" } },
                                  { "fault": "stop 3" }],
                          "expect": [{ "fact": "It is there.", "now": "logEnd(returns-0) == 0" }] }
                        """);
        try (Player player =
                Player.open(lesson, TimingPreset.CLASSROOM, new EventHub(), config -> config)) {
            List<String> told = new ArrayList<>();
            LessonOutcome outcome =
                    player.play(
                            new Audience() {
                                @Override
                                public void awaitContinue() {
                                    player.run()
                                            .executor()
                                            .execute(
                                                    Action.of(new TimeCommand.StandStill()), false);
                                }

                                @Override
                                public void onAction(String words) {
                                    told.add(words);
                                }

                                @Override
                                public void onStandstill() {
                                    told.add("time stands still");
                                    player.run()
                                            .executor()
                                            .execute(Action.of(new TimeCommand.GoOn()), false);
                                }
                            });

            assertThat(outcome.broken()).isEmpty();
            assertThat(outcome.wrong()).isEmpty();
            assertThat(told)
                    .containsExactly(
                            "create topic returns",
                            "time stands still",
                            "create topic returns",
                            "stop 3");
        }
    }

    @Test
    void waitEndsWhileTimeIsPausedWithoutAUser() throws Exception {
        LessonOutcome outcome =
                play(
                        """
                        { "act": [
                            { "time": "pause" },
                            { "send": { "producer": "shop", "records": 1 } }
                          ],
                          "wait": [{ "until": "acknowledged(shop) == 1" }] }
                        """);

        assertThat(outcome.broken())
                .startsWith(
                        "time is paused and no person can resume it: waited for"
                                + " acknowledged(shop) == 1");
    }

    /// A user can also move time forward in single steps.
    @Test
    void timedOutWaitNamesItsTimeWhileTheUserHasPausedTime() throws Exception {
        Lesson lesson =
                lesson(
                        """
                        { "act": [{ "time": "pause" }],
                          "wait": [{ "until": "logEnd(orders-0) == 1" }] }
                        """);
        try (Player player =
                Player.open(lesson, TimingPreset.CLASSROOM, new EventHub(), config -> config)) {
            LessonOutcome outcome =
                    player.play(
                            new Audience() {
                                @Override
                                public boolean isPerson() {
                                    return true;
                                }

                                @Override
                                public void onReady() {
                                    player.setWaitMsMax(0);
                                }
                            });

            assertThat(outcome.broken()).startsWith("waited 0 ms for logEnd(orders-0) == 1, but");
        }
    }

    /// Keys and contents in turn; a send can have its own.
    @Test
    void recordsAndTextsHaveContent() throws Exception {
        Lesson lesson =
                lesson(
                        """
                        { "let": { "end": "logEnd(orders-0)" },
                          "narrate": "The log has {end} orders.",
                          "act": [
                            { "startProducer": { "name": "web", "topic": "orders",
                                "keys": ["Ann", "Ben"], "values": ["1 soup", "2 pizzas"] } },
                            { "send": { "producer": "web", "records": 2 } },
                            { "send": { "producer": "web", "key": "Cem", "value": "3 salads" } },
                            { "send": { "producer": "web" } }
                          ],
                          "wait": [{ "until": "acknowledged(web) == 4" }],
                          "explain": "Now it has {logEnd(orders-0)}, not {end}." }
                        """);
        List<String> heard = new ArrayList<>();
        Audience audience =
                new Audience() {
                    @Override
                    public void onNarration(String words) {
                        heard.add(words);
                    }

                    @Override
                    public void onExplanation(String words) {
                        heard.add(words);
                    }
                };
        try (Player player =
                Player.open(lesson, TimingPreset.CLASSROOM, new EventHub(), config -> config)) {
            assertThat(player.play(audience).broken()).isEmpty();

            assertThat(player.run().cluster().records(1, "orders", 0, 0, 10).join().records())
                    .extracting(
                            each -> new String(each.key().bytes(), StandardCharsets.UTF_8),
                            each -> new String(each.value().bytes(), StandardCharsets.UTF_8))
                    .containsExactly(
                            tuple("Ann", "web#1 1 soup"),
                            tuple("Ben", "web#2 2 pizzas"),
                            tuple("Cem", "web#3 3 salads"),
                            tuple("Ann", "web#4 1 soup"));
        }
        assertThat(heard).containsExactly("The log has 0 orders.", "Now it has 4, not 0.");
    }

    /// At the end of a chapter the user may try other things.
    @Test
    void factsOfAChapterAreShownBeforeTheUserContinues() throws Exception {
        Lesson lesson =
                withChapter(
                        """
                        "throughout": [{ "fact": "None fails.", "never": "failed(shop) > 0" }],
                        "steps": [{ "narrate": "One." }, { "narrate": "Two." }]
                        """);
        List<String> heard = new ArrayList<>();
        Audience audience =
                new Audience() {
                    @Override
                    public void onFact(FactResult result) {
                        heard.add(result.fact().text());
                    }

                    @Override
                    public void awaitContinue() {
                        heard.add("Continue");
                    }
                };
        try (Player player =
                Player.open(lesson, TimingPreset.CLASSROOM, new EventHub(), config -> config)) {
            player.play(audience);
        }

        assertThat(heard).containsExactly("Continue", "None fails.", "Continue");
    }
}
