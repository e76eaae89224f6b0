package dev.vitrine.ui;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.ui.action.StageMenu;
import dev.vitrine.ui.action.TimeActions;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunIncidents;
import dev.vitrine.ui.run.TimeTravel;

/// Implements the keyboard commands that act on the shown run. All methods are for the JavaFX
/// thread.
record KeyActions(
        WindowModel model,
        CurrentSession current,
        StageMenu menu,
        NewsActions news,
        TimeActions time,
        TimeTravel travel,
        RunIncidents incidents,
        Notifications notifications)
        implements Keys.RunActions {
    @Override
    public void kill() {
        menu.runOnSelected(Offer.KILL);
    }

    @Override
    public void losePower() {
        menu.runOnSelected("lose-power");
    }

    @Override
    public void stop() {
        menu.runOnSelected("stop");
    }

    @Override
    public void restart() {
        menu.runOnSelected(Offer.RESTART);
    }

    @Override
    public void togglePauseOfBroker() {
        menu.runOnSelected(Offer.PAUSE, Offer.RESUME);
    }

    @Override
    public void togglePlug() {
        boolean isCut = model.snapshot().hasOwnCut(model.selectedNode());
        menu.runOnSelected(isCut ? "reconnect" : "cut-from-brokers");
    }

    @Override
    public void toggleDisk() {
        NodeView node = model.snapshot().node(model.selectedNode());
        menu.runOnSelected(
                node == null || node.faults().diskNeedsMending() ? "repair" : "slow-writes");
    }

    @Override
    public void deliver() {
        Held frame = model.frameToDeliver();
        if (frame == null) {
            notifications.info(say("No frame is held."));
        } else {
            menu.run(new Subject.OfFrame(frame.frame()), "deliver");
        }
    }

    @Override
    public void selectBroker(int node) {
        NodeView view = model.snapshot().node(node);
        if (view != null) {
            model.selectionProperty().set(new Subject.OfNode(node));
        }
    }

    @Override
    public void selectNextBroker(int step) {
        model.selectBroker(step);
    }

    @Override
    public void selectNothing() {
        model.selectionProperty().set(null);
        model.marksProperty().set(RecordHighlight.NONE);
    }

    @Override
    public void togglePause() {
        time.togglePause();
    }

    @Override
    public void stepTime() {
        time.step();
    }

    @Override
    public void travel(long ms) {
        travel.playback().goBy(ms);
    }

    @Override
    public void goLive() {
        travel.goLive();
    }

    @Override
    public void goToTrouble(int step) {
        incidents.goToNext(step);
    }

    @Override
    public void fork() {
        time.fork();
    }

    @Override
    public void undo() {
        current.undo();
    }

    @Override
    public boolean goToPhase(int step) {
        return step > 0 ? travel.playback().next() : travel.playback().previous();
    }

    @Override
    public void showAgain() {
        news.showAgain();
    }

    @Override
    public void remove() {
        if (model.selectionProperty().get() instanceof Subject.OfNode) {
            menu.runOnSelected("remove");
        } else {
            menu.runOnSelected("delete", "delete-topic", "stop");
        }
    }

    @Override
    public void showOffers() {
        menu.open();
    }
}
