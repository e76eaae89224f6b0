package dev.vitrine.run.player;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.model.fault.Fault;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// A student does the actions of a lesson early, twice, or does something else.
@Timeout(120)
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class PlayerWithStudentTest {
    private static final String KILL =
            """
            { "let": { "old": "leader(orders-0)" },
              "yourTurn": "Press × on broker {old}.",
              "act": [{ "fault": "kill old" }],
              "wait": [{ "until": "not leader(orders-0) in {2} and leader(orders-0) != none" }],
              "expect": [{ "fact": "One is down.", "now": "brokersDown() == 1 and not up(old)" }] }
            """;

    private static Lesson lesson(String steps) {
        String text =
                """
                {
                  "title": "T", "summary": "S", "watchFor": "W",
                  "topology": {
                    "topics": [
                      { "name": "orders", "replicas": [[2, 3, 1], [3, 1, 2]] }
                    ],
                    "producers": [{ "name": "shop", "topic": "orders" }],
                    "consumers": [{ "name": "cook", "topics": ["orders"], "group": "kitchen" }]
                  },
                  "chapters": [{ "title": "C", "steps": [%s] }]
                }
                """;
        return LessonReader.read("small.json", text.formatted(steps));
    }

    /// Agrees to repairs, and does nothing by itself.
    private static class Student implements Audience {
        private static final int REPAIRS_MAX = 3;

        private int repaired;
        final List<String> heard = new ArrayList<>();
        Player player;
        SnapshotFeed feed;

        void act(Action action) {
            player.run().executor().execute(action, false).join();
        }

        void kill(int broker) {
            act(Action.of(new Fault.Kill(broker, false)));
        }

        @Override
        public boolean isPerson() {
            return true;
        }

        @Override
        public void onAction(String text) {
            heard.add(text);
        }

        @Override
        public void awaitShow() {
            heard.add("show");
        }

        @Override
        public void onExplanation(String text) {
            heard.add(text);
        }

        @Override
        public CompletableFuture<Void> onTurn(Turn turn) {
            heard.add(turn.text());
            return CompletableFuture.completedFuture(null);
        }

        @Override
        public void onTurnProgress(List<Action> open) {
            heard.add("open: " + open.stream().map(Action::text).toList());
        }

        @Override
        public boolean awaitRepair(String missing, List<Action> repairs)
                throws InterruptedException {
            heard.add(missing + " " + repairs.stream().map(Action::text).toList());
            return ++repaired <= REPAIRS_MAX;
        }
    }

    /// A student who does something when it is their turn.
    private static Student onTurn(BiConsumer<Student, Turn> deed) {
        return new Student() {
            @Override
            public CompletableFuture<Void> onTurn(Turn turn) {
                deed.accept(this, turn);
                return new CompletableFuture<>();
            }
        };
    }

    private static void play(String steps, Student student) throws InterruptedException {
        EventHub hub = new EventHub();
        try (SnapshotFeed feed = new SnapshotFeed(hub);
                Player player =
                        Player.open(lesson(steps), TimingPreset.CLASSROOM, hub, config -> config)) {
            student.player = player;
            student.feed = feed;
            LessonOutcome outcome = player.play(student);

            assertThat(outcome.broken()).isEmpty();
            assertThat(outcome.wrong()).isEmpty();
        }
    }

    @Test
    void groupsHaveFormedBeforeTheFirstStep() throws InterruptedException {
        Student student =
                new Student() {
                    @Override
                    public void onChapter(int number, Lesson.Chapter chapter) {
                        Stream.ofNullable(player.now().group("kitchen"))
                                .flatMap(group -> group.members().stream())
                                .forEach(member -> heard.add(member.clientId()));
                    }
                };

        play("{ \"narrate\": \"A broker.\" }", student);

        assertThat(student.heard).startsWith("cook");
    }

    @Test
    void sentenceIsReadBeforeItsExplanation() throws InterruptedException {
        Student student =
                new Student() {
                    @Override
                    public void awaitShow() {
                        heard.add("show");
                    }

                    @Override
                    public void onExplanation(String words) {
                        heard.add(words);
                    }
                };

        play("{ \"narrate\": \"A broker.\", \"explain\": \"It is a server.\" }", student);

        assertThat(student.heard).containsExactly("show", "It is a server.");
    }

    @Test
    void lessonDoesWhatTheStudentLeavesOpen() throws InterruptedException {
        Student student = new Student();

        play(KILL, student);

        assertThat(student.heard).containsExactly("Press × on broker 2.", "open: []", "kill 2");
    }

    @Test
    void turnEndsWhenTheStudentHasDoneEverything() throws InterruptedException {
        Student student =
                new Student() {
                    @Override
                    public CompletableFuture<Void> onTurn(Turn turn) {
                        heard.add(turn.text());
                        act(turn.actions().getFirst());
                        return CompletableFuture.runAsync(() -> act(turn.actions().get(1)))
                                .thenCompose(_ -> new CompletableFuture<>());
                    }
                };

        play(
                """
                { "yourTurn": "Send 2 orders, and stop the cook.",
                  "act": [{ "send": { "producer": "shop", "records": 2 } },
                          { "stopClient": "cook" }],
                  "wait": [{ "until": "acknowledged(shop) == 2" }] }
                """,
                student);

        assertThat(student.heard)
                .startsWith("Send 2 orders, and stop the cook.")
                .endsWith("open: []")
                .doesNotContain("stop cook");
    }

    /// While the question waits, the student already does what the step will do.
    @Test
    void actionThatWasDoneEarlyIsNotRepeated() throws InterruptedException {
        Student student =
                new Student() {
                    @Override
                    public OptionalLong awaitAnswer(Question question) {
                        kill(2);
                        act(new Action.StopClient("cook"));
                        return OptionalLong.of(3);
                    }
                };

        play(
                KILL.replace(
                                "\"yourTurn\"",
                                "\"ask\": { \"question\": \"Who?\", \"broker\":"
                                        + " \"leader(orders-0)\" }, \"yourTurn\"")
                        + ", { \"act\": [{ \"stopClient\": \"cook\" }, { \"fault\": \"restart old\""
                        + " }], \"wait\": [{ \"until\": \"brokersDown() == 0\" }] }",
                student);

        // The first step does not stop the cook, so it needs him.
        assertThat(student.heard)
                .containsExactly(
                        "show",
                        "cook is not running, and this step needs it. [start consumer cook on"
                                + " orders in group kitchen]",
                        "start consumer cook on orders in group kitchen",
                        "show",
                        "stop cook",
                        "restart 2");
    }

    @Test
    void brokerThatTheStudentHasKilledIsRestartedFirst() throws InterruptedException {
        Student student =
                new Student() {
                    @Override
                    public CompletableFuture<Void> onTurn(Turn turn) {
                        heard.add(turn.text());
                        kill(1);
                        act(turn.actions().getFirst());
                        return new CompletableFuture<>();
                    }
                };

        play(KILL, student);

        assertThat(student.heard)
                .containsExactly(
                        "Press × on broker 2.",
                        "open: []",
                        "Broker 1 is not running, and this step needs it. [restart 1]",
                        "restart 1");
    }

    /// The leader is killed before the step that kills the leader: the step needs it back.
    @Test
    void leaderThatWasKilledBeforeItsStepIsRestartedFirst() throws InterruptedException {
        Student student =
                new Student() {
                    @Override
                    public void awaitContinue() throws InterruptedException {
                        if (heard.isEmpty()) {
                            kill(2);
                            while (feed.now().partition("orders", 0).leader() != 3) {
                                feed.awaitMore(100);
                            }
                        }
                    }
                };

        play("{ \"narrate\": \"N\" }, " + KILL.replace("in {2}", "== old"), student);

        assertThat(student.heard)
                .startsWith(
                        "Broker 2 is not running, and this step needs it. [restart 2]", "restart 2")
                .last()
                .asString()
                .startsWith("kill ");
    }

    @Test
    void consumerOfTheStudentIsStoppedWhenAStepWaitsInVain() throws InterruptedException {
        Student student =
                new Student() {
                    @Override
                    public void onReady() {
                        act(
                                new Action.StartConsumer(
                                        ConsumerPlan.of("helper", "kitchen", "orders")));
                    }
                };

        play(
                """
                { "act": [{ "send": { "producer": "shop", "records": 1 } }],
                  "wait": [{ "until": "members(kitchen) == 2" }] },
                { "wait": [{ "for": "the cook", "until": "members(kitchen) == 1",
                             "withinMs": 1000 }] }
                """,
                student);

        assertThat(student.heard)
                .contains("This step only works without helper. [stop helper]", "stop helper");
    }

    @Test
    void consumerThatWasRestartedTooEarlyIsStoppedFirst() throws InterruptedException {
        Student student =
                new Student() {
                    @Override
                    public void awaitContinue() {
                        if (heard.size() == 2) {
                            act(
                                    new Action.StartConsumer(
                                            ConsumerPlan.of("cook", "kitchen", "orders")));
                        }
                    }
                };

        play(
                """
                { "act": [{ "stopClient": "cook" }] },
                { "act": [{ "send": { "producer": "shop", "records": 5 } }],
                  "wait": [{ "until": "acknowledged(shop) == 5" }],
                  "expect": [{ "fact": "Nobody reads them.", "now": "consumed(cook) == 0" }] }
                """,
                student);

        assertThat(student.heard)
                .containsExactly(
                        "show",
                        "stop cook",
                        "This step only works without cook. [stop cook]",
                        "stop cook",
                        "show",
                        "shop sends 5 records");
    }

    /// The turn asks for any broker. The one that the student has killed is not restarted.
    @Test
    void conditionEndsTheTurn() throws InterruptedException {
        Student student = onTurn((me, _) -> me.kill(1));

        play(
                """
                { "yourTurn": "Press × on any broker.", "yourTurnUntil": "brokersDown() > 0",
                  "act": [{ "fault": "kill leader(orders-0)" }],
                  "expect": [{ "fact": "One is down.", "now": "brokersDown() == 1" }] },
                { "expect": [{ "fact": "It stays down.", "now": "not up(1)" }] }
                """,
                student);

        assertThat(student.heard).containsExactly("open: []");
    }

    /// After the kill, `leader(orders-0)` is another broker.
    @Test
    void turnMeansTheBrokerThatLedAtItsBeginning() throws InterruptedException {
        Student student = onTurn((me, turn) -> me.act(turn.actions().getFirst()));

        play(
                """
                { "yourTurn": "Kill the leader.", "act": [{ "fault": "kill leader(orders-0)" }],
                  "wait": [{ "until": "leader(orders-0) in {1, 3}" }] },
                { "expect": [{ "fact": "One is down.", "now": "brokersDown() == 1" }] }
                """,
                student);

        assertThat(student.heard).containsExactly("open: []");
    }

    @Test
    void lessonOffersToWaitAgain() throws InterruptedException {
        Student student =
                new Student() {
                    @Override
                    public boolean awaitRepair(String missing, List<Action> repairs)
                            throws InterruptedException {
                        act(new Action.Send("shop", 1, 0));
                        while (player.run().workload().ledger().produced("shop").acknowledged()
                                == 0) {
                            feed.awaitMore(100);
                        }
                        return super.awaitRepair(missing, repairs);
                    }
                };

        play(
                """
                { "wait": [{ "for": "an order", "until": "acknowledged(shop) == 1",
                             "withinMs": 10000 }] }
                """,
                student);

        assertThat(student.heard)
                .containsExactly("show", "The lesson still waits for an order. []");
    }

    /// The student has brought about what the step would show, in a way that it can't wait for.
    @Test
    void lessonGoesOnWhenAConditionStaysFalse() throws InterruptedException {
        Student student = new Student();

        play(
                """
                { "wait": [{ "for": "an order", "until": "acknowledged(shop) == 1",
                             "withinMs": 300 }],
                  "explain": "The order is stored." },
                { "act": [{ "send": { "producer": "shop", "records": 1 } }],
                  "wait": [{ "until": "acknowledged(shop) == 1" }],
                  "explain": "Now it is stored." }
                """,
                student);

        assertThat(student.heard)
                .containsExactly(
                        "show",
                        "The lesson still waits for an order. []",
                        "The lesson still waits for an order. []",
                        "The cluster was changed, so this step went differently. The lesson goes"
                                + " on.",
                        "show",
                        "shop sends 1 record",
                        "Now it is stored.");
    }

    private static final String KILL_THEN_SEND =
            """
            { "ask": { "question": "How many are stored?", "number": "acknowledged(shop)" },
              "yourTurn": "Press × on broker 1, then send 2 orders.",
              "act": [{ "fault": "kill 1" }, { "send": { "producer": "shop", "records": 2 } }],
              "wait": [{ "until": "acknowledged(shop) >= 2" }],
              "explain": "They are stored without broker 1." }
            """;

    /// @param places of the turn's actions that the student does; the lesson does the others
    private static List<String> killAndSend(int... places) throws InterruptedException {
        Student student =
                new Student() {
                    @Override
                    public CompletableFuture<Void> onTurn(Turn turn) {
                        for (int place : places) {
                            act(turn.actions().get(place));
                        }
                        return CompletableFuture.completedFuture(null);
                    }

                    @Override
                    public void onVerdict(AnswerResult verdict) {
                        heard.add("verdict");
                    }
                };
        play(KILL_THEN_SEND, student);
        return student.heard;
    }

    @Test
    void turnInAnotherOrderGetsNoVerdict() throws InterruptedException {
        String other = "You did this in another order, so the step went differently.";
        assertThat(killAndSend(1, 0)).doesNotContain("verdict").last().asString().startsWith(other);
        assertThat(killAndSend(1)).doesNotContain("verdict").last().asString().startsWith(other);
        assertThat(killAndSend(0, 1)).endsWith("verdict", "They are stored without broker 1.");
    }
}
