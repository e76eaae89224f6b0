package dev.vitrine.ui.action;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultDescription;
import dev.vitrine.model.fault.Links;
import dev.vitrine.support.text.Message;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.run.Undo;

import java.util.List;
import java.util.function.Consumer;

/// Applies faults to the current cluster. Lasting faults can be undone.
public record FaultActions(CurrentSession current) {

    public void apply(Fault fault) {
        apply(say(describe(fault).sentence()), List.of(fault));
    }

    /// @param faults of one kind; they are undone together
    void apply(String name, List<Fault> faults) {
        Fault fault = faults.getFirst();
        FaultDescription description = describe(fault);
        Before before = new Before();
        Undo.Step step;
        if (fault instanceof Fault.Restart(int node)) {
            step =
                    new Undo.Step(
                            say("broker %s is down again", node),
                            now -> now.apply(new Fault.Kill(node, false)));
        } else if (description.undone().isEmpty()) {
            step =
                    Undo.Step.never(
                            fault instanceof Fault.OfFrame
                                    ? say(
                                            "A message that is delivered or dropped does not come"
                                                    + " back.")
                                    : say("What was on the disk does not come back."));
        } else {
            step = new Undo.Step(say(description.undone()), undoAction(fault, before));
        }
        current.changeFaults(
                name,
                now -> {
                    before.read(now.cluster());
                    now.applyTogether(faults);
                },
                step);
    }

    private static FaultDescription describe(Fault fault) {
        return fault.description(node -> Message.plain(say("broker %s", node)));
    }

    /// The cluster's faults and nodes when a command begins. They are not read at the click,
    /// because earlier commands may still be running then.
    private static final class Before {
        volatile List<Fault> faults = List.of();
        volatile List<NodeStatus> nodes = List.of();

        void read(Cluster cluster) {
            faults = cluster.faults();
            nodes = cluster.nodes();
        }
    }

    /// The undo action for a fault.
    private static Consumer<Session> undoAction(Fault fault, Before before) {
        if (fault.end() instanceof Fault.Restart restart) {
            return now -> now.apply(restart);
        }
        return now -> {
            restore(now, stillWanted(now, before.faults, fault));
            if (fault instanceof Fault.OfMachine ofMachine
                    && ofMachine.mayEndProcess()
                    && !isDown(before.nodes, ofMachine.node())
                    && isDown(now.cluster().nodes(), ofMachine.node())) {
                now.apply(new Fault.Restart(ofMachine.node()));
            }
        };
    }

    /// The faults from before an action, without the injected errors that have run out since then.
    private static List<Fault> stillWanted(Session session, List<Fault> before, Fault action) {
        List<Fault> now = session.cluster().faults();
        return before.stream()
                .filter(each ->
                        !(each instanceof Fault.Fail fail)
                                || now.contains(fail)
                                || ends(action, fail))
                .toList();
    }

    private static boolean ends(Fault action, Fault.Fail fail) {
        return action instanceof Fault.OfLinks ofLinks
                && !Links.CLEAR.with(fail).with(ofLinks).faults().contains(fail);
    }

    private static boolean isDown(List<NodeStatus> nodes, int node) {
        return nodes.stream()
                .anyMatch(each -> each.node() == node && each.state() == NodeStatus.State.DOWN);
    }

    /// Ends one lasting fault, and keeps all others.
    public void end(Fault fault) {
        Fault end = fault.end();
        if (end == null) {
            return;
        }
        Before before = new Before();
        current.changeFaults(
                say(describe(end).sentence()),
                now -> {
                    before.read(now.cluster());
                    List<Fault> others =
                            before.faults.stream().filter(each -> !each.equals(fault)).toList();
                    restore(now, stillWanted(now, others, end));
                },
                new Undo.Step(
                        say(describe(end).undone()),
                        now -> restore(now, stillWanted(now, before.faults, end))));
    }

    /// Makes `wanted` the active faults: ends all other faults, and applies the missing faults.
    private static void restore(Session session, List<Fault> wanted) {
        for (Fault fault : session.cluster().faults()) {
            Fault end = wanted.contains(fault) ? null : fault.end();
            // One repair, such as healing a link, may end several faults.
            if (end != null && session.cluster().faults().contains(fault)) {
                session.apply(end);
            }
        }
        List<Fault> left = session.cluster().faults();
        session.applyTogether(wanted.stream().filter(each -> !left.contains(each)).toList());
    }
}
