package dev.vitrine.ui;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.fault.Fault;
import dev.vitrine.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.action.BrokerActions;
import dev.vitrine.ui.action.FaultActions;
import dev.vitrine.ui.action.TimeActions;
import dev.vitrine.ui.draw.RecordHighlight;
import dev.vitrine.ui.model.LessonModel.Prompt;
import dev.vitrine.ui.model.LessonModel.Question;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.panel.ZoomControl;
import dev.vitrine.ui.run.CurrentSession;

import javafx.geometry.Side;

/// Runs what the window's keys request. All methods are for the JavaFX thread.
final class KeyActions implements Keys.Actions {
    private final VitrineWindow window;
    private final WindowModel model;
    private final BrokerActions brokers;
    private final FaultActions faults;
    private final CurrentSession current;
    private final TimeActions time;
    private final ZoomControl zoom;
    private final FocusOrder parts;
    private final Overlays overlays;

    KeyActions(
            VitrineWindow window,
            BrokerActions brokers,
            FaultActions faults,
            CurrentSession current,
            TimeActions time,
            ZoomControl zoom,
            FocusOrder parts,
            Overlays overlays) {
        this.window = window;
        this.model = window.model();
        this.brokers = brokers;
        this.faults = faults;
        this.current = current;
        this.time = time;
        this.zoom = zoom;
        this.parts = parts;
        this.overlays = overlays;
    }

    @Override
    public void kill() {
        brokers.kill();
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
            window.notifications().info(say("No frame is held."));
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
    public void copyAddress() {
        window.copyAddress();
    }

    @Override
    public void toggleTheme() {
        window.appearance().toggleTheme();
    }

    @Override
    public void toggleProjector() {
        window.toggleProjector();
    }

    @Override
    public void enlarge(int step) {
        window.appearance().changePercent(step);
    }

    @Override
    public void zoom(int step) {
        zoom.zoom(step);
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
        window.travel().goBy(ms);
    }

    @Override
    public void goLive() {
        window.travel().goLive();
    }

    @Override
    public void goToTrouble(int step) {
        window.incidents().goToNext(step);
    }

    @Override
    public void fork() {
        window.fork();
    }

    @Override
    public void undo() {
        current.undo();
    }

    @Override
    public void savePicture() {
        window.exportPicture();
    }

    @Override
    public void togglePanel(Side panel) {
        window.panels().toggle(panel);
    }

    @Override
    public void why() {
        window.askWhy();
    }

    @Override
    public void toggleMetrics() {
        window.toggleMetrics();
    }

    @Override
    public void openTab(int step) {
        window.panels().openTab(step);
    }

    @Override
    public void goToPart(int step) {
        parts.go(step);
    }

    @Override
    public void toggleSheet() {
        overlays.toggleKeys();
    }

    @Override
    public boolean closeSheet() {
        return overlays.hide() || window.glossary().hide();
    }

    @Override
    public void lecture() {
        window.lecture().start();
    }

    @Override
    public boolean isLecture() {
        return window.lecture().isOn();
    }

    @Override
    public boolean isLessonShown() {
        return window.layout().isShown();
    }

    @Override
    public boolean goOnInLesson() {
        if (window.layout().isShown()) {
            window.layout().view().press();
            return true;
        }
        boolean waits = window.lesson().promptProperty().get() != Prompt.NONE;
        if (waits) {
            window.lessons().continueLesson();
        }
        return waits;
    }

    @Override
    public boolean answer(int place) {
        Question asked = window.lesson().questionProperty().get();
        if (asked == null || !asked.waits()) {
            return false;
        }
        if (window.layout().isShown()) {
            window.layout().view().select(place);
        } else if (asked.choices().isEmpty()) {
            window.panels().typeAnswer(place);
        } else if (place >= 1 && place <= asked.choices().size()) {
            window.lessons().answer(asked.choices().get(place - 1).value());
        }
        return true;
    }

    @Override
    public void goBackInLesson() {
        window.lessons().goBack();
    }

    @Override
    public boolean isFormOpen() {
        return overlays.isFormOpen();
    }
}
