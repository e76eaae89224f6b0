package dev.vitrine.picture.gallery;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.Picture;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.ChapterNeeds;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.DrawingSource;

import javafx.scene.image.Image;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/// One picture of the gallery.
///
/// @param source creates a new source that draws it
/// @param name together with the id of the source, the name of its golden picture
/// @param text what it shows
/// @param nowMs the engine's time shown
/// @param width of the drawing, pixels
public record Exhibit(
        Supplier<DrawingSource> source,
        String name,
        String text,
        Snapshot snapshot,
        long nowMs,
        @Nullable Subject selection,
        double width,
        double height) {
    /// The last moment of a script.
    static Exhibit of(
            Supplier<DrawingSource> source,
            String name,
            String words,
            ClusterScript script,
            @Nullable Subject selection,
            double width,
            double height) {
        return new Exhibit(
                source, name, words, script.snapshot(), script.nowMs(), selection, width, height);
    }

    /// The needs of a step in a chapter that asks for the brokers' cards.
    public static final StepNeeds NEEDS_CARDS =
            new StepNeeds(
                    List.of(),
                    Set.of(),
                    Set.of(),
                    true,
                    false,
                    ChapterNeeds.of(Lesson.Picture.CARDS));

    /// A stage on which the user has opened the row of `orders-0`.
    ///
    /// @param level null for the closest one at which everything fits
    public static StageLayout opened(@Nullable ZoomLevel level) {
        StageLayout stage = Stages.detailed();
        stage.open(new TopicPartition("orders", 0));
        stage.choose(level);
        return stage;
    }

    /// The last moment of a script on the stage, at a zoom level.
    static Exhibit ofStage(
            ZoomLevel level,
            String name,
            String words,
            ClusterScript script,
            @Nullable Subject selection,
            double width,
            double height) {
        return of(() -> Stages.detailed(level), name, words, script, selection, width, height);
    }

    /// The same moment at another size.
    Exhibit in(double otherWidth, double otherHeight, String otherName, String otherWords) {
        return new Exhibit(
                source, otherName, otherWords, snapshot, nowMs, selection, otherWidth, otherHeight);
    }

    /// Draws it. On the JavaFX thread.
    public Image picture(Theme theme) {
        return Picture.of(source.get(), snapshot, nowMs, selection, theme, width, height, 1);
    }

    /// `stage-healthy`
    public String fullName() {
        return source.get().id() + "-" + name;
    }
}
