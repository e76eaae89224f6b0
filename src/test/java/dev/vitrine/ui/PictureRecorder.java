package dev.vitrine.ui;

import dev.vitrine.cluster.live.CapturedBytes;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;
import dev.vitrine.ui.course.StageRecordings;
import dev.vitrine.ui.glossary.RecordedStages;
import dev.vitrine.ui.glossary.RecordedStages.RecordedStage;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;

/// Plays a lesson and records it up to the end of its last step, for a picture of the glossary.
/// Reads such recordings, too.
public final class PictureRecorder implements Audience {
    private static final int EVENTS_MAX = 65_536;
    private static final Duration REPORT_WAIT_MAX = Duration.ofSeconds(10);

    private final Workload workload;
    private final Subscription events;
    private final Recording recording;
    private String broken = "";

    private PictureRecorder(Workload workload, Subscription events, Recording recording) {
        this.workload = workload;
        this.events = events;
        this.recording = recording;
    }

    /// The recordings in a folder, without waiting.
    public static RecordedStages in(Path folder) {
        Map<String, RecordedStage> known = new HashMap<>();
        return (name, then) ->
                then.accept(
                        known.computeIfAbsent(
                                name,
                                _ ->
                                        StageRecordings.read(
                                                folder.resolve(name + RecordingFile.SUFFIX))));
    }

    /// @throws IllegalStateException if the lesson could not be played to its end
    public static void record(Lesson lesson, Path file) throws InterruptedException {
        EventHub hub = new EventHub();
        try (Subscription events = hub.open(EVENTS_MAX);
                Recording recording = new Recording();
                Player player = Player.open(lesson, lesson.timings(), hub, config -> config)) {
            player.run().workload().journal(recording::add);
            // The pictures show records, and no requests byte by byte.
            player.run()
                    .cluster()
                    .captureBytes(bytes -> {
                        if (bytes instanceof CapturedBytes.Batches) {
                            recording.add(bytes);
                        }
                    });
            PictureRecorder recorder =
                    new PictureRecorder(player.run().workload(), events, recording);
            player.setHurrying(true);
            player.play(recorder);
            if (!recorder.broken.isEmpty() || events.isLost()) {
                throw new IllegalStateException(lesson.id() + ": " + recorder.broken);
            }
            RecordingFile.save(recording, lesson.title(), file);
        }
    }

    /// Waits until the clients have reported what they did.
    @Override
    public void onStepDone(String number, Step step, Snapshot snapshot) {
        long endNanos = System.nanoTime() + REPORT_WAIT_MAX.toNanos();
        do {
            if (System.nanoTime() > endNanos) {
                throw new IllegalStateException("a client does not report what it did");
            }
            events.drain(recording::add);
        } while (!recording.at(recording.size()).clients().stream().allMatch(this::hasReported));
    }

    private boolean hasReported(ClientView client) {
        Produced produced = client.produced();
        Consumed consumed = client.consumed();
        long read = client.isHere() ? workload.ledger().consumed(client.name()).records() : 0;
        // The ledger does not count what is written to a dead-letter topic.
        long stored = workload.ledger().produced(client.name()).acknowledged();
        return (produced == null || produced.acknowledged() >= stored)
                && (read == 0 || (consumed != null && consumed.consumed() > 0));
    }

    @Override
    public void onEnd(LessonOutcome outcome) {
        broken = outcome.broken();
    }
}
