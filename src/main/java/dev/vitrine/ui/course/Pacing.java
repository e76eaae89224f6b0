package dev.vitrine.ui.course;

import dev.vitrine.lesson.RecordOffset;

/// Lets the cluster's time and the picture keep pace with the student. Called on the player's
/// thread.
public interface Pacing {
    /// Returns when the picture shows everything that has happened so far.
    void awaitPicture() throws InterruptedException;

    /// Call it when the lesson begins to wait for the student.
    ///
    /// @param runsOn whether the cluster continues meanwhile
    void beginWait(boolean runsOn);

    void endWait();

    /// Lets the picture follow the next record slowly, from its producer to the acknowledgement.
    void followNextRecord();

    /// Plays the way of a record, and returns when the picture shows the present again.
    default void follow(RecordOffset record) throws InterruptedException {}

    /// A pacing that never pauses the cluster, and never waits for the picture.
    Pacing NONE =
            new Pacing() {
                @Override
                public void awaitPicture() {}

                @Override
                public void beginWait(boolean runsOn) {}

                @Override
                public void endWait() {}

                @Override
                public void followNextRecord() {}
            };
}
