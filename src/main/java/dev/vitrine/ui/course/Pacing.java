package dev.vitrine.ui.course;

/// Lets the cluster's time and the picture keep pace with the student. Called on the player's
/// thread.
public interface Pacing {
    /// Returns when the picture shows everything that has happened so far.
    void awaitPicture() throws InterruptedException;

    /// The lesson waits for the student.
    ///
    /// @param runsOn whether the cluster continues meanwhile
    void beginWait(boolean runsOn);

    void endWait();

    /// The next record is followed slowly.
    void followNextRecord();

    /// The cluster never waits.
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
