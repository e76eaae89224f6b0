package dev.vitrine.ui.run;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.run.RecordedRun;

import java.util.ArrayList;
import java.util.List;

/// A time interval of the live run, such as one step of a lesson.
public record RunSpan(Mark from, Mark to) {
    /// The least time between two moments that are read, in the cluster's time.
    private static final long GAP_MS_MIN = 40;

    /// The maximum number of intervals between the moments that are read. The moments of a longer
    /// span are further apart.
    static final int GAPS_MAX = 200;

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

        Mark with(Mark right) {
            return new Mark(ms, events, faults, right.events);
        }

        private Mark onRight() {
            return new Mark(ms, rightEvents, faults, events);
        }
    }

    /// The same span in the recording of the second cluster. It has as many moments.
    public RunSpan onRight() {
        return new RunSpan(from.onRight(), to.onRight());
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

    /// Computes the moments of this span at equal intervals, including the first and the last. This
    /// is slow.
    public List<RecordedMoment> read(Recording recording) {
        RecordedRun run = new RecordedRun(recording);
        List<RecordedMoment> moments = new ArrayList<>();
        if (!isEmpty()) {
            moments.add(run.at(from.ms(), from.events()));
        }
        long gaps = Math.min(lengthMs() / GAP_MS_MIN, GAPS_MAX);
        for (long i = 1; i < gaps; i++) {
            long ms = from.ms() + lengthMs() * i / gaps;
            moments.add(run.at(ms, Math.clamp(recording.momentAt(ms), from.events(), to.events())));
        }
        moments.add(run.at(to.ms(), to.events()));
        return moments;
    }
}
