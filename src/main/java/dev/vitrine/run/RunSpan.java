package dev.vitrine.run;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.model.fault.Fault;

import java.util.List;

/// A time interval of a run, such as one step of a lesson.
public record RunSpan(Mark from, Mark to) {
    /// An exact point of the run. A time alone is not exact: while time stands still, the last
    /// events of one step and the first ones of the next get the same time.
    ///
    /// @param events how many events were recorded
    /// @param faults the lasting faults that were active, which a recording does not have
    /// @param rightEvents how many events of a second cluster were recorded; 0 for none
    public record Mark(long ms, long events, List<Fault> faults, long rightEvents) {
        public Mark(long ms, long events, List<Fault> faults) {
            this(ms, events, faults, 0);
        }

        public Mark withRight(long right) {
            return new Mark(ms, events, faults, right);
        }
    }

    /// The span between two times, limited to the recording's first and last event.
    public static RunSpan of(Recording recording, long fromMs, long toMs) {
        return new RunSpan(markAt(recording, fromMs), markAt(recording, toMs));
    }

    private static Mark markAt(Recording recording, long wantedMs) {
        long firstMs = recording.firstMs();
        long ms = Math.clamp(wantedMs, firstMs, Math.max(firstMs, recording.lastMs()));
        return new Mark(ms, recording.momentAt(ms), List.of());
    }

    public long lengthMs() {
        return to.ms() - from.ms();
    }

    /// An empty span at the end of this span.
    public RunSpan end() {
        return new RunSpan(to, to);
    }

    public boolean isEmpty() {
        return from.equals(to);
    }
}
