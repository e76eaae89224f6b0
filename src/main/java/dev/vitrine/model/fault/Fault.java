package dev.vitrine.model.fault;

import static dev.vitrine.model.fault.FaultDescription.happens;
import static dev.vitrine.model.fault.FaultDescription.lasts;
import static dev.vitrine.model.fault.FaultDescription.ofFrame;
import static dev.vitrine.model.fault.FaultDescription.repairs;

import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.Arrays;
import java.util.List;
import java.util.function.IntFunction;

/// A fault or a repair. Lessons, `serve`, the buttons and recordings all use its [#text]; [#parse]
/// reads it back.
///
/// Each record declares all properties of its fault here, except for the effect.
/// `src/docs/CHANGING.md` explains how to add a fault.
public sealed interface Fault {
    /// The highest node number that a fault may name.
    int NODE_MAX = 99;

    /// The longest delay of a frame or of a write to a disk: a minute.
    int DELAY_MS_MAX = 60_000;

    /// How far a node's clock may be off: a day.
    long SKEW_MS_MAX = 86_400_000;

    /// A fault or repair of one node: its process, its clock or its disk.
    sealed interface OfNode extends Fault {
        int node();
    }

    /// A fault or repair that ends, starts, pauses or resumes a node's process.
    sealed interface OfProcess extends OfNode {}

    /// A fault or repair of a node's disk or clock. A lasting fault outlives the process.
    sealed interface OfMachine extends OfNode {
        /// Whether this fault may end the node's process, at once or later.
        boolean mayEndProcess();

        /// Whether this fault ends or replaces an earlier fault that is in effect on the same node.
        default boolean ends(OfMachine earlier) {
            return earlier.getClass() == getClass() || equals(earlier.end());
        }
    }

    /// A fault that affects the frames on some links until it is repaired, or such a repair.
    sealed interface OfLinks extends Fault {}

    /// An action on one held frame.
    sealed interface OfFrame extends Fault {}

    /// The fault's command text, its messages for the user, and its repair.
    ///
    /// @param names returns the display name of a node: `broker 2`
    FaultDescription description(IntFunction<Message> names);

    /// The phrases that name this fault as the cause of a harm. Null for a repair, and for an
    /// action on one frame.
    default @Nullable FaultCause asCause(IntFunction<Message> names) {
        return description(names).cause();
    }

    private static FaultCause down(Message name) {
        return new FaultCause(
                Message.of("%s {2$is|are} down", name, 1),
                Message.of("%s {2$was|were} down", name, 1),
                Message.of("Restart %s", name));
    }

    // ---- nodes ---------------------------------------------------------------------------------

