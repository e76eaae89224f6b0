package dev.vitrine.run.player.replay;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.edit.StepOutcome;
import dev.vitrine.lesson.expression.Conditions;
import dev.vitrine.lesson.expression.Function;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.file.LessonSchema;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.run.action.ActionLog.Done;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// Turns each request of the user in free play into a draft step. A step acts, lets the producers
/// send, and waits until the cluster has settled. So it does not matter how fast the user or the
/// computer was.
final class DraftSteps {
    /// In one step, a producer with a rate sends at most this many seconds' worth of records.
    private static final int RATE_SECONDS_MAX = 6;

    /// The limit on seconds of sending for a step whose outcome depends on the number of records.
    private static final int OUTCOME_SECONDS_MAX = 60;

    private static final int RECORDS_MAX = 600;

    /// A step sends longer by this factor than its result took in free play, so that the result is
    /// reliable.
    private static final double RESULT_MARGIN = 4 / 3.0;

    /// A group with more lag has not kept up, and the step must show that.
    private static final long KEPT_UP_LAG_MAX = 5;

    /// For how long after an action the sentences of free play are sampled. The next constant is
    /// the interval.
    private static final long ANSWER_MS_MAX = 8_000;

    private static final long SAMPLE_INTERVAL_MS = 1_000;
    private static final long DELETION_MS_MAX = 20_000;

    private final RecordedSession session;
    private final TopicReplay topics;
    private final List<DraftStep> steps = new ArrayList<>();
    private final List<Action> setUp = new ArrayList<>();

    /// The running producers, with their rates in free play.
    private final Map<String, Double> rates = new LinkedHashMap<>();

    private final Set<String> paused = new HashSet<>();

    /// @param setUpSize the number of first actions that form the set-up, and become no step
    DraftSteps(RecordedSession session, int setUpSize) {
        this.session = session;
        this.topics = new TopicReplay(session.past(), session.past().apply(session.fromMs()));
        List<Done> all = session.actions();
        int from = setUpSize;
        setUp.addAll(repeated(all.subList(0, from)));
        addStep(
                "",
                List.of(),
                from == 0 ? session.fromMs() : all.get(from - 1).atMs(),
                beforeMs(from));
        while (from < all.size()) {
            int to = from + 1;
            // While time is paused, all actions have the same time.
            while (to < all.size()
                    && (all.get(to).follows() || all.get(to).atMs() == all.get(from).atMs())) {
                to++;
            }
            addStep(
                    ActionSentence.of(session, from, to),
                    repeated(all.subList(from, to)),
                    all.get(from).atMs(),
                    beforeMs(to));
            from = to;
        }
    }

    /// The actions that created the initial topics and clients.
    List<Action> setUp() {
        return setUp;
    }

    List<DraftStep> steps() {
        return steps;
    }

    private long beforeMs(int action) {
        return action < session.actions().size()
                ? session.actions().get(action).atMs() - 1
                : session.untilMs();
    }

    private List<Action> repeated(List<Done> done) {
        List<Action> actions = new ArrayList<>();
        for (Done each : done) {
            topics.withRecordedReplicas(
                            SessionReplay.byRoute(each, session.past()),
                            each.atMs(),
                            session.untilMs())
                    .forEach(action ->
                            actions.add(withoutRate(RestartSentence.withoutDefaults(action))));
        }
        return actions;
    }

    private Action withoutRate(Action action) {
        if (action instanceof Action.OfClient it) {
            switch (it.effect()) {
                case STOPS, CRASHES -> rates.remove(it.client());
                case PAUSES -> paused.add(it.client());
                case STARTS, RESUMES -> paused.remove(it.client());
                case NONE -> {}
            }
        }
        if (action instanceof Action.StartProducer(var plan)) {
            rates.put(plan.name(), plan.recordsPerSecond());
            return new Action.StartProducer(plan.withRecordsPerSecond(0));
        }
        return action;
    }

    private void addStep(String sentence, List<Action> own, long atMs, long untilMs) {
        Snapshot after = session.past().apply(untilMs);
        Snapshot before = session.past().apply(atMs - 1);
        List<StepOutcome> outcomes = StepOutcome.ofFreePlay(before, after);
        boolean keepsUp =
                after.groups().stream()
                        .allMatch(each ->
                                each.members().isEmpty() || each.totalLag() <= KEPT_UP_LAG_MAX);
        List<StepOutcome> standing = StepOutcome.ofFreePlay(Snapshot.EMPTY, after);
        // The lag of running consumers depends on two rates, so the step must send at the original
        // rate.
        boolean isPaced = standing.stream().anyMatch(StepOutcome::comesFromRates);
        // A lag with any other cause stays, and the rest of the group must finish its work.
        boolean lagStays =
                has(standing, Finding.Kind.LAG_GROWS) || has(standing, Finding.Kind.UNREAD);
        Action settle = new Action.Settle(keepsUp || (lagStays && !isPaced));
        double seconds = Math.min(secondsToSend(outcomes, atMs), (untilMs - atMs) / 1_000.0);
        List<Action> sends = sends(seconds, isPaced, after);
        List<Action> actions = new ArrayList<>(own);
        // Settle first: a consumer must have its partitions before the records come, and a leader
        // must know its in-sync replicas. Also, a consumer counts as held back only after some
        // time.
        if (!isPaced
                && (sends.isEmpty()
                        ? has(outcomes, Finding.Kind.HELD_BACK)
                        : own.stream().noneMatch(DraftSteps::breaks)
                                || has(outcomes, Finding.Kind.REFUSED))) {
            actions.add(new Action.Settle(false));
        }
        actions.addAll(sends);
        if (sends.isEmpty() || outcomes.stream().noneMatch(StepOutcome::comesFromRates)) {
            actions.add(settle);
        }
        if (!own.isEmpty() || !sends.isEmpty()) {
            add(
                    ((own.isEmpty() ? "" : sentence) + " " + ActionSentence.of(sends, after))
                            .strip(),
                    actions,
                    Stream.concat(
                                    deletions(own, atMs, after).stream(),
                                    outcomes.stream().flatMap(each -> each.lateWait().stream()))
                            .toList(),
                    sentences(atMs, untilMs),
                    outcomes,
                    after);
        }
        List<Action> others = topics.changesIn(after);
        if (!others.isEmpty()) {
            add(
                    ActionSentence.of(others, after),
                    Stream.concat(others.stream(), Stream.of(settle)).toList(),
                    List.of(),
                    List.of(),
                    List.of(),
                    after);
        }
    }

