package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

import dev.vitrine.Sweep;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.Handlers;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.panel.Drawer;
import dev.vitrine.ui.panel.FilmBar;
import dev.vitrine.ui.side.SideTab;

import javafx.geometry.Bounds;
import javafx.geometry.Insets;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ListCell;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextField;
import javafx.scene.layout.Region;
import javafx.scene.paint.Color;
import javafx.scene.text.Text;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// In a window of every size, enlarged by any percentage or for a projector, what stands in a row
/// fits into it.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
class WindowFitsTest {
    private static final int[][] SIZES = {
        {960, 540}, {1_024, 768}, {1_280, 720}, {1_440, 900}, {1_920, 1_080}, {3_840, 2_160}
    };

    private static WindowParts window;

    @BeforeAll
    static void opens() {
        window = Fx.on(() -> CannedWindow.of(1_440, 900, 100, false, WindowPreferences.Look.DARK));
    }

    @AfterAll
    static void closes() {
        Fx.on(() -> {
            window.close();
            return true;
        });
    }

    private static void show(int width, int height, int percent, boolean projector) {
        if (window.appearance().isForProjector() != projector) {
            window.toggleProjector();
        }
        window.appearance().setPercent(percent);
        window.scene().getRoot().resize(width, height);
        CannedWindow.show(window);
    }

    static Stream<Arguments> windows() {
        List<Arguments> all = new ArrayList<>();
        for (int[] size : SIZES) {
            for (int percent : List.of(100, 125, 150, 200)) {
                all.add(Arguments.of(size[0], size[1], percent, false));
            }
            all.add(Arguments.of(size[0], size[1], 100, true));
        }
        return all.stream();
    }

    @ParameterizedTest(name = "{0}×{1} at {2} %, for a projector: {3}")
    @MethodSource("windows")
    void rowsFit(int width, int height, int percent, boolean projector) {
        assertThat(faultsOfRows(width, height, percent, projector)).isEmpty();
    }

    /// German texts are longer than English ones.
    @ParameterizedTest(name = "{0}×{1} at {2} %, for a projector: {3}")
    @CsvSource({
        "960, 540, 100, false",
        "1280, 720, 150, false",
        "1440, 900, 100, false",
        "1440, 900, 200, false",
        "1920, 1080, 100, true"
    })
    void everythingFitsInGerman(int width, int height, int percent, boolean projector) {
        WindowParts english = window;
        opens();
        Fx.on(() -> speak("de"));
        List<String> faults = new ArrayList<>(faultsOfRows(width, height, percent, projector));
        faults.addAll(faultsOfTabs(width, height, percent, projector));
        faults.addAll(faultsOfFilms(width, height, percent, projector));
        Fx.on(() -> speak("en"));
        closes();
        window = english;
        assertThat(faults).isEmpty();
    }

    private static boolean speak(String language) {
        window.lessonList().setLanguage(language);
        return true;
    }

    private static List<String> faultsOfRows(
            int width, int height, int percent, boolean projector) {
        return Fx.on(() -> {
            show(width, height, percent, projector);
            List<String> found = new ArrayList<>(beyond(width));
            if (window.scene().lookup("#unfold-left") instanceof Button unfold) {
                unfold.fire();
                CannedWindow.settle(window);
                found.addAll(beyond(width));
            }
            if (!window.side().isVisible()) {
                window.panels().toggle(Side.RIGHT);
                CannedWindow.settle(window);
                found.addAll(beyond(width));
            }
            found.addAll(Fitting.faults(row(".v-toolbar")));
            found.addAll(outside((DrawingView) node("#metric-strip")));
            return found;
        });
    }

    /// What reaches beyond the window's right edge.
    private static List<String> beyond(double width) {
        List<String> found = new ArrayList<>();
        for (String part :
                List.of(".v-toolbar", "#metric-strip", "#stage", "#drawer", "#side-panel")) {
            Node node = window.scene().lookup(part);
            double right =
                    node == null || !Menus.isShown(node)
                            ? 0
                            : node.localToScene(node.getLayoutBounds()).getMaxX();
            // A row of pixels may be shared with what is beyond.
            if (right > width + 2) {
                found.add(part + " reaches to " + right);
            }
        }
        return found;
    }

    /// Elements of a drawing that are not wholly in it, or share a place.
    private static List<String> outside(DrawingView view) {
        List<String> found = new ArrayList<>();
        Drawing drawing = view.drawing();
        double reached = 0;
        for (DrawnElement element : drawing.elements()) {
            if (element.bounds().x() < reached || element.bounds().right() > view.getWidth()) {
                found.add(element.id() + " lies at " + element.bounds() + " of " + view.getWidth());
            }
            reached = element.bounds().right();
        }
        return found;
    }

