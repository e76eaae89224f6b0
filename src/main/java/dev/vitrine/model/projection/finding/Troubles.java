package dev.vitrine.model.projection.finding;

import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.wait.Waits;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Asks six questions about the state of a cluster, whatever has led to it. The sentence below the
/// stage, *Why?*, `why` and recorded lessons all read the answers.
///
/// | question | class |
/// |---|---|
/// | Does each producer get its records stored, and only once? | [WriteTroubles], [RefusalTroubles], [CountedTroubles] |
/// | Is each acknowledged record in the leader's log? | [LossTroubles] |
/// | Does only the leader take records? | [LossTroubles] |
/// | Does each subscribed partition have a reader that gets on? | [ReadTroubles], [LagTroubles] |
/// | Did the group get each record once? | [CountedTroubles] |
/// | Would the cluster bear the next fault? | [ClusterTroubles] |
public final class Troubles {
    /// A past harm keeps its rank for this long after its last record. After that, ongoing harms
    /// come first.
    private static final long FRESH_MS = 10_000;

    /// The wait after which a record counts as stuck at the end of a lesson's step. It is shorter
    /// than usual, because no record is in flight then.
    private static final long SETTLED_STUCK_MS = 500;

    private Troubles() {}

    /// All troubles, the worst first, and not merged by cause. Past harms are among them, however
    /// old they are.
    static List<Trouble> of(Snapshot now, Waits waits) {
        return of(now, waits, RecordTotals.STUCK_MS);
    }

    /// All troubles at the end of a lesson's step, where records count as stuck sooner.
    public static List<Trouble> ofSettled(Snapshot now) {
        return of(now, new Waits(now), SETTLED_STUCK_MS);
    }

    private static List<Trouble> of(Snapshot now, Waits waits, long stuckMs) {
        List<Trouble> unread = new ReadTroubles(now, waits).find().toList();
        List<Trouble> standing =
                Stream.of(
                                new WriteTroubles(now, waits, stuckMs).find(),
                                new RefusalTroubles(now, waits).find(),
                                unread.stream(),
                                new LagTroubles(now, unread).find(),
                                new ClusterTroubles(now, waits).find())
                        .flatMap(each -> each)
                        .toList();
        return Stream.of(
                        standing.stream(),
                        new LossTroubles(now, waits, standing).find(),
                        new CountedTroubles(now, standing).find())
                .flatMap(each -> each)
                .sorted(
                        Comparator.comparing((Trouble each) -> rank(each, now))
                                .thenComparing(Trouble::kind))
                .toList();
    }

    /// The kind by which a trouble is sorted among the findings. A past harm gets a lower rank as
    /// it ages.
    static Kind rank(Trouble trouble, Snapshot now) {
        long ageMs = now.atMs() - trouble.sinceMs();
        if (!trouble.isPast() || ageMs < FRESH_MS) {
            return trouble.kind();
        }
        return ageMs < RecordTotals.RECENT_MS ? Kind.SEEN_UNHEALTHY : Kind.EARLIER_HARM;
    }

    /// Merges the troubles that have the same cause. The worst of them gets the others as lesser
    /// harms.
    ///
    /// @param all the troubles, the worst first
    public static List<Trouble> merged(List<Trouble> all) {
        List<Trouble> merged = new ArrayList<>();
        for (Trouble each : all) {
            int at = 0;
            while (at < merged.size() && !sharesCause(merged.get(at), each)) {
                at++;
            }
            if (at < merged.size()) {
                merged.set(at, merged.get(at).with(each));
            } else {
                merged.add(each);
            }
        }
        return merged;
    }

    /// Whether `other` can be merged into `worse`. A past harm is merged only into a harm of the
    /// same kind at about the same time, so that its count stays visible.
    private static boolean sharesCause(Trouble worse, Trouble other) {
        return worse.cause() != null
                && other.cause() != null
                && (!other.isPast()
                        || (worse.kind() == other.kind()
                                && Math.abs(worse.sinceMs() - other.sinceMs()) < FRESH_MS))
                && worse.cause().includes(other.cause());
    }
}