    /// For how many seconds the producers send in a step. More records would push those that the
    /// step is about out of the picture.
    private double secondsToSend(List<StepOutcome> outcomes, long atMs) {
        StepOutcome worst =
                outcomes.stream().filter(StepOutcome::isCounted).findFirst().orElse(null);
        if (worst == null) {
            return RATE_SECONDS_MAX;
        }
        if (worst.needsNoRecords()) {
            return 0;
        }
        long untilMs = Math.min(worst.after().atMs(), atMs + OUTCOME_SECONDS_MAX * 1_000L);
        long resultMs = atMs + SAMPLE_INTERVAL_MS;
        while (resultMs < untilMs
                && StepOutcome.ofFreePlay(worst.before(), session.past().apply(resultMs)).stream()
                        .noneMatch(worst::isLike)) {
            resultMs += SAMPLE_INTERVAL_MS;
        }
        return Math.clamp(
                RESULT_MARGIN * (resultMs - atMs) / 1_000, RATE_SECONDS_MAX, OUTCOME_SECONDS_MAX);
    }

    /// Adds a draft step, or several if the actions exceed the limit of one step.
    private void add(
            String narration,
            List<Action> actions,
            List<Wait> waits,
            List<String> sentences,
            List<StepOutcome> outcomes,
            Snapshot after) {
        for (int from = 0; from < actions.size(); from += LessonSchema.ITEMS_MAX) {
            steps.add(
                    new DraftStep(
                            narration,
                            List.copyOf(
                                    actions.subList(
                                            from,
                                            Math.min(
                                                    actions.size(),
                                                    from + LessonSchema.ITEMS_MAX))),
                            waits,
                            sentences,
                            outcomes,
                            after));
        }
    }

    private static boolean has(List<StepOutcome> outcomes, Finding.Kind kind) {
        return outcomes.stream().anyMatch(each -> each.trouble().kind() == kind);
    }

    private static boolean breaks(Action action) {
        return action instanceof Action.Break it
                && !it.template().fault().description(_ -> Message.EMPTY).isRepair();
    }

    private List<Action> sends(double seconds, boolean isPaced, Snapshot after) {
        List<Action> sends = new ArrayList<>();
        rates.forEach((name, rate) -> {
            int records = (int) Math.min(RECORDS_MAX, Math.ceil(rate * seconds));
            if (records > 0
                    && !paused.contains(name)
                    && Stream.ofNullable(after.client(name)).anyMatch(ClientView::isHere)) {
                sends.add(
                        new Action.Send(name, records, LessonProducer.AS_PLANNED)
                                .with(
                                        records,
                                        isPaced
                                                ? (int)
                                                        (1_000
                                                                * Math.min(
                                                                        1 / rate,
                                                                        OUTCOME_SECONDS_MAX))
                                                : 0));
            }
        });
        return sends;
    }

    /// The waits for deleted records in the topics that the actions configure. Retention and
    /// compaction act only after the cluster has settled.
    private static List<Wait> deletions(List<Action> own, long atMs, Snapshot after) {
        return new NewsFeed()
                .of(after).stream()
                        .filter(each -> each.kind().isRoutine() && each.atMs() >= atMs)
                        .map(each ->
                                switch (each.about()) {
                                    case Subject.OfPartition it -> it.topic();
                                    case Subject.OfReplica it -> it.topic();
                                    default -> "";
                                })
                        .filter(topic ->
                                own.stream()
                                        .anyMatch(each ->
                                                each instanceof Action.Configure set
                                                        && set.owner()
                                                                .equals(new Owner.Topic(topic))))
                        .distinct()
                        .map(topic ->
                                new Wait(
                                        say("Kafka to delete records"),
                                        new ParsedExpression(
                                                Conditions.atLeast(
                                                        Conditions.ofName(Function.REMOVED, topic),
                                                        1)),
                                        DELETION_MS_MAX,
                                        true,
                                        false))
                        .toList();
    }

    private List<String> sentences(long atMs, long untilMs) {
        List<String> said = new ArrayList<>();
        for (long ms = Math.min(untilMs, atMs + ANSWER_MS_MAX);
                ms > atMs;
                ms -= SAMPLE_INTERVAL_MS) {
            Snapshot then = session.past().apply(ms);
            Headline.of(then, new NewsFeed().of(then), Findings.of(then))
                    .flatMap(DraftRun::withoutTrouble)
                    .filter(each -> each.atMs() >= atMs)
                    .ifPresent(each -> said.add(say(each.text())));
        }
        return said;
    }
}