    /// Ends a node's process abruptly. Its disk keeps what was written. When the power is lost too,
    /// the disk keeps only what was flushed.
    record Kill(int node, boolean powerLoss) implements OfProcess {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            Message name = names.apply(node);
            return lasts(
                            powerLoss ? FaultVerb.POWER_LOSS : FaultVerb.KILL,
                            node,
                            Message.of(powerLoss ? "%s loses power" : "%s is killed", name),
                            down(name),
                            new Restart(node),
                            Message.of("%s runs again", name))
                    .withOwnEvent();
        }
    }

    /// Shuts a node down cleanly.
    record Stop(int node) implements OfProcess {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            Message name = names.apply(node);
            return lasts(
                            FaultVerb.STOP,
                            node,
                            Message.of("%s is asked to stop", name),
                            down(name),
                            new Restart(node),
                            Message.of("%s runs again", name))
                    .withOwnEvent();
        }
    }

    /// Starts a node that is down, with its disk and its ports.
    record Restart(int node) implements OfProcess {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            return repairs(
                            FaultVerb.RESTART,
                            node,
                            Message.of("%s is started again", names.apply(node)),
                            Message.EMPTY)
                    .withOwnEvent();
        }
    }

    /// Deletes all files of a node that is down.
    record Wipe(int node) implements OfMachine {
        @Override
        public boolean mayEndProcess() {
            return false;
        }

        @Override
        public FaultDescription description(IntFunction<Message> names) {
            return happens(
                    FaultVerb.WIPE,
                    node,
                    Message.of("the disk of %s is wiped: nothing is left on it", names.apply(node)),
                    Message.of("the disk of %s was wiped", names.apply(node)));
        }
    }

    /// Suspends a node's process: its connections stay open, but it answers nothing.
    record Pause(int node) implements OfProcess {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            Message name = names.apply(node);
            return lasts(
                            FaultVerb.PAUSE,
                            node,
                            Message.of("%s is paused: it looks alive and answers nothing", name),
                            new FaultCause(
                                    Message.of("%s {2$is|are} paused", name, 1),
                                    Message.of("%s {2$was|were} paused", name, 1),
                                    Message.of("Resume %s", name)),
                            new Resume(node),
                            Message.of("%s goes on", name))
                    .withOwnEvent();
        }
    }

    /// Resumes a paused node. It notices that time has passed.
    record Resume(int node) implements OfProcess {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            Message name = names.apply(node);
            return repairs(
                            FaultVerb.RESUME,
                            node,
                            Message.of("%s goes on", name),
                            Message.of("%s is paused", name))
                    .withOwnEvent();
        }
    }

    /// Sets a node's clock ahead of the cluster's, or behind it. A node's time never runs
    /// backwards: a clock that is set back waits until the others catch up.
    ///
    /// @param ms how far ahead; 0 for the right time, at most [#SKEW_MS_MAX] either way
    record Skew(int node, long ms) implements OfMachine {
        @Override
        public boolean mayEndProcess() {
            return false;
        }

        @Override
        public FaultDescription description(IntFunction<Message> names) {
            String operands = node + " " + ms;
            Message clock = Message.of("the clock of %s", names.apply(node));
            Message undone = Message.of("%s is as before", clock);
            return ms == 0
                    ? repairs(
                            FaultVerb.SKEW,
                            operands,
                            Message.of("%s is right again", clock),
                            undone)
                    : lasts(
                            FaultVerb.SKEW,
                            operands,
                            Message.of(
                                    ms > 0 ? "%s is %s ahead" : "%s is %s behind",
                                    clock,
                                    duration(ms)),
                            new FaultCause(
                                    Message.of(
                                            ms > 0 ? "%s is %s ahead" : "%s is %s behind",
                                            clock,
                                            duration(ms)),
                                    Message.of(
                                            ms > 0 ? "%s was set %s ahead" : "%s was set %s back",
                                            clock,
                                            duration(ms)),
                                    Message.of("Correct %s", clock)),
                            new Skew(node, 0),
                            undone);
        }

        /// Formats the absolute value of a clock skew without rounding: `250 ms`, `5 s`, `24 h`.
        public static Message duration(long skewMs) {
            long ms = Math.abs(skewMs);
            if (ms % 3_600_000 == 0) {
                return Message.of("%s h", ms / 3_600_000);
            }
            if (ms % 60_000 == 0) {
                return Message.of("%s min", ms / 60_000);
            }
            return ms % 1_000 == 0 ? Message.of("%s s", ms / 1_000) : Message.of("%s ms", ms);
        }
    }

    // ---- disks ---------------------------------------------------------------------------------

    /// Slows down a node's disk. The node waits for each write.
    ///
    /// @param ms how long a write takes; 0 for a fast disk again, at most [#DELAY_MS_MAX]
    record SlowDisk(int node, int ms) implements OfMachine {
        @Override
        public boolean mayEndProcess() {
            return false;
        }

        @Override
        public FaultDescription description(IntFunction<Message> names) {
            String operands = node + " " + ms;
            Message disk = Message.of("the disk of %s", names.apply(node));
            Message undone = Message.of("%s is as before", disk);
            return ms == 0
                    ? repairs(
                            FaultVerb.SLOW_DISK,
                            operands,
                            Message.of("%s is fast again", disk),
                            undone)
                    : lasts(
                            FaultVerb.SLOW_DISK,
                            operands,
                            Message.of("%s is slow: a write takes %s ms", disk, ms),
                            new FaultCause(
                                    Message.of("%s is slow", disk),
                                    Message.of("%s was slow", disk),
                                    Message.of("Repair the disk of %s", names.apply(node))),
                            new SlowDisk(node, 0),
                            undone);
        }
    }

    /// Fills a node's disk. As in Kafka, a broker ends when its only log directory fails.
    record FullDisk(int node) implements OfMachine {
        @Override
        public boolean mayEndProcess() {
            return true;
        }

        @Override
        public FaultDescription description(IntFunction<Message> names) {
            Message disk = Message.of("the disk of %s", names.apply(node));
            return lasts(
                    FaultVerb.FULL_DISK,
                    node,
                    Message.of("%s is full", disk),
                    new FaultCause(
                            Message.of("%s is full", disk),
                            Message.of("%s was full", disk),
                            Message.of("Repair the disk of %s", names.apply(node))),
                    new MendDisk(node),
                    Message.of("%s has space", disk));
        }
    }

    /// Makes a node's disk fast again and frees its space.
    record MendDisk(int node) implements OfMachine {
        @Override
        public boolean mayEndProcess() {
            return false;
        }

        @Override
        public boolean ends(OfMachine earlier) {
            return earlier instanceof SlowDisk || OfMachine.super.ends(earlier);
        }

        @Override
        public FaultDescription description(IntFunction<Message> names) {
            Message disk = Message.of("the disk of %s", names.apply(node));
            return repairs(
                    FaultVerb.MEND_DISK,
                    node,
                    Message.of("%s is fast and has space again", disk),
                    Message.of("%s is as before", disk));
        }
    }

    /// Corrupts one byte of the newest batch in a node's log of a partition.
    record Corrupt(int node, String topic, int partition) implements OfMachine {
        @Override
        public boolean mayEndProcess() {
            return true;
        }

        @Override
        public FaultDescription description(IntFunction<Message> names) {
            String log = topic + "-" + partition;
            return happens(
                    FaultVerb.CORRUPT,
                    node + " " + log,
                    Message.of(
                            "the newest batch of %s is damaged on the disk of %s",
                            log, names.apply(node)),
                    Message.of(
                            "a batch of %s was damaged on the disk of %s", log, names.apply(node)));
        }
    }

    // ---- links ---------------------------------------------------------------------------------

    /// Cuts a link. Nothing passes from `from` to `to`, nor back unless it is `oneWay`. As in TCP,
    /// neither end is notified: frames on their way wait, and new connections fail. A single client
    /// can still connect: the broker learns its id only from the first request, which it does not
    /// read.
    record Cut(LinkEnd from, LinkEnd to, boolean oneWay) implements OfLinks {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            Message one = from.description(names);
            Message other = to.description(names);
            Message sentence =
                    Message.of(
                            oneWay
                                    ? "nothing gets from %s to %s"
                                    : "nothing passes between %s and %s",
                            one,
                            other);
            return lasts(
                    oneWay ? FaultVerb.CUT_ONE_WAY : FaultVerb.CUT,
                    from.text() + " " + to.text(),
                    sentence,
                    FaultCause.ofLinks(
                            sentence,
                            Message.of(
                                    oneWay
                                            ? "nothing got from %s to %s"
                                            : "nothing passed between %s and %s",
                                    one,
                                    other)),
                    new Heal(from, to),
                    FaultDescription.LINKS_UNDONE);
        }
    }

    /// Delays frames. The frames of one connection stay in order.
    ///
    /// @param msMin the shortest delay
    /// @param msMax the longest delay; each frame gets a random delay between the two. 0 ends the
    ///   fault
    record Delay(Route route, int msMin, int msMax) implements OfLinks {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            String times = (msMin == msMax ? "" : msMin + "..") + msMax;
            String operands = route.link() + " " + times;
            Message frames = route.description(names);
            Message sentence =
                    msMin == msMax
                            ? Message.of("%s is delayed by %s ms", frames, msMax)
                            : Message.of("%s is delayed by %s to %s ms", frames, msMin, msMax);
            return msMax == 0
                    ? repairs(
                            FaultVerb.DELAY,
                            operands,
                            Message.of("%s is no longer delayed", frames),
                            FaultDescription.LINKS_UNDONE)
                    : lasts(
                            FaultVerb.DELAY,
                            operands,
                            sentence,
                            FaultCause.ofLinks(sentence, Message.of("%s was delayed", frames)),
                            new Delay(route, 0, 0),
                            FaultDescription.LINKS_UNDONE);
        }
    }

    /// Drops frames, each with its connection. Both ends see a broken connection.
    record Drop(Route route) implements OfLinks {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            Message sentence = Message.of("%s is lost on its way", route.description(names));
            return lasts(
                    FaultVerb.DROP,
                    route.link(),
                    sentence,
                    FaultCause.ofLinks(
                            sentence,
                            Message.of("%s was lost on its way", route.description(names))),
                    new Heal(route.from(), route.to()),
                    FaultDescription.LINKS_UNDONE);
        }
    }

    /// Makes brokers answer requests of clients with an injected error, instead of handling them.
    /// It replaces an earlier injected error on the same route.
    ///
    /// @param route names an API, and leads from clients to the broker listener
    /// @param error one of [ErrorNames#ALL]
    /// @param times how many requests fail on all brokers together, or [#ALWAYS]; 0 ends the fault
    record Fail(Route route, String error, int times) implements OfLinks {
        public static final int ALWAYS = -1;
        public static final int TIMES_MAX = 1_000;

        /// Whether the fault ends by itself after a number of requests.
        public boolean isCounted() {
            return times > 0;
        }

        /// The repair that ends this fault. A driver reports it after the last request has failed.
        public Fail ended() {
            return new Fail(route, error, 0);
        }

        @Override
        public FaultDescription description(IntFunction<Message> names) {
            String operands = route.link() + " " + error + (times == ALWAYS ? "" : " " + times);
            Message requests = route.description(names);
            Message sentence =
                    times == ALWAYS
                            ? Message.of("%s gets the injected error %s", requests, error)
                            : Message.of(
                                    "%s gets the injected error %s, for %s {request|requests}",
                                    requests, error, times);
            return times == 0
                    ? repairs(
                            FaultVerb.FAIL,
                            operands,
                            Message.of("%s gets no further injected errors", requests),
                            FaultDescription.LINKS_UNDONE)
                    : lasts(
                            FaultVerb.FAIL,
                            operands,
                            sentence,
                            FaultCause.ofLinks(
                                    sentence,
                                    Message.of("%s got the injected error %s", requests, error)),
                            ended(),
                            FaultDescription.LINKS_UNDONE);
        }
    }

    /// Ends cuts, delays, drops and injected errors between two ends, both ways; on all links when
    /// both ends are [LinkEnd#ANY]. A fault that also affects other links stays.
    record Heal(LinkEnd from, LinkEnd to) implements OfLinks {
        public static final Heal ALL = new Heal(LinkEnd.ANY, LinkEnd.ANY);

        @Override
        public FaultDescription description(IntFunction<Message> names) {
            return repairs(
                    FaultVerb.HEAL,
                    isOfAll() ? "" : from.text() + " " + to.text(),
                    isOfAll()
                            ? Message.of("all links work again")
                            : Message.of(
                                    "the link between %s and %s works again",
                                    from.description(names), to.description(names)),
                    FaultDescription.LINKS_UNDONE);
        }

        boolean isOfAll() {
            return equals(ALL);
        }
    }

    /// Holds requests on a route, and everything behind them on their connection, until a
    /// [Release]. The responses to requests that a node already has are held too. A route to
    /// clients holds only responses. A route with a partition holds no frame: the follower leaves
    /// that partition out of its fetches.
    record Hold(Route route) implements OfLinks {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            Message sentence = Message.of("%s is held", route.description(names));
            return lasts(
                    FaultVerb.HOLD,
                    route.link(),
                    sentence,
                    new FaultCause(
                            sentence,
                            Message.of("%s was held", route.description(names)),
                            Message.of(
                                    route.partition().isEmpty()
                                            ? "End this fault"
                                            : "Let it copy again")),
                    new Release(route),
                    FaultDescription.LINKS_UNDONE);
        }
    }

    /// Ends a hold. The held frames go on in the order in which they came. [Route#ALL] ends all
    /// holds; otherwise a hold that also affects other routes stays.
    record Release(Route route) implements OfLinks {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            return repairs(
                    FaultVerb.RELEASE,
                    route.text(),
                    route.equals(Route.ALL)
                            ? Message.of("nothing is held any more")
                            : Message.of("%s is no longer held", route.description(names)),
                    FaultDescription.LINKS_UNDONE);
        }
    }

    // ---- held frames ---------------------------------------------------------------------------

    /// Delivers the first frame that is held on a route. The others stay.
    record Deliver(Route route) implements OfFrame {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            return repairs(
                    FaultVerb.DELIVER,
                    route.text(),
                    Message.of("the user delivers a held frame"),
                    Message.EMPTY);
        }
    }

    /// Drops the first frame that is held on a route, and its connection.
    record Swallow(Route route) implements OfFrame {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            return ofFrame(
                            FaultVerb.SWALLOW,
                            route.text(),
                            Message.of("the user drops a held frame"))
                    .withOwnEvent();
        }
    }

    /// Delivers the frame with this number. It must be the first on its connection.
    record DeliverFrame(long frame) implements OfFrame {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            return repairs(
                    FaultVerb.DELIVER,
                    "#" + frame,
                    Message.of("the user delivers frame #%s", frame),
                    Message.EMPTY);
        }
    }

    /// Drops the frame with this number, and its connection.
    record SwallowFrame(long frame) implements OfFrame {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            return ofFrame(
                            FaultVerb.SWALLOW,
                            "#" + frame,
                            Message.of("the user drops frame #%s", frame))
                    .withOwnEvent();
        }
    }

    /// Delivers the frame with this number after a delay.
    record DelayFrame(long frame, int ms) implements OfFrame {
        @Override
        public FaultDescription description(IntFunction<Message> names) {
            return ofFrame(
                    FaultVerb.DELAY,
                    "#" + frame + " " + ms,
                    Message.of("the user delays frame #%s by %s ms", frame, ms));
        }
    }

    // ---- words ---------------------------------------------------------------------------------

    /// The fault as lessons and `serve` write it: `slow-disk 2 50`.
    default String text() {
        return description(_ -> Message.EMPTY).text();
    }

    /// The repair that ends it. Null for a repair, and for a fault that does not last.
    default @Nullable Fault end() {
        return description(_ -> Message.EMPTY).end();
    }

    /// Reads a fault as lessons and `serve` write it. Each [FaultVerb] has an example. Other forms:
    ///
    /// ```text
    /// delay FETCH 2->1 50..300   cut checkout 2   drop FETCH billing-1->any   heal
    /// hold 2->1   hold FETCH 2->1 controller   hold FETCH 2->1 orders-0   release
    /// deliver   deliver #17   swallow #17   delay #17 500
    /// ```
    ///
    /// The ends of a link are node numbers, client ids ([LinkEnd#isName] says which), `clients` or
    /// `any`. Times are in milliseconds.
    ///
    /// @throws FaultSyntaxException with one sentence when the words are not a fault
    static Fault parse(String words) {
        return new FaultReader(words).read();
    }

    /// The verbs with which the text of a fault may begin.
    static List<String> verbs() {
        return Arrays.stream(FaultVerb.values()).map(FaultVerb::text).toList();
    }

    /// Kafka's name of an API, `FETCH`.
    ///
    /// @param key its number on the wire
    /// @return `UNKNOWN` for a number that Kafka does not have
    static String apiName(int key) {
        return key >= 0 && key < RequestNames.NAMES.size()
                ? RequestNames.NAMES.get(key)
                : "UNKNOWN";
    }

    /// Kafka's names of all its APIs, by their numbers.
    static List<String> apiNames() {
        return RequestNames.NAMES;
    }

    /// Whether Kafka has an API of that name, in any spelling.
    static boolean isApi(String name) {
        return RequestNames.isApi(name);
    }
}
