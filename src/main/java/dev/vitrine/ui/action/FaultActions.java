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

/// Applies faults to the current cluster. Those that last can be undone.
public record FaultActions(CurrentSession current) {

    public void apply(Fault fault) {
        apply(say(describe(fault).sentence()), List.of(fault));
    }

    /// @param faults of one kind; they are undone together
    void apply(String name, List<Fault> faults) {
        Fault fault = faults.getFirst();
        FaultDescription description = describe(fault);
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
            step = new Undo.Step(say(description.undone()), back(fault));
        }
        current.command(name, now -> now.applyTogether(faults), step);
    }

    private static FaultDescription describe(Fault fault) {
        return fault.description(node -> Message.plain(say("broker %s", node)));
    }

    /// What undoes a fault that is not in effect yet.
    private Consumer<Session> back(Fault fault) {
        if (fault.end() instanceof Fault.Restart restart) {
            return now -> now.apply(restart);
        }
        List<Fault> before = current.faults();
        if (fault instanceof Fault.OfMachine ofMachine && ofMachine.mayEndProcess()) {
            int node = ofMachine.node();
            boolean ran =
                    current.controls().filter(now -> !isDown(now.cluster(), node)).isPresent();
            return now -> {
                restore(now, stillWanted(now, before, fault));
                if (ran && isDown(now.cluster(), node)) {
                    now.apply(new Fault.Restart(node));
                }
            };
        }
        return now -> restore(now, stillWanted(now, before, fault));
    }

    /// The faults from before an action, without the chosen errors that have run out since then.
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

    private static boolean isDown(Cluster cluster, int node) {
        return cluster.nodes().stream()
                .anyMatch(each -> each.node() == node && each.state() == NodeStatus.State.DOWN);
    }

    /// Ends one fault that lasts, and no other.
    public void end(Fault fault) {
        Fault end = fault.end();
        if (end == null) {
            return;
        }
        List<Fault> before = current.faults();
        List<Fault> others = before.stream().filter(each -> !each.equals(fault)).toList();
        current.command(
                say(describe(end).sentence()),
                now -> restore(now, stillWanted(now, others, end)),
                new Undo.Step(
                        say(describe(end).undone()),
                        now -> restore(now, stillWanted(now, before, end))));
    }

    /// Ends the faults in effect that are not wanted, and applies those wanted that are missing.
    private static void restore(Session session, List<Fault> wanted) {
        for (Fault fault : session.cluster().faults()) {
            Fault end = wanted.contains(fault) ? null : fault.end();
            // A repair may end several faults: healing a link does.
            if (end != null && session.cluster().faults().contains(fault)) {
                session.apply(end);
            }
        }
        List<Fault> left = session.cluster().faults();
        session.applyTogether(wanted.stream().filter(each -> !left.contains(each)).toList());
    }
}
