package dev.vitrine.model.projection.news;

import static dev.vitrine.model.projection.news.PhaseWords.joined;

import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.Optional;

/// The text that the window shows during a phase of an episode. It says what the phase's messages
/// and decisions say, and predicts nothing.
///
/// @param text the main sentence, which names the actor and the action
/// @param more explains a term or a consequence; may be empty
/// @param aside explains how a failover affects a group's coordinator; may be empty
public record PhaseText(Message text, Message more, Message aside) {
    PhaseText(Message text, Message more) {
        this(text, more, Message.EMPTY);
    }

    /// The second line followed by the aside, for a reader who knows about groups.
    public Message moreWithAside() {
        return joined(more, aside);
    }

    /// The name of a phase in the row of phases.
    public static Message label(Phase phase) {
        List<Move> moves = phase.movesOfPartitions();
        return switch (phase.step()) {
            case BROKER_DIES -> Message.of(moves.isEmpty() ? "A broker dies" : "The leader dies");
            case DECISION ->
                    moves.isEmpty()
                            ? ofCoordinators(phase)
                            : Message.of(hasSuccessor(moves) ? "A new leader" : "No leader");
            case CLIENTS_FOLLOW ->
                    phase.isPartial() ? Message.of("Some clients follow") : label(phase.step());
            default -> label(phase.step());
        };
    }

    private static Message ofCoordinators(Phase phase) {
        if (phase.moves().isEmpty()) {
            return Message.of("The controller decides");
        }
        return Message.of(hasSuccessor(phase.moves()) ? "A new coordinator" : "No coordinator");
    }

    private static boolean hasSuccessor(List<Move> moves) {
        return moves.stream().anyMatch(each -> each.to() != null);
    }

    /// The name of a step in the row of phases, before its phase has begun.
    public static Message label(Step step) {
        return Message.of(
                switch (step) {
                    case BROKER_DIES -> "A broker dies";
                    case BROKER_STOPS -> "A broker stops";
                    case BROKER_PAUSES -> "A broker is paused";
                    case BROKER_IS_CUT_OFF -> "A broker is cut off";
                    case BROKER_IS_SILENT -> "No answer";
                    case NEW_CONTROLLER -> "A new controller";
                    case NO_HEARTBEAT, MEMBER_IS_MISSED -> "No heartbeat";
                    case DECISION -> "A new leader";
                    case CLIENTS_FOLLOW -> "The clients follow";
                    case BROKER_RETURNS -> "A broker is back";
                    case TRUNCATION -> "It deletes";
                    case COPYING -> "It copies";
                    case IN_SYNC -> "It is in sync";
                    case MEMBER_JOINS -> "A member joins";
                    case MEMBER_REJOINS -> "A member asks";
                    case TOPIC_CHANGES -> "A topic changes";
                    case MEMBER_LEAVES -> "A member leaves";
                    case MEMBER_IS_REMOVED -> "A member is removed";
                    case MEMBERS_LEARN -> "Members are told";
                    case PLANNING -> "The plan";
                    case REVOCATION -> "Members revoke";
                    case ASSIGNMENT -> "New assignment";
                    case READING -> "Reading resumes";
                    case MOVE_BEGINS -> "A new replica";
                    case REPLICA_IS_DELETED -> "The old replica goes";
                    case RECORD_GETS_PARTITION -> "Its partition";
                    case RECORD_IS_REFUSED -> "It is refused";
                    case RECORD_IS_APPENDED -> "It is appended";
                    case RECORD_IS_COPIED -> "It is copied";
                    case RECORD_IS_ACKNOWLEDGED -> "It is acknowledged";
                    case RECORD_IS_SENT_AGAIN -> "A second try";
                    case RECORD_IS_STORED_AGAIN -> "It is appended again";
                    case TRANSACTION_COMMITS -> "Its transaction commits";
                    case TRANSACTION_ABORTS -> "It is aborted";
                    case RECORD_IS_FETCHED -> "It is fetched";
                    case RECORD_IS_FETCHED_AGAIN -> "It is fetched again";
                    case RECORD_IS_COMMITTED -> "The group commits";
                    case RECORD_IS_TRUNCATED -> "It is deleted";
                    case RECORD_IS_LOST -> "It is lost";
                });
    }

    /// One sentence for a whole episode. It needs only the first phase.
    public static PhaseText of(Episode episode, Snapshot now) {
        Phase first = episode.phases().getFirst();
        Optional<Message> text =
                switch (episode.kind()) {
                    case FAILOVER -> new BrokerPhases(episode, first, now).summary();
                    case REBALANCE -> new GroupPhases(episode, first, now).summary();
                    case RETURN, ELECTION, MOVE, RECORD -> Optional.empty();
                };
        return new PhaseText(text.orElseGet(() -> of(episode, first, now).text), Message.EMPTY);
    }

    /// @param now a snapshot from the beginning of the phase, or later. The progress of a move is
    ///   that of this snapshot
    public static PhaseText of(Episode episode, Phase phase, Snapshot now) {
        PhaseText said =
                switch (episode.kind()) {
                    case FAILOVER, RETURN, ELECTION -> new BrokerPhases(episode, phase, now).text();
                    case MOVE -> new MovePhases(episode, phase, now).text();
                    case REBALANCE -> new GroupPhases(episode, phase, now).text();
                    case RECORD -> new RecordPhases(episode, phase, now).text();
                };
        return new PhaseText(said.text, joined(said.more, whyNoArrows(episode, now)), said.aside);
    }

    /// Empty for an episode that has its messages.
    public static Message whyNoArrows(Episode episode, Snapshot now) {
        if (now.isWatched()) {
            return Message.of("Vitrine only watches this cluster, and does not see its messages.");
        }
        return episode.isSampled()
                ? Message.of(
                        "There are too many requests to record them all, so no message is drawn.")
                : Message.EMPTY;
    }

    /// A copy whose second line says what a rebalance has cost, if the phase ends one.
    public PhaseText withResultOf(Phase phase) {
        Message result = GroupPhases.standstill(phase);
        return result.isEmpty() ? this : new PhaseText(text, result);
    }
}
