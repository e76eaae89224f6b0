package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.BatchSettings;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.List;

/// Decides which signs of batching the stage shows. They take much space, so a lesson has them only
/// where it is about batches.
public record BatchSigns(StageScene scene) {

    /// The minimum `linger.ms` at which a waiting batch is visible long enough to be read.
    private static final long READABLE_MS = 1_000;

    /// Whether the lesson is about batches: a text of the chapter refers to a sign of batching. In
    /// a lesson without references, the producers' settings decide.
    public boolean isLessonAboutBatches() {
        StageOptions options = scene.options();
        if (!options.isLesson()) {
            return false;
        }
        if (scene.isFocused()) {
            return scene.chapterRefersTo(SignTrait.BRINGS_BATCHING);
        }
        return options.explains(Term.BATCH)
                && settings().stream().anyMatch(BatchSettings::isChosen);
    }

    /// Whether the cards show the batch settings. They also do if the producers differ in these
    /// settings, and lingering has been explained.
    public boolean showsSettings() {
        StageOptions options = scene.options();
        return isLessonAboutBatches()
                || (options.explains(Term.LINGERING)
                        && settings().stream().map(BatchSettings::texts).distinct().count() > 1);
    }

    public boolean showsLingering(ClientView producer, boolean hasRoom) {
        if (!producer.inApp()) {
            return false;
        }
        return scene.shows(Sign.LINGERING, new Subject.OfClient(producer.name()))
                || (hasRoom
                        && !scene.isFocused()
                        && isLessonAboutBatches()
                        && new BatchSettings(producer.settings()).lingerMs() >= READABLE_MS);
    }

    /// Whether stored batches have bars for their sizes.
    public boolean showsBytes() {
        return scene.shows(Sign.BATCH_BYTES)
                || (isLessonAboutBatches()
                        && settings().stream().anyMatch(BatchSettings::compresses));
    }

    private List<BatchSettings> settings() {
        return scene.left().stream()
                .filter(each -> each.inApp() && each.produces())
                .map(each -> new BatchSettings(each.settings()))
                .toList();
    }
}