    @ParameterizedTest(name = "{0}×{1}, for a projector: {2}")
    @CsvSource({"960, 540, false", "1280, 720, false", "1024, 768, true", "1440, 900, true"})
    void tabsAndTheirToolsFit(int width, int height, boolean projector) {
        assertThat(faultsOfTabs(width, height, 100, projector)).isEmpty();
    }

    private static List<String> faultsOfTabs(
            int width, int height, int percent, boolean projector) {
        return Fx.on(() -> {
            show(width, height, percent, projector);
            List<String> found = new ArrayList<>();
            for (String view : window.drawer().ids()) {
                window.drawer().open(view);
                CannedWindow.settle(window);
                found.addAll(Fitting.faults(row(".v-drawer-head")));
                found.addAll(beyond(width));
            }
            window.drawer().open(Drawer.CHARTS);
            for (SideTab tab : List.of(SideTab.values()).reversed()) {
                window.side().open(tab);
                CannedWindow.settle(window);
                for (Node bar :
                        window.side().lookupAll("#" + tab.id() + " > HBox, #story > HBox")) {
                    if (bar.isVisible()) {
                        found.addAll(Fitting.faults((Parent) bar));
                    }
                }
                found.addAll(beyond(width));
            }
            return found;
        });
    }

    @ParameterizedTest(name = "{0}×{1}, for a projector: {2}")
    @CsvSource({"960, 540, false", "1280, 720, false", "1024, 768, true", "1440, 900, true"})
    void whatOneSaysOfPicturesFits(int width, int height, boolean projector) {
        assertThat(faultsOfFilms(width, height, 100, projector)).isEmpty();
    }

    private static List<String> faultsOfFilms(
            int width, int height, int percent, boolean projector) {
        return Fx.on(() -> {
            show(width, height, percent, projector);
            FilmBar bar = (FilmBar) node("#film");
            bar.open();
            CannedWindow.settle(window);
            List<String> found = new ArrayList<>(Fitting.faults(bar));
            found.addAll(Fitting.faults(row("#time")));
            ((Button) node("#film-close")).fire();
            return found;
        });
    }

    @ParameterizedTest(name = "{0}×{1}")
    @CsvSource({"800, 700", "1024, 640", "1366, 768", "1920, 1080"})
    void theSidePanelCoversNothing(int width, int height) {
        Fx.on(() -> {
            show(width, height, 100, false);
            Bounds panel = window.side().localToScene(window.side().getLayoutBounds());
            assertThat(panel.getWidth()).isGreaterThanOrEqualTo(340);
            for (String part : List.of("#stage", ".v-news", "#drawer", "#time", ".v-toolbar")) {
                Bounds at = node(part).localToScene(node(part).getLayoutBounds());
                assertThat(
                                panel.intersects(
                                        at.getMinX() + 1,
                                        at.getMinY() + 1,
                                        at.getWidth() - 2,
                                        at.getHeight() - 2))
                        .as(part)
                        .isFalse();
            }
            return true;
        });
    }

    @Test
    void whatCanBeDoneToABrokerLooksLikeButtons() {
        Fx.on(() -> {
            show(1_440, 900, 100, false);
            window.model().selectionProperty().set(new Subject.OfNode(1));
            CannedWindow.settle(window);
            for (String action : List.of("kill", "stop", "pause", "more")) {
                Region button = (Region) node("#inspector-" + action);
                assertThat(button.getBackground().getFills())
                        .as(action)
                        .noneMatch(fill -> fill.getFill().equals(Color.TRANSPARENT));
            }
            window.model().selectionProperty().set(null);
            return true;
        });
    }

    @Test
    void aFoldedDrawerHasOnlyItsTabs() {
        Fx.on(() -> {
            show(1_440, 900, 100, false);
            double before = middle("#tab-charts");
            window.panels().toggle(Side.BOTTOM);
            CannedWindow.settle(window);
            assertThat(window.drawer().isVisible()).isFalse();
            assertThat(middle("#tab-charts")).isEqualTo(before);
            window.panels().toggle(Side.BOTTOM);
            return true;
        });
    }

    @Test
    void aLongNoticeStandsWhole() {
        String sentences =
                "Run 2 continues from 02:59 of run 1. Some things are different: Group billing is"
                        + " coordinated by node 3, not node 1. The active controller is node 1, not"
                        + " node 3.";
        Fx.on(() -> {
            show(1_280, 720, 100, false);
            window.notifications().report(sentences);
            return true;
        });
        Await.until(
                "all of it is there",
                () -> {
                    CannedWindow.settle(window);
                    return window.scene().lookup(".notification-bar .label .text")
                                    instanceof Text text
                            && text.getText().replace("\n", "").equals(sentences)
                            && text.localToScene(text.getLayoutBounds()).getMaxY()
                                    < node("#notices").localToScene(0, 0).getY()
                                            + node("#notices").getLayoutBounds().getHeight();
                });
    }

