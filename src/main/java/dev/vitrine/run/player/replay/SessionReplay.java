package dev.vitrine.run.player.replay;

import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.FaultTemplate;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.fault.TimeCommand;
import dev.vitrine.model.projection.snapshot.FrameTraffic;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.action.ActionLog.Done;
import dev.vitrine.run.player.StateComparison;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.LongFunction;

/// Turns the actions of free play into a lesson that leads to the same state.
///
/// 1. Each action is a step. The next step starts when the cluster has reached the recorded state,
///    checked with a [StateComparison], or a little later than in the first run.
/// 2. Topics get their replicas on the same brokers, so the same brokers lead. What other clients
///    did to topics is repeated, too ([TopicReplay]).
/// 3. Producers send only the records of the first run, after each action ([ProducerReplay]). So
///    the replay is as fast as the cluster allows.
/// 4. Frames that were delivered by their number are delivered by their route.
/// 5. At the end producers get their rates back, and time its speed.
///
/// Random results can differ. [#differences] lists the differences.
public final class SessionReplay {
    /// The longest time for an effect. Kafka's own timeouts are up to half a minute.
    private static final long EFFECT_MS_MAX = 40_000;

    /// How much longer than in the first run an effect may take.
    private static final long LATE_MS = 3_000;

    private final LongFunction<Snapshot> past;

    /// The steps of the first chapter, which repeats the actions. The second chapter continues from
    /// there.
    private final List<Step> steps = new ArrayList<>();

    private final ProducerReplay producers = new ProducerReplay();

    private final TopicReplay topics;

    /// Whether frames are held after the steps so far.
    private boolean isHolding;

    private final Snapshot then;
    private final Lesson lesson;

    private SessionReplay(
            Topology topology, List<Done> entries, long untilMs, LongFunction<Snapshot> past) {
        this.past = past;
        this.topics = new TopicReplay(past, Snapshot.EMPTY);
        this.then = past.apply(untilMs);
        for (int i = 0; i < entries.size(); i++) {
            Done entry = entries.get(i);
            long nextMs = i + 1 < entries.size() ? entries.get(i + 1).atMs() - 1 : untilMs;
            addEntry(entry, nextMs, untilMs);
        }
        if (steps.isEmpty()) {
            add(List.of(), then, LATE_MS);
        }
        Chapter replayed = new Chapter("Recorded actions", List.of(), List.copyOf(steps));
        List<Chapter> chapters =
                List.of(replayed, new Chapter("Continue", List.of(), List.of(lastStep())));
        this.lesson =
                new Lesson(
                        "",
                        replayed.title(),
                        "Recorded in free play.",
                        "Watch how the cluster reaches the recorded state.",
                        "basics",
                        List.of(),
                        TimingPreset.CLASSROOM,
                        topology,
                        chapters,
                        0,
                        null,
                        null);
    }

    /// @param topology the cluster at the start of the run
    /// @param past returns the state of the run at a time
    public static SessionReplay of(
            Topology topology, ActionLog actionLog, long untilMs, LongFunction<Snapshot> past) {
        return new SessionReplay(topology, actionLog.actionsUntil(untilMs), untilMs, past);
    }

    public Lesson lesson() {
        return lesson;
    }

    /// The replay lesson for the case that the first run or the new run has two clusters.
    ///
    /// @param before the sides of the first run, whose left cluster is repeated; null for one
    ///   cluster
    /// @param next the sides of the new run; null for one cluster
    public Lesson lesson(@Nullable SideBySide before, @Nullable SideBySide next) {
        Lesson one = before == null ? lesson : before.left().applyTo(lesson);
        if (next == null) {
            return one;
        }
        return ProducerReplay.withOtherValues(next.left().setting(), one).onTwoClusters(next);
    }

    /// Whether this is the last step that repeats actions. After it the cluster is in the final
    /// state.
    public boolean isLast(String number) {
        return number.equals("1." + steps.size());
    }

    /// One sentence for each difference from the first run; empty if there is none.
    public List<String> differences(Snapshot now) {
        return StateComparison.differences(then, now);
    }

    // ---- steps ---------------------------------------------------------------------------------

