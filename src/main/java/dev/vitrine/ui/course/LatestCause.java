package dev.vitrine.ui.course;

import dev.vitrine.lesson.Term;
import dev.vitrine.projection.cause.ShortCause;
import dev.vitrine.projection.cause.ShortCause.Sentence;
import dev.vitrine.projection.snapshot.Diagnostics;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.Set;

/// The sentence on a lesson's stage that says what just happened and why. It stays for some
/// seconds.
final class LatestCause {
    private static final long SHOWN_MS = 9_000;

    private @Nullable Diagnostics seen;
    private @Nullable Sentence sentence;

    /// What happened before this change is no news.
    private long newsFrom = Long.MIN_VALUE;

    private long shownAtMs = Long.MIN_VALUE / 2;

    /// Everything up to now is no news.
    void forget() {
        newsFrom = sentence == null ? Long.MIN_VALUE : sentence.seq() + 1;
        shownAtMs = Long.MIN_VALUE / 2;
    }

    /// @param known the terms that are explained; null for all
    /// @param frameMs the pulse's time
    void take(Snapshot next, @Nullable Set<Term> known, long frameMs) {
        Diagnostics now = next.diagnostics();
        if (now.equals(seen)) {
            return;
        }
        seen = now;
        Sentence newest = ShortCause.of(next).orElse(null);
        if (newest == null
                || (sentence != null && newest.seq() <= sentence.seq())
                || !isExplained(newest.about(), known)) {
            return;
        }
        sentence = newest;
        if (newest.seq() >= newsFrom) {
            shownAtMs = frameMs;
        }
    }

    private static boolean isExplained(Subject about, @Nullable Set<Term> known) {
        if (known == null) {
            return true;
        }
        return switch (about) {
            case Subject.OfGroup _ -> known.contains(Term.CONSUMER_GROUP);
            case Subject.OfPartition _, Subject.OfReplica _ ->
                    known.contains(Term.LEADER) || known.contains(Term.RETENTION);
            default -> true;
        };
    }

    /// Null when there is no news.
    @Nullable Sentence shown(long frameMs) {
        return frameMs - shownAtMs < SHOWN_MS ? sentence : null;
    }
}
