package dev.vitrine.ui.course;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.run.WatchedRun;
import dev.vitrine.run.saved.StoredCluster;
import dev.vitrine.ui.model.StartingPoint;

/// The ways into free play. Each one ends the current mode. On the JavaFX thread.
public record FreePlay(Modes modes, Sessions sessions) {

    /// Starts the usual cluster.
    public void start() {
        modes.enter(new Mode.FreePlay(), sessions::playFreely);
    }

    /// Starts a new cluster.
    ///
    /// @param change what that cluster needs. It runs only if the old one may end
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

    /// Leaves any other mode. Free play goes on as it is.
    ///
    /// @param then runs unless the user keeps the running cluster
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

    /// Shows a run from a file. The caller has asked the user before it read the file.
    public void show(Recording run) {
        modes.enterNow(new Mode.FreePlay(), () -> sessions.show(run));
    }

    /// Shows a cluster that somebody else runs. The caller has asked the user before it connected.
    public void watch(WatchedRun run, EventHub hub) {
        modes.enterNow(new Mode.FreePlay(), () -> sessions.watch(run, hub));
    }
}
