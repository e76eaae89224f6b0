package dev.vitrine.run.player;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Wait;
import dev.vitrine.model.fault.FaultSyntaxException;
import dev.vitrine.model.projection.snapshot.GroupState;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.run.action.ActionLog;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Restores the nodes, clients and links that a lesson needs and the user has changed, if the user
/// agrees. So a lesson continues whatever a user does to its cluster. If a step still fails after
/// several repairs, the lesson continues without the rest of the step.
final class Repairs {
    /// A part of a lesson that can fail.
    @FunctionalInterface
    interface Part {
        void run() throws InterruptedException;
    }

    /// The decision after a part of a lesson has failed.
    enum Next {
        TRY_AGAIN,
        /// The lesson continues without this part.
        GO_ON,
        /// The lesson ends, because there is no user who could decide.
        END
    }

    /// The maximum number of retries of a step. A user may have made its condition impossible.
    private static final int OFFERS_MAX = 2;

    private final Cluster cluster;
    private final ClusterObserver observer;
    private final ActionRunner runner;
    private final ScriptedState script;
    private final ActionLog actionLog;

    /// The state after the last step.
    private Snapshot settled = Snapshot.EMPTY;

    /// How often this step has failed and tried again.
    private int offers;

    private boolean hasGivenUp;

    private String whyGivenUp =
            english("The cluster was changed, so this step went differently. The lesson goes on.");

    Repairs(
            Cluster cluster,
            ClusterObserver observer,
            ActionRunner runner,
            ScriptedState script,
            ActionLog actionLog) {
        this.cluster = cluster;
        this.observer = observer;
        this.runner = runner;
        this.script = script;
        this.actionLog = actionLog;
    }

    /// Ends a step: keeps the present state, on which the next step relies, and resets the retries.
    void settle() {
        settled = observer.now();
        offers = 0;
        hasGivenUp = false;
    }

    /// Whether this step continues without a part that has not worked.
    boolean hasGivenUp() {
        return hasGivenUp;
    }

    /// Gives up on this step: it does not show what it was written for, so it gets no verdict.
    ///
    /// @param why the text that the student reads in place of the step's explanation
    void giveUp(String why) {
        hasGivenUp = true;
        whyGivenUp = why;
    }

    String whyGivenUp() {
        return whyGivenUp;
    }

    /// Offers to restore the subjects that should run according to the script but do not. It also
    /// offers to stop the subjects that run again although the script has stopped them.
    ///
    /// @param touched the subjects that the next step changes anyway, which are left out
    void beforeStep(Set<Subject> touched, Audience audience) throws InterruptedException {
        for (int i = 0; i <= OFFERS_MAX; i++) {
            List<Difference> missing =
                    Stream.concat(
                                    script.missing(observer.now()).stream(),
                                    script.restarted().stream())
                            .filter(each -> !touched.contains(each.subject()))
                            .toList();
            if (missing.isEmpty() || !offer(missing, "", audience)) {
                return;
            }
        }
    }

    /// Runs a part of the lesson. When the part fails, offers to repair the differences from the
    /// script, and tries again. Leaves the part out if that does not help.
    ///
    /// @param failure a sentence that describes the failure
    void untilDone(Part part, String failure, Audience audience) throws InterruptedException {
        while (true) {
            try {
                part.run();
                return;
            } catch (LessonFailedException
                    | ClusterException
                    | WorkloadException
                    | FaultSyntaxException e) {
                // An interrupt also causes such exceptions.
                Next next =
                        Thread.currentThread().isInterrupted()
                                ? Next.END
                                : afterFailure(failure, audience);
                if (next == Next.END) {
                    throw e;
                }
                if (next == Next.GO_ON) {
                    return;
                }
            }
        }
    }

    /// Offers to repair all differences from the script, or to try again.
    ///
    /// @param failure a sentence that describes the failure
    Next afterFailure(String failure, Audience audience) throws InterruptedException {
        if (offers == OFFERS_MAX) {
            giveUp(
                    english(
                            "The cluster was changed, so this step went differently. The lesson"
                                    + " goes on."));
            return Next.GO_ON;
        }
        offers++;
        List<Difference> all = new ArrayList<>(script.missing(observer.now()));
        all.addAll(script.restarted());
        all.addAll(script.added());
        return offer(all, failure, audience) ? Next.TRY_AGAIN : Next.END;
    }

    private boolean offer(List<Difference> differences, String failure, Audience audience)
            throws InterruptedException {
        String sentence = differences.isEmpty() ? failure : Difference.sentence(differences);
        List<Action> repairs =
                differences.stream().flatMap(each -> each.repairs().stream()).toList();
        if (!audience.awaitRepair(sentence, repairs)) {
            return false;
        }
        actionLog.add(new ActionLog.Repaired(cluster.clock().nowMs()));
        runner.prepare(repairs);
        try {
            for (Action repair : repairs) {
                runner.announce(repair, audience);
            }
        } catch (LessonFailedException | ClusterException | WorkloadException e) {
            if (Thread.currentThread().isInterrupted()) {
                throw e;
            }
            // The remaining differences are offered again.
        }
        if (!repairs.isEmpty()) {
            audience.onWait(say("all replicas to be in sync again"));
            observer.await(this::isSettled, Wait.WITHIN_MS);
        }
        return true;
    }

    /// Whether the cluster has recovered its state after the last step: the active controller, the
    /// in-sync replicas on running brokers, and the members of stable groups.
    private boolean isSettled(Snapshot now) {
        if (settled.controller().isKnown() && !now.controller().isKnown()) {
            return false;
        }
        List<Integer> down =
                cluster.nodes().stream()
                        .filter(node -> node.state() != NodeStatus.State.RUNNING)
                        .map(NodeStatus::node)
                        .toList();
        for (TopicView topic : settled.topics()) {
            for (PartitionView was : topic.partitions()) {
                PartitionView is = now.partition(was.id().topic(), was.id().partition());
                if (is != null
                        && !was.isr().stream()
                                .allMatch(node -> down.contains(node) || is.isr().contains(node))) {
                    return false;
                }
            }
        }
        for (GroupView was : settled.groups()) {
            GroupView is = now.group(was.name());
            if (was.state() == GroupState.STABLE
                    && is != null
                    && (is.state() != GroupState.STABLE
                            || is.members().size() < was.members().size())) {
                return false;
            }
        }
        return true;
    }
}
