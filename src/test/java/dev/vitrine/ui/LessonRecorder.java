package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.LoggedRecords;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.LogRange;
import dev.vitrine.run.LogReadText;
import dev.vitrine.run.RecordRow;
import dev.vitrine.run.RunData;
import dev.vitrine.run.player.Player;
import dev.vitrine.run.player.RightSide;
import dev.vitrine.run.player.Turn;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/// Plays a lesson up to its key moment and records that: the end of the last step with the most
/// facts. The key moment of the first screen is the student's turn.
final class LessonRecorder extends StepAudience {
    private static final int EVENTS_MAX = 65_536;
    private static final int RECORDS_MAX = 200;

    /// With this number of orders, the first screen shows what the cluster does.
    private static final long ORDERS_OF_WELCOME = 6;

    private final Player player;
    private final LiveRun live;
    private final Subscription events;
    private final Recording recording;
    private final String key;
    private final boolean isWelcome;
    private final Map<String, LessonMoment.Log> logs = new TreeMap<>();
    private @Nullable LessonMoment moment;

    /// Records the second cluster; null for none.
    private @Nullable LessonRecorder right;

    private LessonRecorder(Player player, LiveRun live, Subscription events, Recording recording) {
        this.player = player;
        this.live = live;
        this.events = events;
        this.recording = recording;
        this.isWelcome = player.lesson().id().equals("welcome");
        this.key = isWelcome ? "" : key(player.lesson());
    }

    private static String key(Lesson lesson) {
        Diagnosis diagnosis = lesson.diagnosis();
        if (diagnosis != null) {
            // The window hides the stage until the student has named the cause.
            return "1." + (diagnosis.faultStep() + 1);
        }
        String key = "";
        int most = 0;
        for (int chapter = 0; chapter < lesson.chapters().size(); chapter++) {
            Chapter steps = lesson.chapters().get(chapter);
            for (int step = 0; step < steps.steps().size(); step++) {
                int facts = steps.steps().get(step).expectations().size();
                if (facts >= most) {
                    most = facts;
                    key = (chapter + 1) + "." + (step + 1);
                }
            }
        }
        return key;
    }

    /// @param run gets the events and the ledger
    /// @param texts gets everything else
    static void record(Lesson lesson, Path run, Path texts) throws IOException {
        EventHub hub = new EventHub();
        EventHub rightHub = new EventHub();
        try (Subscription events = hub.open(EVENTS_MAX);
                Recording recording = new Recording();
                Subscription rightEvents = rightHub.open(EVENTS_MAX);
                Recording rightRecording = new Recording();
                Player player =
                        Player.open(lesson, lesson.timings(), hub, rightHub, config -> config)) {
            player.run().workload().journal(recording::add);
            LessonRecorder recorder = new LessonRecorder(player, player.run(), events, recording);
            RightSide side = player.right();
            if (side != null) {
                side.run().workload().journal(rightRecording::add);
                recorder.right =
                        new LessonRecorder(player, side.run(), rightEvents, rightRecording);
            }
            try {
                player.play(recorder);
            } catch (InterruptedException e) {
                assertThat(events.isLost()).isFalse();
            }
            LessonMoment moment = recorder.moment;
            assertThat(moment).as("the key moment of " + lesson.id()).isNotNull();
            if (moment != null) {
                RecordingFile.save(recording, lesson.title(), run);
                moment.write(texts);
            }
            if (side != null) {
                new StoredRightSide(lesson, run.getParent())
                        .write(rightRecording, recorder.right.moment, side.actions());
            }
        }
    }

    @Override
    RunData data() {
        return live.latest();
    }

    @Override
    List<String> clients() {
        return Stream.concat(
                        live.workload().clients().stream(),
                        player.now().clients().stream().map(ClientView::name))
                .toList();
    }

    /// The student changes nothing, so the test of a challenge fails.
    @Override
    public Map<String, String> awaitChanges(Challenge challenge, ChallengeSettings settings) {
        return Map.of();
    }

    @Override
    public CompletableFuture<Void> onTurn(Turn turn) {
        if (isWelcome) {
            Snapshot now;
            do {
                events.drain(recording::add);
                now = recording.at(recording.size());
            } while (orders(now) < ORDERS_OF_WELCOME);
            List<String> faults =
                    turn.actions().stream()
                            .map(Action.Break.class::cast)
                            .map(action -> action.template().fault().text())
                            .toList();
            moment = moment("1.1", "", turn.text(), faults, logs(now));
            Thread.currentThread().interrupt();
        }
        return CompletableFuture.completedFuture(null);
    }

    private static long orders(Snapshot now) {
        return now.partitions().stream()
                .filter(partition -> !partition.id().topic().startsWith("__"))
                .map(partition -> partition.log(partition.leader()))
                .mapToLong(log -> log == null ? 0 : log.highWatermark())
                .sum();
    }

    @Override
    public void onStepDone(String number, Step step, Snapshot snapshot) {
        if (right != null) {
            right.onStepDone(number, step, snapshot);
        }
        Snapshot now;
        do {
            events.drain(recording::add);
            now = recording.at(recording.size());
        } while (number.equals(key) && !hasTotals(now));
        List<LessonMoment.Log> known = logs(now);
        if (number.equals(key)) {
            moment = moment(number, step.explanation(), "", List.of(), known);
        }
    }

    /// Whether consumers have reported all that they have read. They do so a few times a second.
    private boolean hasTotals(Snapshot now) {
        return now.clients().stream()
                .filter(ClientView::isHere)
                .allMatch(client -> {
                    long read = live.workload().ledger().consumed(client.name()).records();
                    Consumed reported = client.consumed();
                    return read == 0 || (reported != null && reported.consumed() == read);
                });
    }

    /// What the replicas have now, and those on brokers that are down had at the end of the last
    /// step.
    private List<LessonMoment.Log> logs(Snapshot now) {
        for (PartitionView partition : now.partitions()) {
            TopicPartition id = partition.id();
            for (ReplicaView log : partition.logs()) {
                NodeView node = now.node(log.node());
                if (!id.topic().startsWith("__") && node != null && node.isUp()) {
                    logs.put(
                            id + "@" + log.node(), new LessonMoment.Log(id, log.node(), read(log)));
                }
            }
        }
        return List.copyOf(logs.values());
    }

    /// The newest records. One request reads only a part of them.
    private LogRange read(ReplicaView log) {
        TopicPartition id = log.id();
        long from = Math.max(log.logStartOffset(), log.logEndOffset() - RECORDS_MAX);
        List<RecordRow> rows = new ArrayList<>();
        long next = from;
        while (next < log.logEndOffset()) {
            LoggedRecords part =
                    live.cluster()
                            .records(log.node(), id.topic(), id.partition(), next, RECORDS_MAX)
                            .join();
            rows.addAll(LogReadText.of(part, live.workload()::idOf).rows());
            if (part.to() <= next) {
                break;
            }
            next = part.to();
        }
        return new LogRange(from, next, rows, List.of());
    }

    @Override
    public void awaitContinue() throws InterruptedException {
        if (moment != null) {
            throw new InterruptedException("the key moment is recorded");
        }
    }
}
