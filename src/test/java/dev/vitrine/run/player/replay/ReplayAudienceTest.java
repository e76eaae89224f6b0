package dev.vitrine.run.player.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.TimeCommand;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.SnapshotFeed;
import dev.vitrine.run.player.Turn;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/// Replays a lesson up to a step, with the user's actions. Then the user continues.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class ReplayAudienceTest {
    /// The step in which the leader dies.
    private static final String KILLED = "1.6";

    private static final Lesson LESSON =
            LessonReader.read(Path.of("scenarios", "kill-the-leader.json"));

    /// Plays up to a step and leaves the lesson there.
    private static class Student implements Audience {
        final Player player;
        final String leavesAfter;
        final List<String> turns = new ArrayList<>();
        String step = "";
        Snapshot last = Snapshot.EMPTY;

        Student(Player player, String leavesAfter) {
            this.player = player;
            this.leavesAfter = leavesAfter;
        }

        @Override
        public boolean isPerson() {
            return true;
        }

        @Override
        public void onStep(String number, Lesson.Step its) {
            step = number;
        }

        @Override
        public void onStepDone(String number, Lesson.Step its, Snapshot snapshot) {
            last = snapshot;
        }

        @Override
        public OptionalLong awaitAnswer(Question question) {
            turns.add("answer " + step);
            return OptionalLong.of(10);
        }

        @Override
        public void awaitContinue() throws InterruptedException {
            turns.add("go on " + step);
            if (step.equals("1.1")) {
                player.run().executor().execute(Action.of(new Fault.SlowDisk(1, 1)), false).join();
            }
            if (step.equals(leavesAfter)) {
                throw new InterruptedException("the student left");
            }
        }
    }

    @Test
    void aLessonIsPlayedAgainToAStepAndGoesOnFromThere() {
        Student first;
        long thenMs;
        try (Player player = open(LESSON)) {
            first = new Student(player, KILLED);
            play(player, first);
            thenMs = player.run().cluster().clock().nowMs();
        }
        Snapshot then = first.last;
        assertThat(first.turns).startsWith("go on 1.1", "answer 1.2", "go on 1.2");
        assertThat(first.turns).endsWith("answer " + KILLED, "go on " + KILLED);

        try (Player player = open(LESSON.placedAsIn(then))) {
            Student second = new Student(player, KILLED);
            List<String> differences = new ArrayList<>();
            play(
                    player,
                    new ReplayAudience(
                            second,
                            player,
                            first.player.run().executor().actionLog(),
                            thenMs,
                            ms -> then,
                            differences::addAll));

            assertThat(second.turns).containsExactly("go on " + KILLED);
            assertThat(player.run().cluster().faults()).contains(new Fault.SlowDisk(1, 1));
            assertThat(brokerDown(second.last)).isEqualTo(brokerDown(then));
            assertThat(second.last.partition("orders", 0).logEnd()).isEqualTo(6);
            // Random results: the coordinator of the group and the active controller.
            assertThat(differences)
                    .allMatch(words ->
                            words.startsWith("Group kitchen is coordinated by")
                                    || words.startsWith("The active controller is"));
        }
    }

    /// The states are compared after the user's last actions have taken effect.
    @Test
    void actionsAfterTheLastStepAreNoDifference() throws InterruptedException {
        Lesson small =
                LessonReader.read(
                        "small.json",
                        """
                        {
                          "title": "T", "summary": "S", "watchFor": "W",
                          "topology": { "topics": [{ "name": "orders", "replicas": [[2, 3, 1]] }] },
                          "chapters": [{ "title": "C", "steps": [{ "narrate": "N" }] }]
                        }
                        """);
        ActionLog actionLog;
        Snapshot then;
        long thenMs;
        EventHub hub = new EventHub();
        try (SnapshotFeed feed = new SnapshotFeed(hub);
                Player player = Player.open(small, TimingPreset.CLASSROOM, hub, config -> config)) {
            play(player, new Student(player, "1.1"));
            player.run().executor().execute(Action.of(new Fault.Kill(2, false)), false).join();
            while (feed.now().partition("orders", 0).isr().size() > 2) {
                feed.awaitMore(100);
            }
            then = feed.now();
            thenMs = player.run().cluster().clock().nowMs();
            actionLog = player.run().executor().actionLog();
        }
        try (Player player = open(small)) {
            List<String> differences = new ArrayList<>();
            play(
                    player,
                    new ReplayAudience(
                            new Student(player, "1.1"),
                            player,
                            actionLog,
                            thenMs,
                            _ -> then,
                            differences::addAll));

            assertThat(differences).allMatch(words -> words.startsWith("The active controller is"));
        }
    }

    /// The student has done the first turn and left the second one to the lesson.
    @Test
    void turnsAreRepeated() throws InterruptedException {
        Lesson small =
                LessonReader.read(
                        "small.json",
                        """
                        {
                          "title": "T", "summary": "S", "watchFor": "W",
                          "topology": { "topics": [{ "name": "orders", "replicas": [[2, 3, 1]] }] },
                          "chapters": [{ "title": "C", "steps": [
                            { "yourTurn": "Kill 2.", "act": [{ "fault": "kill 2" }] },
                            { "yourTurn": "Restart 2.", "act": [{ "fault": "restart 2" }],
                              "wait": [{ "until": "size(isr(orders-0)) == 3" }] },
                            { "wait": [{ "until": "brokersDown() == 0" }] }
                          ] }]
                        }
                        """);
        Student first;
        long thenMs;
        try (Player player = open(small)) {
            first =
                    new Student(player, "1.3") {
                        @Override
                        public CompletableFuture<Void> onTurn(Turn turn) {
                            turns.add(turn.text());
                            if (step.equals("1.1")) {
                                player.run()
                                        .executor()
                                        .execute(turn.actions().getFirst(), false)
                                        .join();
                                return new CompletableFuture<>();
                            }
                            return CompletableFuture.completedFuture(null);
                        }
                    };
            play(player, first);
            thenMs = player.run().cluster().clock().nowMs();
        }
        assertThat(first.turns).contains("Kill 2.", "Restart 2.");

        try (Player player = open(small)) {
            Student second = new Student(player, "1.3");
            Snapshot then = first.last;
            List<String> differences = new ArrayList<>();
            play(
                    player,
                    new ReplayAudience(
                            second,
                            player,
                            first.player.run().executor().actionLog(),
                            thenMs,
                            _ -> then,
                            differences::addAll));

            assertThat(second.turns).containsExactly("go on 1.3");
            assertThat(differences).allMatch(words -> words.startsWith("The active controller is"));
        }
    }

    /// During the replay the user cannot resume time.
    @Test
    @Timeout(60)
    void timeThatTheUserResumedInALessonIsResumedAgain() throws InterruptedException {
        Lesson small =
                LessonReader.read(
                        "small.json",
                        """
                        {
                          "title": "T", "summary": "S", "watchFor": "W",
                          "topology": { "topics": [{ "name": "orders", "replicas": [[2, 3, 1]] }] },
                          "chapters": [
                            { "title": "C", "steps": [{ "act": [{ "time": "pause" }] }] }
                          ]
                        }
                        """);
        ActionLog actionLog;
        Snapshot then;
        long thenMs;
        EventHub hub = new EventHub();
        try (SnapshotFeed feed = new SnapshotFeed(hub);
                Player player = Player.open(small, TimingPreset.CLASSROOM, hub, config -> config)) {
            play(player, new Student(player, "1.1"));
            player.run().executor().execute(Action.of(new TimeCommand.GoOn()), false).join();
            player.run().executor().execute(Action.of(new Fault.Kill(2, false)), false).join();
            while (feed.now().partition("orders", 0).isr().size() > 2) {
                feed.awaitMore(100);
            }
            then = feed.now();
            thenMs = player.run().cluster().clock().nowMs();
            actionLog = player.run().executor().actionLog();
        }
        try (Player player = open(small)) {
            Student second = new Student(player, "1.1");
            List<String> differences = new ArrayList<>();
            play(
                    player,
                    new ReplayAudience(
                            second, player, actionLog, thenMs, _ -> then, differences::addAll));

            assertThat(second.turns).containsExactly("go on 1.1");
            assertThat(differences).allMatch(words -> words.startsWith("The active controller is"));
            assertThat(player.run().cluster().clock().isPaused()).isFalse();
        }
    }

    private static int brokerDown(Snapshot snapshot) {
        return snapshot.nodes().stream()
                .filter(node -> !node.isUp())
                .findFirst()
                .orElseThrow()
                .id();
    }

    private static Player open(Lesson lesson) {
        return Player.open(lesson, TimingPreset.CLASSROOM, new EventHub(), config -> config);
    }

    private static void play(Player player, Audience audience) {
        try {
            player.play(audience);
        } catch (InterruptedException e) {
            assertThat(e).hasMessage("the student left");
        }
    }
}
