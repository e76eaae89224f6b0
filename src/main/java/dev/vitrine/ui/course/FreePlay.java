package dev.vitrine.ui.course;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.run.WatchedRun;
import dev.vitrine.run.saved.StoredCluster;
import dev.vitrine.ui.model.StartingPoint;

/// The entry points of free play. Each one ends the current mode. Use it only on the JavaFX thread.
public record FreePlay(Modes modes, Sessions sessions) {

    /// Starts free play with the default cluster.
    public void start() {
        modes.enter(new Mode.FreePlay(), sessions::playFreely);
    }

    /// Leaves a lesson. Free play goes on with the cluster of a finished task, because the student
    /// has worked on it there.
    public void leaveLesson(boolean isFinished) {
        if (isFinished && modes.current().isTaskInFreePlay() && sessions.canHandOver()) {
            modes.enterWithSameCluster(new Mode.FreePlay(), sessions::handOver);
        } else {
            start();
        }
    }

    /// Starts a new cluster.
    ///
    /// @param change prepares the settings of the new cluster. It does not run if the user keeps
    ///   the old cluster
    public void start(StartingPoint start, Runnable change) {
        modes.enter(
                new Mode.FreePlay(),
                () -> {
                    change.run();
                    sessions.playFreely(start);
                });
    }

    /// Starts the running cluster again, with other timings.
    public void restart(TimingPreset timings) {
        start(sessions.startingPoint(), () -> sessions.setTimings(timings));
    }

    /// Enters free play. If free play is the current mode, it keeps its cluster.
    ///
    /// @param then runs unless the user refuses to end the running cluster
    public void explore(Runnable then) {
        if (modes.current() instanceof Mode.FreePlay) {
            then.run();
        } else {
            modes.enter(
                    new Mode.FreePlay(),
                    () -> {
                        sessions.playFreely();
                        then.run();
                    });
        }
    }

    /// Continues a cluster that is on the disk.
    void continueWith(StoredCluster stored) {
        modes.enter(new Mode.FreePlay(), () -> sessions.continueWith(stored));
    }

    /// Shows a run from a file, without confirmation. The caller must ask the user before it reads
    /// the file.
    public void show(Recording run) {
        modes.enterNow(new Mode.FreePlay(), () -> sessions.show(run));
    }

    /// Shows an external cluster, without confirmation. The caller must ask the user before it
    /// connects.
    public void watch(WatchedRun run, EventHub hub) {
        modes.enterNow(new Mode.FreePlay(), () -> sessions.watch(run, hub));
    }
}
