package dev.vitrine.workload;

/// What the [Workload] runs for a [ConsumerPlan].
public abstract sealed class ReadingClient permits LessonConsumer, LessonStreams {
    ReadingClient() {}

    public abstract ConsumerPlan plan();

    abstract void start();

    /// See [ClusterTime#skipped].
    abstract void timeSkipped();

    abstract void setPaused(boolean paused);

    abstract boolean isPaused();

    /// Stops it normally. Blocks until it has stopped.
    abstract void stop();

    /// Stops it like a crash of its process. Blocks until it has stopped.
    abstract void crash();

    abstract boolean isStopped();
}
