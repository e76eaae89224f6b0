package dev.vitrine.ui;

import dev.vitrine.Generated;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.ChallengeModel.State;

import javafx.scene.image.Image;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// The picture of a challenge whose test has failed.
@Tag("slow")
@Tag(Generated.WRITES)
final class ChallengeGoldenTest {
    private static final String ID = "challenge-lost-payments";
    private static final Path RUNS = Path.of("src/test/resources/lessons");
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    @Test
    void saysWhatTheTestHasFound() throws Exception {
        Lesson lesson = SHIPPED.read(SHIPPED.find(ID).orElseThrow());
        Path run = RUNS.resolve(ID + RecordingFile.SUFFIX);
        Path texts = RUNS.resolve(ID + ".moment.json");
        Recordings.renew(
                SHIPPED.folder(),
                List.of(ID),
                _ -> run,
                _ -> LessonRecorder.record(lesson, run, texts));
        LessonMoment moment = LessonMoment.read(texts);
        try (Recording recording = RecordingFile.open(run)) {
            Snapshot snapshot = recording.at(recording.size());
            RecordedAccess access = new RecordedAccess(moment, recording.ledgerAt(Long.MAX_VALUE));
            Golden.check(
                    ID,
                    Fx.on(() -> {
                        LessonScreen screen = new LessonScreen(1_440, 900);
                        fail(lesson, screen.window().lesson().challenge());
                        screen.show(lesson, moment, snapshot, access);
                        Image image = screen.window().scene().snapshot(null);
                        screen.window().close();
                        return image;
                    }));
        }
    }

    private static void fail(Lesson lesson, ChallengeModel challenge) {
        challenge.begin(lesson, false);
        challenge
                .valuesProperty()
                .set(Map.of("shop acks", "1", "payments min.insync.replicas", "1"));
        challenge.beginTest();
        List<Expectation> facts = lesson.facts();
        challenge.show(
                new FactResult(
                        facts.getFirst(),
                        true,
                        false,
                        "",
                        0,
                        "2 of 5 payments are lost: the leader died before a follower had them."));
        challenge.show(new FactResult(facts.getLast(), true, true, "", 0, ""));
        challenge.showHint();
        challenge.stateProperty().set(State.FAILED);
    }
}
