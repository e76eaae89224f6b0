package dev.vitrine.run.player.replay;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.edit.ProposedFacts;
import dev.vitrine.lesson.edit.StepOutcome;
import dev.vitrine.lesson.edit.StepRecovery;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.News;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.outcome.ActionOutcome;
import dev.vitrine.model.projection.snapshot.LastAction;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.wait.Majority;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// One trial run of a lesson that is about to be saved, without a window and with idle time
/// skipped.
final class DraftRun implements Audience {
    /// The state at the start, and after each step that has ended.
    private final List<Snapshot> states = new ArrayList<>();

    private final Player player;
    private final IntConsumer onStep;
    private String broken = "";

    /// The number of steps before the first one with a race.
    private int orderly = Integer.MAX_VALUE;

    private DraftRun(Player player, IntConsumer onStep) {
        this.player = player;
        this.onStep = onStep;
    }

    /// @param onStep gets the number of each step that begins, from 1
    static DraftRun of(Lesson lesson, IntConsumer onStep) throws InterruptedException {
        try (Player player =
                Player.open(lesson, lesson.timings(), new EventHub(), config -> config)) {
            DraftRun run = new DraftRun(player, onStep);
            player.setHurrying(true);
            player.findLossesInEachStep();
            run.broken = player.play(run).broken().replaceFirst("\\.$", "");
            return run;
        }
    }

    @Override
    public void onReady() {
        try {
            // The first rebalance is not the result of the first step.
            player.execute(new Action.Settle(false), true);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        states.add(player.now());
    }

    @Override
    public void onStep(String number, Step step) {
        onStep.accept(endedSteps() + 1);
    }

    @Override
    public void onStepDone(String number, Step step, Snapshot snapshot) {
        if (hasRace(snapshot)) {
            orderly = Math.min(orderly, endedSteps());
        }
        states.add(snapshot);
    }

    /// Whether timeouts may decide the leaders. That happens when a lost majority comes back, or
    /// when only some links or disks fail.
    private boolean hasRace(Snapshot now) {
        return !now.controller().isKnown()
                || Majority.of(now).isLost()
                || player.run().cluster().faults().stream()
                        .anyMatch(fault ->
                                switch (fault) {
                                    case Fault.Cut cut ->
                                            cut.oneWay()
                                                    || now.nodes().stream()
                                                            .noneMatch(node ->
                                                                    now.isCutOff(node.id()));
                                    case Fault.Delay _, Fault.Drop _, Fault.FullDisk _ -> true;
                                    default -> false;
                                });
    }

    /// Why the lesson stopped; empty if it did not.
    String broken() {
        return broken;
    }

    /// The number of steps that have ended; -1 if the cluster did not get ready.
    int endedSteps() {
        return states.size() - 1;
    }

    /// @param step the index of the step, from 0, as in all methods below
    Snapshot after(int step) {
        return states.get(step + 1);
    }

    boolean isOrderly(int step) {
        return step < orderly;
    }

    List<ProposedFacts.Fact> facts(int step) {
        return ProposedFacts.of(states.get(step), after(step));
    }

    List<StepOutcome> outcomes(int step, DraftStep draft) {
        List<StepOutcome> paced =
                draft.outcomes().stream()
                        .flatMap(each -> each.pacedIn(states.get(step), after(step)).stream())
                        .toList();
        return Stream.concat(
                        StepOutcome.of(states.get(step), after(step)).stream()
                                .filter(each -> paced.stream().noneMatch(each::isLike)),
                        paced.stream())
                .toList();
    }

    /// The facts on groups that have not rebalanced, although a static member has gone or come
    /// back.
    Stream<ProposedFacts.Fact> withoutRebalance(int step) {
        return ProposedFacts.withoutRebalance(states.get(step), after(step));
    }

    Snapshot before(int step) {
        return states.get(step);
    }

    Optional<StepRecovery> recovery(int step) {
        return StepRecovery.of(states.get(step), after(step));
    }

    /// The sentence on how a recorded action has changed its subject in this run.
    Optional<String> purpose(int step, LastAction action) {
        return ActionOutcome.ofAction(action, states.get(step), after(step))
                .filter(each -> each.kind() != ActionOutcome.Kind.STORED)
                .map(each -> say(each.text()));
    }

    /// The first partition that has another leader because its preferred one is down.
    Optional<TopicPartition> takenOver(int step) {
        Snapshot now = after(step);
        return now.partitionsOfUsers().stream()
                .filter(each ->
                        now.isUp(each.leader())
                                && !now.isUp(each.preferredLeader())
                                && Stream.ofNullable(states.get(step).partition(each.id()))
                                        .anyMatch(was -> was.leader() == each.preferredLeader()))
                .map(Snapshot.PartitionView::id)
                .findFirst();
    }

    /// All sentences that the window could show at the end of a step, except those on troubles. The
    /// sentence that it would choose comes first.
    List<String> sentences(int step) {
        Snapshot now = after(step);
        long fromMs = states.get(step).atMs();
        List<News> news = new NewsFeed().of(now);
        Findings findings = Findings.of(now);
        return Stream.of(
                        Headline.of(now, news, findings).stream(),
                        findings.all().stream().filter(Finding::isProblem).map(Headline::of),
                        news.reversed().stream()
                                .filter(each -> each.holdsIn(now))
                                .map(Headline::of))
                .flatMap(each -> each)
                .flatMap(each -> withoutTrouble(each).stream())
                .filter(each -> each.atMs() >= fromMs)
                .filter(each ->
                        each.news() == null
                                || each.news().kind() != News.Kind.REBALANCE
                                || !owners(now).equals(owners(states.get(step))))
                .map(each -> say(each.text()))
                .toList();
    }

    /// Reduces a headline about a trouble or an outcome to its news; empty if it has none. Returns
    /// other headlines unchanged.
    static Optional<Headline> withoutTrouble(Headline headline) {
        return headline.outcome() == null
                        && (headline.finding() == null || headline.finding().trouble() == null)
                ? Optional.of(headline)
                : Optional.ofNullable(headline.news()).map(Headline::of);
    }

    /// The client id and assignment of each group member. Consumers that restart for an action
    /// cause a rebalance, which is no result of the action if these stay equal.
    private static Set<String> owners(Snapshot state) {
        return state.groups().stream()
                .flatMap(each -> each.members().stream())
                .map(each -> each.clientId() + each.assignment())
                .collect(Collectors.toSet());
    }
}
