package dev.vitrine.model.projection.snapshot;

import dev.vitrine.engine.event.TopicPartition;

import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A recorded request or answer of an episode. Equal messages between two parties are one arrow.
///
/// @param api Kafka's name of the request
/// @param from a node or a client, like `to`
/// @param first the event of the first of these messages
public record Arrow(
        Kind kind,
        String api,
        Subject from,
        Subject to,
        Episode.Mark first,
        int count,
        Content content) {
    public enum Form {
        REQUEST,
        ANSWER,
        /// A request whose receiver died before it answered.
        FAILED
    }

    /// What a message means in its episode.
    public enum Kind {
        FAILED_WRITE(Form.FAILED),
        FAILED_FETCH(Form.FAILED),
        FAILED_METADATA_FETCH(Form.FAILED),
        WANTS_TO_STOP(Form.REQUEST),
        ASKS_FOR_VOTE(Form.REQUEST),
        VOTE(Form.ANSWER),
        HEARTBEAT(Form.REQUEST),
        /// The part of the metadata log that has a decision of the controller.
        DECISION(Form.ANSWER),
        NOT_LEADER(Form.ANSWER),
        WHO_LEADS(Form.REQUEST),
        LEADER(Form.ANSWER),
        WRITE(Form.REQUEST),
        FETCH(Form.REQUEST),
        WHO_COORDINATES(Form.REQUEST),
        COORDINATOR(Form.ANSWER),
        /// The first request of a member to its new coordinator.
        STILL_MEMBER(Form.REQUEST),
        REGISTRATION(Form.REQUEST),
        FETCH_FROM(Form.REQUEST),
        /// Where the logs of a follower and its leader part.
        CUT_AT(Form.ANSWER),
        COPIES(Form.ANSWER),
        IN_SYNC(Form.REQUEST),
        JOIN(Form.REQUEST),
        LEAVE(Form.REQUEST),
        /// The metadata from which a member learns of more partitions.
        PARTITION_COUNT(Form.ANSWER),
        JOIN_AGAIN(Form.ANSWER),
        YOU_ASSIGN(Form.ANSWER),
        WHOLE_ASSIGNMENT(Form.REQUEST),
        OWN_PARTITIONS(Form.ANSWER),
        GIVE_UP(Form.ANSWER),
        GIVEN_UP(Form.REQUEST),
        WHICH_OFFSETS(Form.REQUEST),
        OFFSETS(Form.ANSWER),
        STORE_RECORD(Form.REQUEST),
        REFUSAL(Form.ANSWER),
        RECORD(Form.ANSWER),
        HAS_RECORD(Form.REQUEST),
        STORED(Form.ANSWER),
        COMMIT(Form.REQUEST);

        private final Form form;

        Kind(Form form) {
            this.form = form;
        }

        public Form form() {
            return form;
        }

        /// Whether the message is a step of its phase. The others only accompany the phase.
        public boolean isStep() {
            return form != Form.FAILED && this != HEARTBEAT;
        }

        boolean isOfCoordinator() {
            return this == WHO_COORDINATES || this == COORDINATOR || this == STILL_MEMBER;
        }
    }

    /// The fields of a message that decide.
    ///
    /// @param about the partitions, the group or the broker; at most [#ABOUT_MAX]
    /// @param number the broker, the offset or the count that the message names
    /// @param text the key of a record, or the name of an error; may be empty
    public record Content(List<Subject> about, long number, String text) {
        /// A label names at most two of them.
        private static final int ABOUT_MAX = 8;

        /// Values of `number`: the message names none, names different ones, or names no leader.
        public static final long NO_NUMBER = -1;

        public static final long SEVERAL = -2;
        public static final long NOBODY = -3;

        public static final Content NONE = new Content(List.of(), NO_NUMBER, "");

        public static Content of(Subject about) {
            return of(about, NO_NUMBER);
        }

        public static Content of(Subject about, long number) {
            return new Content(List.of(about), number, "");
        }

        public static Content of(Collection<TopicPartition> ids) {
            return new Content(
                    ids.stream().limit(ABOUT_MAX).map(Subject::of).toList(), NO_NUMBER, "");
        }

        /// The content of this message and another one of its kind.
        public Content and(Content other) {
            boolean isSame = number == other.number || other.number == NO_NUMBER;
            return new Content(
                    Stream.concat(about.stream(), other.about.stream())
                            .distinct()
                            .limit(ABOUT_MAX)
                            .toList(),
                    number == NO_NUMBER ? other.number : isSame ? number : SEVERAL,
                    text);
        }
    }

    /// The party that has sent the request.
    public Subject asker() {
        return kind.form == Form.ANSWER ? to : from;
    }

    /// Groups the steps of a phase into the sets that move together. Each set has one kind, and the
    /// messages of each asker keep their order.
    ///
    /// @param arrows in the order of their events
    public static List<List<Arrow>> inTurns(List<Arrow> arrows) {
        List<List<Arrow>> turns = new ArrayList<>();
        Map<Subject, Integer> lastTurns = new HashMap<>();
        for (Arrow arrow : arrows) {
            if (arrow.kind.isStep()) {
                int turn = lastTurns.getOrDefault(arrow.asker(), 0);
                while (turn < turns.size() && turns.get(turn).getFirst().kind != arrow.kind) {
                    turn++;
                }
                if (turn == turns.size()) {
                    turns.add(new ArrayList<>());
                }
                turns.get(turn).add(arrow);
                lastTurns.put(arrow.asker(), turn);
            }
        }
        return turns;
    }
}
