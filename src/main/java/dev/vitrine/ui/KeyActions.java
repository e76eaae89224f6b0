package dev.vitrine.ui;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.fault.Fault;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.action.BrokerActions;
import dev.vitrine.ui.action.FaultActions;
import dev.vitrine.ui.action.RemoveActions;
import dev.vitrine.ui.action.TimeActions;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunIncidents;
import dev.vitrine.ui.run.TimeTravel;

/// Runs what keys request of the shown run. All methods are for the JavaFX thread.
record KeyActions(
        WindowModel model,
        CurrentSession current,
        BrokerActions brokers,
        FaultActions faults,
        RemoveActions removing,
        NewsActions news,
        TimeActions time,
        TimeTravel travel,
        RunIncidents incidents,
        Notifications notifications)
        implements Keys.RunActions {
    @Override
    public void kill() {
        model.selectedClient().ifPresentOrElse(removing::crash, brokers::kill);
    }

    @Override
    public void losePower() {
        brokers.losePower();
    }

    @Override
    public void stop() {
        brokers.stop();
    }

    @Override
    public void restart() {
        brokers.restart();
    }

    @Override
    public void togglePauseOfBroker() {
        brokers.togglePause();
    }

    @Override
    public void toggleDisk() {
        brokers.toggleDisk();
    }

    @Override
    public void deliver() {
        Held frame = model.frameToDeliver();
        if (frame == null) {
            notifications.info(say("No frame is held."));
        } else {
            faults.apply(new Fault.DeliverFrame(frame.frame()));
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
        travel.goBy(ms);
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
    public void showAgain() {
        news.showAgain();
    }

    @Override
    public void remove() {
        switch (model.selectionProperty().get()) {
            case Subject.OfNode(int node) -> removing.removeBroker(node);
            case Subject.OfGroup(String group) -> removing.deleteGroup(group);
            case null, default ->
                    model.selectedClient()
                            .ifPresentOrElse(
                                    removing::stop,
                                    () ->
                                            notifications.info(
                                                    say(
                                                            "Select a broker, a client or a group"
                                                                    + " first.")));
        }
    }
}
