package dev.vitrine.model.fault;

import org.jspecify.annotations.Nullable;

import java.util.function.Function;

/// The first word of a fault's text, with the parser for its operands. Recordings and lessons
/// contain these verbs, so a released verb never changes.
public enum FaultVerb {
    KILL(
            "kill 2",
            "The broker's process dies at once.",
            Operands.NODE,
            words -> new Fault.Kill(words.theNode(), false)),
    POWER_LOSS(
            "power-loss 2",
            "The broker dies and loses what it has not flushed.",
            Operands.NODE,
            words -> new Fault.Kill(words.theNode(), true)),
    STOP(
            "stop 2",
            "The broker shuts down cleanly.",
            Operands.NODE,
            words -> new Fault.Stop(words.theNode())),
    RESTART(
            "restart 2",
            "A broker that is down starts again.",
            Operands.NODE,
            words -> new Fault.Restart(words.theNode())),
    WIPE(
            "wipe 2",
            "Empties the disk of a broker that is down.",
            Operands.NODE,
            words -> new Fault.Wipe(words.theNode())),
    PAUSE(
            "pause 2",
            "The broker freezes and answers nobody.",
            Operands.NODE,
            words -> new Fault.Pause(words.theNode())),
    RESUME(
            "resume 2",
            "A paused broker goes on.",
            Operands.NODE,
            words -> new Fault.Resume(words.theNode())),
    SKEW(
            "skew 2 5000",
            "The broker's clock runs 5000 ms ahead.",
            Operands.NODE_AND_TIME,
            FaultReader::skew),
    SLOW_DISK(
            "slow-disk 2 50",
            "Each write takes 50 ms.",
            Operands.NODE_AND_TIME,
            FaultReader::slowDisk),
    FULL_DISK(
            "full-disk 2",
            "The disk accepts no more data.",
            Operands.NODE,
            words -> new Fault.FullDisk(words.theNode())),
    MEND_DISK(
            "mend-disk 2",
            "The disk is fast and has space again.",
            Operands.NODE,
            words -> new Fault.MendDisk(words.theNode())),
    CORRUPT(
            "corrupt 2 orders-0",
            "One byte of the newest batch changes.",
            Operands.NODE_AND_PARTITION,
            FaultReader::corrupt),
    CUT("cut 1 3", "Nothing passes between two brokers.", Operands.ENDS, words -> words.cut(false)),
    CUT_ONE_WAY(
            "cut-one-way 1 3",
            "Nothing gets from the first to the second.",
            Operands.ENDS,
            words -> words.cut(true)),
    DELAY(
            "delay 1->3 200",
            "Frames take 200 ms longer.",
            Operands.ROUTE_AND_TIME,
            FaultReader::delay),
    DROP(
            "drop PRODUCE clients->2",
            "Frames are lost, and their connections break.",
            Operands.ROUTE,
            words -> new Fault.Drop(words.route(true))),
    FAIL(
            "fail PRODUCE clients->2 NOT_ENOUGH_REPLICAS 3",
            "The next 3 requests get this error.",
            Operands.ROUTE_AND_ERROR,
            FaultReader::fail),
    HEAL(
            "heal 1 3",
            "Ends cuts, delays and drops between two brokers.",
            Operands.ENDS,
            FaultReader::heal),
    HOLD(
            "hold FETCH 2->1",
            "Requests wait on their way.",
            Operands.ROUTE,
            words -> new Fault.Hold(words.route(true))),
    RELEASE(
            "release FETCH 2->1",
            "Ends a hold: the requests go on.",
            Operands.ROUTE,
            words -> new Fault.Release(words.route(false))),
    DELIVER(
            "deliver FETCH 2->1",
            "Delivers one of the held requests.",
            Operands.ROUTE,
            FaultReader::deliver),
    SWALLOW(
            "swallow FETCH 2->1",
            "Loses one of the held requests or answers.",
            Operands.ROUTE,
            FaultReader::swallow);

    /// The kinds of operands after a verb. Lessons may write expressions there, and need to know
    /// which operands can be expressions.
    public enum Operands {
        /// `2`
        NODE,
        /// `2 50`
        NODE_AND_TIME,
        /// `2 orders-0`
        NODE_AND_PARTITION,
        /// `1 3`, `checkout 2`
        ENDS,
        /// `2->1`, `FETCH 2->1 controller`, or the number of a frame
        ROUTE,
        /// `FETCH 2->1 50..300`, or the number of a frame and a time
        ROUTE_AND_TIME,
        /// `PRODUCE clients->2 NOT_ENOUGH_REPLICAS 3`
        ROUTE_AND_ERROR;

        public boolean endWithTime() {
            return this == NODE_AND_TIME || this == ROUTE_AND_TIME;
        }

        public boolean mayNameApi() {
            return this == ROUTE || this == ROUTE_AND_TIME || this == ROUTE_AND_ERROR;
        }

        public boolean mayNameClient() {
            return this == ENDS || mayNameApi();
        }
    }

    private final String text;
    private final String example;
    private final String help;
    private final Operands operands;

    @SuppressWarnings("ImmutableEnumChecker") // The readers have no state.
    private final Function<FaultReader, Fault> reader;

    /// @param example begins with the verb
    FaultVerb(String example, String help, Operands operands, Function<FaultReader, Fault> reader) {
        this.text = example.substring(0, example.indexOf(' '));
        this.example = example;
        this.help = help;
        this.operands = operands;
        this.reader = reader;
    }

    /// The verb with this text; null if there is none.
    public static @Nullable FaultVerb of(String text) {
        for (FaultVerb verb : values()) {
            if (verb.text.equals(text)) {
                return verb;
            }
        }
        return null;
    }

    /// The verb as lessons write it: `slow-disk`.
    public String text() {
        return text;
    }

    /// A whole fault with this verb: `slow-disk 2 50`.
    public String example() {
        return example;
    }

    /// Describes the effect of the example, for `scenarios/REFERENCE.md` and for the help of
    /// `serve`.
    public String help() {
        return help;
    }

    public Operands operands() {
        return operands;
    }

    /// The verb followed by its operands.
    String text(Object after) {
        return (text + " " + after).strip();
    }

    Fault read(FaultReader words) {
        return reader.apply(words);
    }
}