    @Test
    void aFormsFieldsEndWhereItsButtonsDo() {
        Fx.on(() -> {
            show(1_440, 900, 100, false);
            Handlers.force(window.commands(), Command.ADD_FAULT);
            CannedWindow.settle(window);
            assertThat(right("#links-from")).isCloseTo(right("#links-submit"), within(1.0));
            return true;
        });
    }

    @Test
    void aFormStaysAsWideAsItIsWhenSomethingIsWrong() {
        Fx.on(() -> {
            show(1_440, 900, 100, false);
            Handlers.force(window.commands(), Command.ADD_TOPIC);
            CannedWindow.settle(window);
            double before = ((Region) node("#add-topic")).getWidth();
            ((TextField) node("#add-topic-name")).setText("or ders?");
            ((Button) node("#add-topic-submit")).fire();
            CannedWindow.settle(window);
            assertThat(((Label) node("#add-topic-refusal")).getText()).isNotEmpty();
            assertThat(((Region) node("#add-topic")).getWidth()).isEqualTo(before);
            return true;
        });
    }

    @Test
    void aFormThatIsOpenDoesNotWidenASmallerWindow() {
        Fx.on(() -> {
            show(1_440, 900, 100, false);
            Handlers.force(window.commands(), Command.ADD_CONSUMER);
            CannedWindow.settle(window);
            show(1_024, 768, 100, false);
            assertThat(beyond(1_024)).isEmpty();
            return true;
        });
    }

    private static double middle(String css) {
        return middle(node(css));
    }

    private static double middle(Node node) {
        return node.localToScene(node.getLayoutBounds()).getCenterY();
    }

    private static double right(String css) {
        return node(css).localToScene(node(css).getLayoutBounds()).getMaxX();
    }

    @Test
    void theInspectorShowsEveryReplicaOfAPartitionAsSoonAsItIsSelected() {
        Fx.on(() -> {
            show(1_440, 900, 100, false);
            window.tabs().askWhy();
            window.model().selectionProperty().set(new Subject.OfPartition("orders", 1));
            CannedWindow.settle(window);
            DrawingView logs = (DrawingView) node("#details-replicas");
            assertThat(logs.getHeight()).isGreaterThanOrEqualTo(logs.drawing().height());
            assertThat(logs.drawing().height()).isGreaterThan(60);
            window.model().selectionProperty().set(null);
            return true;
        });
    }

    @ParameterizedTest
    @ValueSource(strings = {"#keys-sheet", "#timings-sheet", "#about-sheet"})
    void aSheetIsSeenWholeInASmallWindow(String sheet) {
        Fx.on(() -> {
            show(1_280, 720, 100, false);
            switch (sheet) {
                case "#keys-sheet" -> window.overlays().toggleKeys();
                case "#timings-sheet" -> window.overlays().showTimings();
                default -> window.overlays().showAbout();
            }
            CannedWindow.settle(window);
            ScrollPane scroll = (ScrollPane) node(sheet + " .scroll-pane");
            assertThat(scroll.getContent().getLayoutBounds().getHeight())
                    .isLessThanOrEqualTo(scroll.getViewportBounds().getHeight() + 1);
            window.overlays().hide();
            return true;
        });
    }

    @Test
    void aBoxOfChoicesHasRoomForWhatHangsBelowTheLine() {
        Fx.on(() -> {
            show(1_440, 900, 100, false);
            Handlers.force(window.commands(), Command.ADD_FAULT);
            CannedWindow.settle(window);
            ListCell<?> chosen =
                    row("#links-from").getChildrenUnmodifiable().stream()
                            .filter(ListCell.class::isInstance)
                            .map(ListCell.class::cast)
                            .findFirst()
                            .orElseThrow();
            assertThat(chosen.getText()).isEqualTo("any");
            Insets spacing = chosen.getPadding();
            assertThat(chosen.getHeight() - spacing.getTop() - spacing.getBottom())
                    .isGreaterThanOrEqualTo(chosen.lookup(".text").getLayoutBounds().getHeight());
            return true;
        });
    }

    private static Parent row(String css) {
        return (Parent) node(css);
    }

    private static Node node(String css) {
        return Objects.requireNonNull(window.scene().lookup(css), css);
    }
}
