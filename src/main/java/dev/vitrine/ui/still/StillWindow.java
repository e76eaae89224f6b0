package dev.vitrine.ui.still;

import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StillSnapshots;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.Picture;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.details.logs.StillRecords;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.sides.SideHistory;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.VitrineWindow;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.common.WindowPreferences.Look;
import dev.vitrine.ui.common.WindowPreferences.Motion;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.frame.StillPanels;
import dev.vitrine.ui.lesson.LessonStyles;

import javafx.geometry.BoundingBox;
import javafx.geometry.Bounds;
import javafx.scene.Node;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// An off-screen lesson window for still pictures. It leaves out the parts that differ between two
/// runs: moving dots, ports, the order of records from several partitions, the phases of episodes,
/// and the views beside the stage, which show times. Use it on the JavaFX thread.
final class StillWindow implements AutoCloseable {
    /// In pixels: how far anti-aliasing reaches beyond a shape's bounds.
    private static final double SMOOTHED_EDGE = 1;

    private final VitrineWindow window;
    private final RecordContents contents;
    private final ReceivedRecords history;
    private final String options;

    /// Null if all pictures have the lesson view.
    private final @Nullable StillPanels panels;

    private boolean varies;
    private boolean hasVaryingSign;

    /// @param library in the language of the lesson
    StillWindow(PlayedLesson played, LessonLibrary library, LessonScreenshots.Format format) {
        WindowPreferences preferences = WindowPreferences.none();
        preferences.size(format.width(), format.height());
        preferences.look(format.theme() == Theme.DARK ? Look.DARK : Look.LIGHT);
        preferences.motion(Motion.REDUCED);
        preferences.open("left", true);
        Texts.use(library.phrases());
        window = new VitrineWindow(StartOptions.ofFreePlay(0), preferences, library);
        window.showButtonsAsInARun();
        panels = format.layout() == LessonScreenshots.Layout.EXPLORE ? window.stillPanels() : null;
        options = PictureText.optionsOf(library.language(), format.layout());
        model().glossaryProperty().set(library.glossary());
        contents = StillRecords.of(played::data);
        history = played.received();
        SideHistory sides = played.sides();
        if (sides != null) {
            RecordContents onRight = StillRecords.of(played::rightData);
            window.layout().showSides(sides, onRight, played.receivedOnRight());
            if (panels != null) {
                panels.showSides(sides, onRight, played.receivedOnRight());
            }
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

    /// Applies the view directive of a step, such as its selection.
    void follow(ViewDirective.Resolved directive) {
        window.layout().follow(directive);
        window.layout().showStageAlone();
        if (panels != null) {
            panels.follow(directive);
        }
    }

    /// Sets the snapshot of the second cluster, for the next [#show].
    void showRight(Snapshot snapshot) {
        window.layout().showRight(snapshot);
        if (panels != null) {
            panels.showRight(RepeatableSnapshot.of(snapshot));
        }
    }

    /// @param varies whether the stage differs from run to run
    void show(Snapshot snapshot, boolean varies) {
        this.varies = varies;
        hidePorts();
        ReceivedRecords received = RepeatableSnapshot.received(history, snapshot, varies);
        long nowMs = StillSnapshots.laterMs(snapshot);
        // Only the lesson view hides the cluster of a diagnosis, and has the verdict of a
        // challenge.
        if (panels == null || layout().hidesCluster() || model().challenge().hasVerdict()) {
            layout().shownProperty().set(true);
            layout().setRecords(contents, received);
            settle(() -> layout().show(snapshot, nowMs));
        } else {
            layout().explore();
            panels.setRecords(contents, received);
            Snapshot repeatable = RepeatableSnapshot.of(snapshot);
            settle(() -> panels.show(repeatable, nowMs, varies));
        }
    }

    /// Redraws until the drawing stops changing, so that the stage has all the records that it asks
    /// for.
    private void settle(Runnable draw) {
        Drawing before = Drawing.EMPTY;
        for (int i = 0; i < StillRecords.DRAWINGS_MAX; i++) {
            draw.run();
            ScaledRoot.settle(window.scene());
            Drawing now = stage().drawing();
            if (now.equals(before) && !stage().isMoving()) {
                return;
            }
            before = now;
        }
    }

    /// Notes whether the step refers to a sign that varies between runs: a broker's port, or the
    /// broker that a client asks for metadata. The stage draws the signs of a step from its start.
    void beginStep(Guidance step) {
        hasVaryingSign =
                step.references().stream()
                        .anyMatch(each -> each.sign() == Sign.PORT || each.sign() == Sign.METADATA);
    }

    /// The visible stage: that of the lesson view or that of free play.
    DrawingView stage() {
        return panels == null || layout().isShown() ? layout().stage() : panels.stage();
    }

    Screenshot picture(String name) {
        stage().repaint();
        // A scroll pane caches an image of its content, and only a window on a screen refreshes
        // that cache.
        window.scene().getRoot().lookupAll(".viewport").forEach(each -> each.setCache(false));
        boolean stageVaries = varies || hasVaryingSign;
        return new Screenshot(
                name,
                Picture.pixels(window.scene().snapshot(null)),
                text(),
                stageVaries ? stageArea() : null,
                parts(),
                ignored(stageVaries),
                areasOf(Stream.of("." + LessonStyles.STEP_POSITION)));
    }

    /// The areas that are not compared. The step bars show all steps, so a new step would change
    /// each picture. A coloured phrase and the dot at a line of code take their colours from the
    /// stage, so they vary with it.
    private List<Box> ignored(boolean stageVaries) {
        return areasOf(
                Stream.concat(
                        Stream.of(".v-step-bars"),
                        stageVaries ? Stream.of(".v-phrase-tint", ".v-code-dot") : Stream.empty()));
    }

    private List<Box> areasOf(Stream<String> selectors) {
        return selectors
                .flatMap(selector -> window.scene().getRoot().lookupAll(selector).stream())
                .filter(StillWindow::isShown)
                .map(node -> areaOf(node).inset(-SMOOTHED_EDGE))
                .toList();
    }

    private static boolean isShown(Node node) {
        return Stream.iterate(node, Objects::nonNull, Node::getParent).allMatch(Node::isVisible);
    }

    /// Divides the stage into areas: one for each broker, and one at each side of the brokers for
    /// the clients and their wires.
    private List<Box> parts() {
        List<Box> brokers =
                stage().drawing().elements().stream()
                        .filter(each -> each.role() == DrawnElement.Role.BROKER)
                        .map(DrawnElement::bounds)
                        .map(box ->
                                stage().localToScene(
                                                new BoundingBox(
                                                        box.x(),
                                                        box.y(),
                                                        box.width(),
                                                        box.height())))
                        .map(at ->
                                new Box(at.getMinX(), at.getMinY(), at.getWidth(), at.getHeight()))
                        .toList();
        if (brokers.isEmpty()) {
            return List.of();
        }
        Box all = stageArea();
        Box middle = Box.union(brokers);
        return Stream.concat(
                        brokers.stream(),
                        Stream.of(
                                new Box(all.x(), all.y(), middle.x() - all.x(), all.height()),
                                new Box(
                                        middle.right(),
                                        all.y(),
                                        all.right() - middle.right(),
                                        all.height())))
                .toList();
    }

    private PictureText text() {
        Lesson challenge = model().challenge().lessonProperty().get();
        return new PictureText(
                options,
                challenge != null && layout().isShown()
                        ? ShownWords.ofChallenge(model().challenge(), challenge)
                        : ShownWords.ofStep(model()),
                layout().hidesCluster() ? List.of() : List.of(stage().description()));
    }

    private Box stageArea() {
        // The parent scales the stage, and its bounds are whole pixels.
        return areaOf(stage().getParent());
    }

    private static Box areaOf(Node node) {
        Bounds area = node.localToScene(node.getLayoutBounds());
        return new Box(area.getMinX(), area.getMinY(), area.getWidth(), area.getHeight());
    }

    void hidePorts() {
        LessonMoments.hidePorts(model());
    }

    @Override
    public void close() {
        window.close();
    }
}
