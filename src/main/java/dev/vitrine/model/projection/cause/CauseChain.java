package dev.vitrine.model.projection.cause;

import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The causes of a change: the chain of its main causes, back to the root cause, and the other
/// known causes.
///
/// @param links the change first, its root last; at most [#LINKS_MAX]
/// @param end why the chain ends
/// @param others at most [#OTHERS_MAX]
public record CauseChain(List<ClusterChange> links, End end, List<Other> others) {
    public static final int LINKS_MAX = 6;
    public static final int OTHERS_MAX = 4;

    public enum End {
        /// The last link is the first cause.
        ROOT,
        /// The cause of the last link is unknown.
        UNKNOWN,
        /// The cause is no longer kept.
        FORGOTTEN,
        /// The chain is longer than what is shown.
        LONGER,
        /// The cause of the last link is in another chain.
        MET
    }

    /// Another cause of a link, and the chain that led to it.
    ///
    /// @param of the index of the link that it caused, counted over the main chain and then the
    ///   others in order
    public record Other(int of, List<ClusterChange> links, End end) {}

    private record Chain(List<ClusterChange> links, End end) {}

    /// The chain of a subject's last change; null when no change of it is kept.
    ///
    /// @param changes as in a snapshot
    public static @Nullable CauseChain ofLast(List<ClusterChange> changes, Subject subject) {
        for (int i = changes.size() - 1; i >= 0; i--) {
            if (changes.get(i).concerns(subject) && !isPartOfJoining(changes.get(i))) {
                return of(changes, changes.get(i));
            }
        }
        return null;
    }

    /// Whether the change is a `MEMBER_ID_REQUIRED` error. Each new member gets it once, together
    /// with its id, so it explains no trouble.
    private static boolean isPartOfJoining(ClusterChange change) {
        return change.effect() instanceof ChangeEffect.ErrorAnswered answer
                && !answer.injected()
                && answer.error().equals("MEMBER_ID_REQUIRED");
    }

    /// The chain of an activity line; null when its change is not kept or has no causes.
    public static @Nullable CauseChain of(List<ClusterChange> changes, ActivityLine line) {
        for (int i = changes.size() - 1; i >= 0; i--) {
            ClusterChange each = changes.get(i);
            if (each.atMs() < line.atMs()) {
                return null;
            }
            if (each.atMs() == line.atMs() && each.about().equals(line.about())) {
                return of(changes, each);
            }
        }
        return null;
    }

    /// The causes of one change.
    public static CauseChain of(List<ClusterChange> changes, ClusterChange first) {
        Chain main = follow(changes, first, List.of());
        List<ClusterChange> shown = new ArrayList<>(main.links);
        List<Other> others = new ArrayList<>();
        for (int i = 0; i < shown.size(); i++) {
            for (long seq : shown.get(i).otherCauses()) {
                ClusterChange cause = find(changes, seq);
                if (cause != null && !shown.contains(cause) && others.size() < OTHERS_MAX) {
                    Chain chain = follow(changes, cause, shown);
                    others.add(new Other(i, chain.links, chain.end));
                    shown.addAll(chain.links);
                }
            }
        }
        return new CauseChain(main.links, main.end, List.copyOf(others));
    }

    private static Chain follow(
            List<ClusterChange> changes, ClusterChange first, List<ClusterChange> shown) {
        List<ClusterChange> links = new ArrayList<>();
        ClusterChange link = first;
        while (true) {
            links.add(link);
            End end = null;
            ClusterChange cause = find(changes, link.cause());
            if (link.cause() == ClusterChange.ROOT) {
                end = End.ROOT;
            } else if (link.cause() == ClusterChange.UNKNOWN) {
                end = End.UNKNOWN;
            } else if (cause == null) {
                end = End.FORGOTTEN;
            } else if (shown.contains(cause)) {
                end = End.MET;
            } else if (links.size() == LINKS_MAX) {
                end = End.LONGER;
            }
            if (end != null || cause == null) {
                return new Chain(List.copyOf(links), end == null ? End.FORGOTTEN : end);
            }
            link = cause;
        }
    }

    /// The change with this number; null when it is no longer kept.
    public static @Nullable ClusterChange find(List<ClusterChange> changes, long seq) {
        if (changes.isEmpty()) {
            return null;
        }
        long index = seq - changes.getFirst().seq();
        return index < 0 || index >= changes.size() ? null : changes.get((int) index);
    }
}
