package dev.vitrine.ui.catalogue;

import dev.vitrine.event.Event;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.live.CapturedBytes;
import dev.vitrine.live.ClusterConfig;
import dev.vitrine.live.EventHub;
import dev.vitrine.live.Subscription;
import dev.vitrine.player.Audience;
import dev.vitrine.player.Player;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.recording.Recording;
import dev.vitrine.recording.RecordingFile;
import dev.vitrine.ui.stage.LogsThumbnail;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Plays the beginning of a lesson, and records it for the lesson's card.
///
/// The recording ends after one of the first steps of the first chapter: the earliest whose logs
/// show the most. It never shows lost records, because they are the surprise of their lesson. A
/// test shows only its first records. No lesson names its moment, so none can name a wrong one.
final class CardRecorder implements Audience {
    private static final int EVENTS_MAX = 65_536;
    private static final int STEPS_MAX = 4;

    /// Larger batches would take long to read. Their records are squares on the card.
    private static final int BATCH_BYTES_MAX = 16_384;

    /// Events about requests, clients, groups and the quorum. A card shows none of them.
    private static final Pattern UNSEEN =
            Pattern.compile(
                    "(Request|Response|Frame|Client|Producer|Consumer|Group|Member|Target|Offset|Vote|Follower|MetadataLog|MetadataFollower).*");

    /// With fewer records the lesson is played on, also beyond its first steps.
    private static final int RECORDS_ENOUGH = 4;

    private final Subscription events;
    private final int stepsMax;

    /// All that has happened, in order. Each adds itself to a recording.
    private final Queue<Consumer<Recording>> parts = new ConcurrentLinkedQueue<>();

    private final Queue<CapturedBytes.Batches> batches = new ConcurrentLinkedQueue<>();
    private List<Consumer<Recording>> chosen = List.of();
    private int best;
    private boolean hasEnough;
    private int steps;
    private int chapter;

    private CardRecorder(Subscription events, int stepsMax) {
        this.events = events;
        this.stepsMax = stepsMax;
    }

    /// @throws IllegalStateException if the lesson never has records
    static void record(Lesson lesson, Path file) {
        EventHub hub = new EventHub();
        try (Subscription events = hub.open(EVENTS_MAX);
                Player player =
                        Player.open(lesson, lesson.timings(), hub, ClusterConfig::repeatable)) {
            CardRecorder recorder =
                    new CardRecorder(events, lesson.id().startsWith("test-") ? 1 : STEPS_MAX);
            String broken = recorder.play(player);
            if (recorder.best == 0 || events.isLost() || !broken.isEmpty()) {
                throw new IllegalStateException(lesson.id() + " has no picture. " + broken);
            }
            recorder.save(lesson.title(), file);
        }
    }

    /// @return why the lesson stopped by itself; empty if it did not
    private String play(Player player) {
        player.setHurrying(true);
        player.run().workload().journal((entry, atMs) -> parts.add(to -> to.add(entry, atMs)));
        player.run()
                .cluster()
                .captureBytes(bytes -> {
                    if (bytes instanceof CapturedBytes.Batches some) {
                        batches.add(some);
                    }
                });
        try {
            return player.play(this).broken();
        } catch (InterruptedException e) {
            // The moment is chosen.
            return "";
        }
    }

    private void save(String title, Path file) {
        try (Recording recording = new Recording()) {
            chosen.forEach(part -> part.accept(recording));
            Snapshot end = recording.at(recording.size());
            for (CapturedBytes.Batches each : batches) {
                if (each.bytes().length <= BATCH_BYTES_MAX && isShown(each, end)) {
                    recording.add(each);
                }
            }
            RecordingFile.save(recording, title, file);
        }
    }

    private static boolean isShown(CapturedBytes.Batches some, Snapshot end) {
        return end.topics().stream()
                .filter(topic -> !topic.internal() && topic.topicId().equals(some.topicId()))
                .flatMap(topic -> topic.partitions().stream())
                .filter(partition -> partition.id().partition() == some.partition())
                .flatMap(partition -> partition.logs().stream())
                .anyMatch(log -> some.firstOffset() < log.logEndOffset());
    }

    @Override
    public void onChapter(int number, Chapter begun) {
        chapter = number;
    }

    @Override
    public void onStepDone(String number, Step step, Snapshot snapshot) {
        steps++;
        events.drain(this::add);
        int variety = variety(snapshot);
        if (variety > best && (!hasEnough || chapter == 1)) {
            best = variety;
            hasEnough = records(snapshot) >= RECORDS_ENOUGH;
            chosen = new ArrayList<>(parts);
        }
        if (hasEnough && (steps >= stepsMax || chapter > 1)) {
            Thread.currentThread().interrupt();
        }
    }

    private void add(Event event) {
        if (!UNSEEN.matcher(event.getClass().getSimpleName()).matches()) {
            parts.add(to -> to.add(event));
        }
    }

    /// How much the picture of a state shows; 0 if it cannot be the picture.
    private static int variety(Snapshot snapshot) {
        List<PartitionView> shown = LogsThumbnail.partitions(snapshot);
        List<ReplicaView> logs = shown.stream().flatMap(each -> each.logs().stream()).toList();
        if (logs.isEmpty() || shown.stream().anyMatch(each -> !each.lost().isEmpty())) {
            return 0;
        }
        if (records(snapshot) < RECORDS_ENOUGH) {
            return (int) records(snapshot);
        }
        long signs =
                Stream.of(
                                shown.size() > 1,
                                snapshot.nodes().stream().anyMatch(node -> !node.isUp()),
                                shown.stream().anyMatch(PartitionView::isUnderReplicated),
                                shown.stream().anyMatch(CardRecorder::differs),
                                logs.stream().anyMatch(log -> !log.transactions().isEmpty()),
                                logs.stream()
                                        .anyMatch(log ->
                                                log.lastStableOffset() < log.highWatermark()),
                                logs.stream()
                                        .anyMatch(log ->
                                                log.compactedTo() > 0 || log.logStartOffset() > 0))
                        .filter(Boolean::booleanValue)
                        .count();
        return RECORDS_ENOUGH + (int) signs;
    }

    private static long records(Snapshot snapshot) {
        return LogsThumbnail.partitions(snapshot).stream()
                .mapToLong(each ->
                        each.logs().stream().mapToLong(ReplicaView::logEndOffset).max().orElse(0))
                .sum();
    }

    private static boolean differs(PartitionView partition) {
        return partition.logs().stream().map(ReplicaView::logEndOffset).distinct().count() > 1;
    }
}