    private void addEntry(Done entry, long untilMs, long endMs) {
        List<Action> actions = new ArrayList<>();
        if (steps.isEmpty()) {
            actions.addAll(topics.changesIn(past.apply(entry.atMs() - 1)));
        }
        Snapshot after = past.apply(untilMs);
        topics.withRecordedReplicas(byRoute(entry, past), entry.atMs(), endMs)
                .forEach(each -> actions.addAll(actionsOf(each, after)));
        if (untilMs < entry.atMs()) {
            // Between two actions in the same millisecond there was no time for an effect.
            steps.add(step(actions, List.of()));
        } else {
            add(actions, after, effectMsMax(entry.atMs(), untilMs));
        }
    }

    /// How long the effect of an action may take.
    static long effectMsMax(long atMs, long untilMs) {
        return Math.min(untilMs - atMs + LATE_MS, EFFECT_MS_MAX);
    }

    /// Translates a recorded action into the actions of the replay.
    ///
    /// @param after the state after the action
    private List<Action> actionsOf(Action action, Snapshot after) {
        return switch (action) {
            case Action.Send send when !send.isAsPlanned() -> producers.send(send);
            case Action.Send _, Action.Time _ -> List.of();
            case Action.StartProducer(ProducerPlan plan) -> producers.start(plan);

            case Action.DeleteKey deletion -> producers.delete(deletion);
            case Action.OfClient it when producers.has(it.client()) -> producers.follow(it, after);
            case Action.Break(FaultTemplate template) -> {
                Fault fault = template.fault();
                isHolding =
                        fault instanceof Fault.Hold
                                || (isHolding && !(fault instanceof Fault.Release));
                yield List.of(action);
            }
            case Action.Administrative _,
                    Action.Unawaited _,
                    Action.OfClient _,
                    Action.OfTable _,
                    Action.OfProgram _,
                    Action.Settle _,
                    Action.AddBroker _,
                    Action.Command _ ->
                    List.of(action);
        };
    }

    /// Adds a step with these actions. It then sends the records of the first run and waits for the
    /// recorded state.
    private void add(List<Action> entries, Snapshot after, long withinMs) {
        List<Action> actions = new ArrayList<>(entries);
        actions.addAll(topics.changesIn(after));
        actions.addAll(producers.sends(after));
        steps.add(step(actions, StateComparison.facts(number(), after, isHolding, withinMs)));
    }

    /// The number of the next step.
    private String number() {
        return "1." + (steps.size() + 1);
    }

    private static Step step(List<Action> actions, List<Expectation> facts) {
        return new Step(
                "",
                ViewDirective.UNCHANGED,
                List.of(),
                null,
                List.copyOf(actions),
                List.of(),
                facts,
                "",
                "",
                Guidance.NONE);
    }

    private Step lastStep() {
        List<Action> actions = new ArrayList<>(producers.resumeAll());
        actions.addAll(pace(then.traffic()));
        return step(actions, List.of());
    }

    // ---- as it was -----------------------------------------------------------------------------

    /// Translates an action for another cluster: a frame has another number there, but the same
    /// route.
    static Action byRoute(Done entry, LongFunction<Snapshot> past) {
        if (!(entry.action() instanceof Action.Break(FaultTemplate template))) {
            return entry.action();
        }
        return switch (template.fault()) {
            case Fault.DeliverFrame(long frame) ->
                    Action.of(new Fault.Deliver(route(frame, entry.atMs(), past)));
            case Fault.DelayFrame(long frame, int _) ->
                    Action.of(new Fault.Deliver(route(frame, entry.atMs(), past)));
            case Fault.SwallowFrame(long frame) ->
                    Action.of(new Fault.Swallow(route(frame, entry.atMs(), past)));
            case Fault.Deliver _, Fault.Swallow _, Fault.OfNode _, Fault.OfLinks _ ->
                    entry.action();
        };
    }

    private static Route route(long frame, long atMs, LongFunction<Snapshot> past) {
        Held parked = past.apply(atMs - 1).traffic().frame(frame);
        if (parked == null) {
            return Route.ALL;
        }
        return new Route(
                parked.apiKey() < 0 ? "" : Fault.apiName(parked.apiKey()),
                parked.asker(),
                parked.asked(),
                parked.toController());
    }

    /// The actions that restore the recorded slowdown and pause of the cluster's time.
    static List<Action> pace(FrameTraffic then) {
        List<Action> actions = new ArrayList<>();
        if (then.slowdown() > 1) {
            actions.add(Action.of(new TimeCommand.SlowDown(then.slowdown())));
        }
        if (then.paused()) {
            actions.add(Action.of(new TimeCommand.StandStill()));
        }
        return actions;
    }
}
