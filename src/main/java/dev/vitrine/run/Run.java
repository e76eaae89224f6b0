package dev.vitrine.run;

/// A cluster with its clients: one that Vitrine runs, one that it watches, or the recording of one.
public sealed interface Run permits LiveRun, WatchedRun, RecordedRun {
    /// The current data of a live run, or the last moment of a recorded run, which is slow to
    /// compute.
    RunData latest();
}
