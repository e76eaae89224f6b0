package dev.vitrine.ui.action;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.fault.Fault;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.panel.InspectorPanel;

import javafx.geometry.BoundingBox;
import javafx.geometry.Point2D;

import java.util.function.Function;

/// Applies faults to a broker: keys affect the selected one, buttons the one on whose card they
/// are.
public record BrokerActions(
        WindowModel model,
        FaultActions faults,
        InspectorPanel inspector,
        DrawingView stage,
        Notifications notifications) {
    /// How slow a key makes a disk: enough to see it, and not too much for the cluster.
    static final int SLOW_DISK_MS = 50;

    /// Half the size of a button on a card.
    private static final double REACH = 12;

    public void act(DrawingAction action) {
        int node = action.node();
        switch (action.verb()) {
            case KILL -> faults.apply(new Fault.Kill(node, false));
            case PAUSE -> faults.apply(new Fault.Pause(node));
            case RESUME -> faults.apply(new Fault.Resume(node));
            case RESTART -> faults.apply(new Fault.Restart(node));
            case MORE -> more(action);
            case TURN, ANSWER -> throw new IllegalStateException("only a lesson has this button");
        }
    }

    private void more(DrawingAction action) {
        model.selectionProperty().set(new Subject.OfNode(action.node()));
        Point2D at = stage.centreOf(action.id());
        if (at != null) {
            inspector.offerActions(
                    stage,
                    new BoundingBox(at.getX() - REACH, at.getY() - REACH, 2 * REACH, 2 * REACH));
        }
    }

    public void kill() {
        toSelected(node -> new Fault.Kill(node.id(), false));
    }

    public void losePower() {
        toSelected(node -> new Fault.Kill(node.id(), true));
    }

    public void stop() {
        toSelected(node -> new Fault.Stop(node.id()));
    }

    public void restart() {
        toSelected(node -> new Fault.Restart(node.id()));
    }

    public void togglePause() {
        toSelected(node ->
                node.state() == NodeState.PAUSED
                        ? new Fault.Resume(node.id())
                        : new Fault.Pause(node.id()));
    }

    /// Slows down the disk, or repairs it when it has a fault.
    public void toggleDisk() {
        toSelected(node ->
                node.faults().diskNeedsMending()
                        ? new Fault.MendDisk(node.id())
                        : new Fault.SlowDisk(node.id(), SLOW_DISK_MS));
    }

    private void toSelected(Function<NodeView, Fault> fault) {
        NodeView node = model.snapshot().node(model.selectedNode());
        if (node == null) {
            notifications.info(say("Select a broker first: click it, or press its number."));
        } else {
            faults.apply(fault.apply(node));
        }
    }
}
