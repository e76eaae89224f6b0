package dev.vitrine.ui.glossary;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.scene.RecordContents;

import java.util.function.Consumer;

/// Access to the recorded clusters of the pictures.
public interface RecordedStages {
    /// A recorded cluster at the end of its recording.
    ///
    /// @param contents the records in its logs
    record RecordedStage(Snapshot snapshot, RecordContents contents) {}

    /// Reads a recording in the background.
    ///
    /// @param name of its file, without the ending
    /// @param then receives it on the JavaFX thread
    void read(String name, Consumer<RecordedStage> then);

    /// Runs the next step of a picture's layout on the JavaFX thread. A window lets its frames and
    /// the user's input come first.
    default void goOn(Runnable step) {
        step.run();
    }
}
