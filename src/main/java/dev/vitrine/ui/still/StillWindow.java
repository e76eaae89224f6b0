package dev.vitrine.ui.still;

import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.sides.SideHistory;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.VitrineWindow;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.common.WindowPreferences.Look;
import dev.vitrine.ui.common.WindowPreferences.Motion;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.Picture;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.run.StillRecords;
import dev.vitrine.ui.slide.PlayedLesson;
import dev.vitrine.ui.slide.StillSnapshots;
import dev.vitrine.ui.theme.Theme;

import javafx.geometry.Bounds;
import javafx.scene.Parent;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// The window with its lesson view, never shown on a screen, for still pictures. It leaves out what
/// differs between two runs: moving dots, ports, the order of records from several partitions, the
/// sentence on what just happened, and the views beside the stage, which show times. On the JavaFX
/// thread.
final class StillWindow implements AutoCloseable {
    private final VitrineWindow window;
    private final RecordContents contents;
    private final ReceivedRecords history;
    private boolean varies;

    /// @param library in the language of the lesson
    StillWindow(PlayedLesson played, LessonLibrary library, LessonScreenshots.Format format) {
        WindowPreferences preferences = WindowPreferences.none();
        preferences.size(format.width(), format.height());
        preferences.look(format.theme() == Theme.DARK ? Look.DARK : Look.LIGHT);
        preferences.motion(Motion.REDUCED);
        Texts.use(library.phrases());
        window = new VitrineWindow(StartOptions.ofFreePlay(0), preferences, library);

        model().glossaryProperty().set(library.glossary());
        contents = StillRecords.of(played::data);
        history = played.received();
        SideHistory sides = played.sides();
        if (sides != null) {
            window.layout()
                    .showSides(sides, StillRecords.of(played::rightData), played.receivedOnRight());
        }
        window.layout().open();
        if (format.isLecture()) {
            window.showAsOnProjector();
        }
    }

    LessonModel model() {
        return window.lesson();
    }

    LessonLayout layout() {
        return window.layout();
    }

    /// Shows what a step points at.
    void follow(ViewDirective.Resolved directive) {
        window.layout().follow(directive);
        window.layout().view().showPicture(null, false);
    }

    /// The state of a second cluster, for the next [#show].
    void showRight(Snapshot snapshot) {
        window.layout().showRight(snapshot);
    }

    /// @param varies whether the stage differs from run to run
    void show(Snapshot snapshot, boolean varies) {
        this.varies = varies;
        hidePorts();
        window.layout()
                .setRecords(
                        contents,
                        (consumer, count, recordsMax) ->
                                varies || readsOnePartition(consumer, snapshot)
                                        ? history.newest(consumer, count, recordsMax)
                                        : List.of());
        Drawing before = Drawing.EMPTY;
        for (int i = 0; i < StillRecords.DRAWINGS_MAX; i++) {
            window.layout().show(snapshot, StillSnapshots.laterMs(snapshot));
            ScaledRoot.settle(window.scene());
            Drawing now = stage().drawing();
            if (now.equals(before) && !stage().isMoving()) {
                return;
            }
            before = now;
        }
    }

    /// The lesson's stage.
    DrawingView stage() {
        return window.layout().stage();
    }

    Screenshot picture(String name) {
        stage().repaint();
        // A scroll pane keeps a picture of its content, and only a window on a screen renews it.
        window.scene().getRoot().lookupAll(".viewport").forEach(each -> each.setCache(false));
        return new Screenshot(
                name, Picture.pixels(window.scene().snapshot(null)), varies ? stageArea() : null);
    }

    /// Records of several partitions arrive in any order.
    private static boolean readsOnePartition(String consumer, Snapshot snapshot) {
        ClientView client = snapshot.client(consumer);
        return client != null
                && snapshot.partitions().stream()
                                .filter(partition ->
                                        client.topics().contains(partition.id().topic()))
                                .count()
                        == 1;
    }

    private Box stageArea() {
        // The parent scales the stage, and has whole pixels.
        Parent stage = window.layout().stage().getParent();
        Bounds area = stage.localToScene(stage.getLayoutBounds());
        return new Box(area.getMinX(), area.getMinY(), area.getWidth(), area.getHeight());
    }

    void hidePorts() {
        Set<Term> known = model().termsProperty().get();
        if (known != null && known.contains(Term.PORT)) {
            Set<Term> others = new LinkedHashSet<>(known);
            others.remove(Term.PORT);
            model().termsProperty().set(others);
        }
    }

    @Override
    public void close() {
        window.close();
    }
}
