package dev.vitrine.picture.playback;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.run.RecordedRun;

import org.jspecify.annotations.Nullable;

import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/// The run of one cluster, as a playback reads it.
///
/// @param reader reads the recording
/// @param present what the consumers of a running cluster have read; null if the run has ended
public record Source(Recording recording, Reader reader, RecordFlow.@Nullable Reads present) {
    /// Runs slow work. The result completes on the thread of the playback.
    public interface Reader {
        /// Works on the caller's thread.
        Reader AT_ONCE =
                new Reader() {
                    @Override
                    public <T> CompletableFuture<T> ask(Supplier<T> work) {
                        return CompletableFuture.completedFuture(work.get());
                    }
                };

        <T> CompletableFuture<T> ask(Supplier<T> work);
    }

    /// A run that has ended, read on the playback's thread.
    public static Source of(Recording recording) {
        return new Source(recording, Reader.AT_ONCE, null);
    }

    boolean isLive() {
        return present != null;
    }

    /// Reads the moment at a time, with its number of events clamped to two limits.
    CompletableFuture<Moment> read(long ms, long eventsMin, long eventsMax) {
        return reader.ask(() -> Moment.of(new RecordedRun(recording).at(ms, eventsMin, eventsMax)));
    }
}
