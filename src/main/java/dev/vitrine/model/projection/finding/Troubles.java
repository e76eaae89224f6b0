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
/// | Did the group get each record once? | [CountedTroubles], [TallyTroubles] |
/// | Would the cluster bear the next fault? | [ClusterTroubles] |
public final class Troubles {
    /// For so long after its last record, a past harm keeps its rank. Then harms that go on come
    /// first.
    private static final long FRESH_MS = 10_000;

    /// At the end of a lesson's step no record is on its way, so a shorter wait counts.
    private static final long SETTLED_STUCK_MS = 500;

    private Troubles() {}

    /// The worst first, each harm on its own. Past harms are among them, however old they are.
    static List<Trouble> of(Snapshot now, Waits waits) {
        return of(now, waits, RecordTotals.STUCK_MS);
    }

    /// The same at the end of a lesson's step.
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
                                new TallyTroubles(now).find(),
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

    /// The kind at whose place a trouble stands among the findings.
    static Kind rank(Trouble trouble, Snapshot now) {
        long ageMs = now.atMs() - trouble.sinceMs();
        if (!trouble.isPast() || ageMs < FRESH_MS) {
            return trouble.kind();
        }
        return ageMs < RecordTotals.RECENT_MS ? Kind.SEEN_UNHEALTHY : Kind.EARLIER_HARM;
    }

    /// Makes one trouble of those with one cause.
    ///
    /// @param all the worst first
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

    /// A past harm that has lost its rank stays apart from other kinds of harm, so that its count
    /// stays in view.
    private static boolean sharesCause(Trouble worse, Trouble other) {
        return worse.cause() != null
                && other.cause() != null
                && (!other.isPast()
                        || (worse.kind() == other.kind()
                                && Math.abs(worse.sinceMs() - other.sinceMs()) < FRESH_MS))
                && worse.cause().includes(other.cause());
    }
}
