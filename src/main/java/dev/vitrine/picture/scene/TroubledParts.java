package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.snapshot.Cause;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/// Finds the subjects that the standing troubles name, and their states. So the stage agrees with
/// the sentence, which reports the same troubles.
public final class TroubledParts {
    /// For a lesson, whose texts say what is wrong. Colours could give the answer to its question
    /// away.
    static final TroubledParts NONE = new TroubledParts();

    /// These harms are about the contents of the logs, or about their high watermark.
    private static final Set<Finding.Kind> OF_RECORDS =
            EnumSet.of(
                    Finding.Kind.RECORDS_LOST,
                    Finding.Kind.WRITES_TO_FORMER_LEADER,
                    Finding.Kind.FOLLOWER_DOWN,
                    Finding.Kind.TOO_FEW_IN_SYNC);

    private final Map<Subject, PartState> states = new HashMap<>();
    private final Set<Subject> detailed = new HashSet<>();
    private final Set<Subject> withLoss = new HashSet<>();

    private TroubledParts() {}

    static TroubledParts of(Snapshot now, EpisodeFocus episode) {
        TroubledParts parts = new TroubledParts();
        Findings findings = Findings.of(now);
        for (Finding finding : findings.all()) {
            if (finding.isStanding() && finding.trouble() != null) {
                finding.trouble()
                        .all()
                        .filter(each -> !isOver(each, now, episode))
                        .forEach(episode.explains(finding) ? parts::markClient : parts::add);
            } else if (finding.isStanding() && finding.record() != null) {
                parts.detailed.addAll(finding.subjects());
            }
        }
        findings.heldUpProducers()
                .forEach(each -> parts.states.merge(each, PartState.STUCK, PartState::orWorse));
        return parts;
    }

    /// Whether records only seem to be stuck. Their producer has just turned to the new leader, and
    /// the answers are on their way.
    private static boolean isOver(Trouble trouble, Snapshot now, EpisodeFocus episode) {
        return trouble.kind() == Finding.Kind.STUCK
                && trouble.cause() == null
                && trouble.subjects().getFirst() instanceof Subject.OfClient(String client)
                && episode.hasFollowed(client, now.atMs() - RecordTotals.STUCK_MS);
    }

    /// A client has the same state during an episode as before and after it.
    private void markClient(Trouble trouble) {
        if (trouble.subjects().getFirst() instanceof Subject.OfClient client) {
            states.merge(client, stateOf(trouble.kind()), PartState::orWorse);
        }
    }

    private void add(Trouble trouble) {
        for (Subject each : trouble.subjects()) {
            if (!(each instanceof Subject.OfPartition || each instanceof Subject.OfTopic)
                    || OF_RECORDS.contains(trouble.kind())) {
                detailed.add(each);
            }
        }
        if (trouble.kind() == Finding.Kind.RECORDS_LOST) {
            withLoss.addAll(trouble.subjects());
        }
        Subject harmed = trouble.subjects().getFirst();
        if (harmed instanceof Subject.OfClient || trouble.kind() == Finding.Kind.NO_COORDINATOR) {
            states.merge(harmed, stateOf(trouble.kind()), PartState::orWorse);
        }
        Cause cause = trouble.cause();
        // The card of an ended client already shows that state.
        if (cause != null
                && cause.kind() != Cause.Kind.CLIENT_GONE
                && cause.kind() != Cause.Kind.PAST) {
            cause.subjects().stream()
                    .filter(each ->
                            each instanceof Subject.OfClient
                                    || cause.kind() == Cause.Kind.MACHINE_FAULT)
                    .forEach(part -> states.merge(part, PartState.STUCK, PartState::orWorse));
        }
    }

    private static PartState stateOf(Finding.Kind harm) {
        return switch (harm) {
            case RECORDS_LOST, GAVE_UP, DENIED, TOO_LARGE, FENCED, REFUSED -> PartState.REFUSED;
            default -> PartState.STUCK;
        };
    }

    /// The state of a client, a group, or a node with a harmful disk or clock fault. `HEALTHY` if
    /// no trouble gives the subject a state.
    public PartState of(Subject thing) {
        return states.getOrDefault(thing, PartState.HEALTHY);
    }

    public boolean countsLossIn(TopicPartition id) {
        return withLoss.contains(new Subject.OfPartition(id.topic(), id.partition()));
    }

    /// Whether a trouble requires the stage to draw the subject in detail.
    boolean needsDetailsOf(Subject thing) {
        return detailed.contains(thing) || states.containsKey(thing);
    }
}
