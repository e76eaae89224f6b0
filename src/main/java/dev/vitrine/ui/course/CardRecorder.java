package dev.vitrine.ui.course;

import dev.vitrine.cluster.live.CapturedBytes;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.engine.event.StoredName;
import dev.vitrine.export.slide.LiveLesson;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.player.Audience;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/// Plays a lesson up to the step that its card shows, and records the run. A challenge keeps its
/// initial settings, and an exercise ends before the student's program starts.
public final class CardRecorder implements Audience {

    /// Larger batches are not stored, because they would take long to read. The card draws their
    /// records as squares.
    private static final int BATCH_BYTES_MAX = 16_384;

    /// Events about requests and the quorum. A card shows none of them.
    private static final Pattern UNSEEN =
            Pattern.compile(
                    "(Request|Response|Frame|Vote|Follower|MetadataLog|MetadataFollower).*");

    private final LiveLesson played;

    /// Null until the last step has ended.
    private @Nullable Recording card;

    private CardRecorder(LiveLesson played) {
        this.played = played;
    }

    /// Returns the shortened lesson that is played for the card. The card shows the result of its
    /// last step.
    public static Lesson played(Lesson lesson) {
        String named = lesson.wording().card().step();
        List<Step> first = lesson.chapters().getFirst().steps();
        Diagnosis diagnosis = lesson.diagnosis();
        if (lesson.isExercise()) {
            return plain(
                    lesson,
                    first.stream()
                            .takeWhile(each ->
                                    each.actions().stream()
                                            .noneMatch(Action.OfProgram.class::isInstance))
                            .toList());
        }
        if (diagnosis != null) {
            return plain(lesson, diagnosis.shared());
        }
        int steps =
                named.isEmpty()
                        ? (lesson.isChallenge() || lesson.isPuzzle() ? 1 : first.size())
                        : lesson.stepNumbers().indexOf(named) + 1;
        return lesson.upTo(steps);
    }

    private static Lesson plain(Lesson lesson, List<Step> steps) {
        Step nothing = Step.of("", List.of());
        Chapter chapter =
                new Chapter(lesson.title(), List.of(), steps.isEmpty() ? List.of(nothing) : steps);
        return new Lesson(
                lesson.id(),
                lesson.title(),
                "",
                "",
                lesson.level(),
                List.of(),
                lesson.timings(),
                lesson.topology(),
                List.of(chapter),
                0,
                null,
                null);
    }

    /// @return the recording, which the caller must close; empty if the lesson stops before the
    ///   card's step
    public static Optional<Recording> record(Lesson lesson) throws InterruptedException {
        try (LiveLesson played = LiveLesson.record(played(lesson))) {
            CardRecorder recorder = new CardRecorder(played);
            played.play(recorder);
            return Optional.ofNullable(recorder.card);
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
    public Map<String, String> awaitChanges(Challenge challenge, ChallengeSettings settings) {
        return Map.of();
    }

    @Override
    public void onStepDone(String number, Step done, Snapshot snapshot) {
        if (number.equals(played.lesson().stepNumbers().getLast())) {
            card =
                    played.whilePaused(() ->
                            played.recording()
                                    .copyOf(
                                            event ->
                                                    !UNSEEN.matcher(StoredName.of(event.getClass()))
                                                            .matches(),
                                            bytes ->
                                                    bytes instanceof CapturedBytes.Batches some
                                                            && some.bytes().length
                                                                    <= BATCH_BYTES_MAX
                                                            && isShown(some, snapshot)));
        }
    }
}
