package dev.vitrine.ui.frame;

import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.ScaledView;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.panel.CollapsiblePane;
import dev.vitrine.ui.panel.Drawer;
import dev.vitrine.ui.panel.MetricRow;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.SidesControls;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.side.Place;

import javafx.beans.property.BooleanProperty;
import javafx.beans.value.ObservableBooleanValue;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.Node;
import javafx.scene.control.TextInputControl;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The layout with all panels: the stage, metrics above, the lesson on the left, the side panel on
/// the right, and the drawer and the time bar below. The panels are closed at first. The
/// preferences store the panels that the user opens, their tabs and the zoom.
public final class Panels {
    private static final double STAGE_WIDTH_MIN = 360;

    /// In a narrower window only the menu opens the drawer, so that the time bar has room.
    private static final double BUTTONS_FROM = 600;

    private static final double MARGIN = 6;

    private static final String METRICS = "metrics";
    private static final List<Side> SIDES = List.of(Side.LEFT, Side.RIGHT, Side.BOTTOM);

    private final Map<Side, Boolean> openBefore = new EnumMap<>(Side.class);
    private final WindowPreferences preferences;
    private final Appearance appearance;
    private final ObservableBooleanValue hasLesson;
    private final DrawingView stage;
    private final ScaledView scaledStage;
    private final ViewTabs tabs;
    private final CollapsiblePane left;
    private final Drawer drawer;
    private final MetricRow metrics;
    private final StageChoice zoom;
    private final SidesControls sides = new SidesControls();
    private Supplier<List<Node>> focusOrder = List::of;

    /// Whether panels are changing for projector mode or for a task. The preferences do not store
    /// such a change.
    private boolean isTemporary;

    /// @param hasLesson whether a lesson is played, including the first screen
    /// @param teaches whether a lesson other than the first screen is played
    public Panels(
            WindowPreferences preferences,
            Appearance appearance,
            RunView view,
            ObservableBooleanValue hasLesson,
            ObservableBooleanValue teaches,
            Region lesson,
            ViewTabs tabs) {
        this.preferences = preferences;
        this.appearance = appearance;
        this.hasLesson = hasLesson;
        this.tabs = tabs;
        stage = view.stage();
        stage.setId("stage");
        scaledStage = view.scaledStage();
        scaledStage.setMinSize(STAGE_WIDTH_MIN, 0);
        drawer = tabs.drawer();
        metrics = new MetricRow(tabs::askWhy, () -> tabs.side().open(Place.METRICS));
        metrics.setVisible(preferences.isOpen(METRICS));
        zoom = new StageChoice(view, preferences, teaches);
        sides.visibleProperty().bind(view.showsSidesProperty());
        left = new CollapsiblePane(lesson);
        appearance.onChange(this::applyStyle);
    }

    /// Puts the panels and the bars into the window.
    ///
    /// @param messages its pane holds the stage and the window's notifications
    /// @param glossary opens over the right side, below the metrics
    public void arrange(
            WindowRegions regions,
            Notifications messages,
            NewsActions news,
            Node filmBar,
            Node timeBar,
            GlossaryPanel glossary) {
        regions.stagePlace().getChildren().setAll(messages.pane(), sides, news.pastFrame());
        messages.keepAbove(sides);
        StackPane.setAlignment(sides, Pos.BOTTOM_RIGHT);
        StackPane.setMargin(sides, new Insets(0, 2 * MARGIN, MARGIN / 2, 0));
        BorderPane frame = regions.frame();
        hasLesson.subscribe(isPlayed -> frame.setLeft(isPlayed ? left : null));
        frame.setCenter(null);
        BorderPane main = new BorderPane(regions.stagePlace());
        main.setBottom(new VBox(news.bar(), drawer));
        main.setMinSize(0, 0);
        frame.setCenter(tabs.besideGrid(main));
        BorderPane lastRow = new BorderPane(timeBar);
        lastRow.setRight(drawer.buttons());
        lastRow.setMinWidth(0);
        lastRow.widthProperty()
                .subscribe(now ->
                        PanelParts.show(drawer.buttons(), now.doubleValue() >= BUTTONS_FROM));
        frame.setBottom(new VBox(filmBar, lastRow));
        VBox top = new VBox(metrics);
        frame.setTop(top);
        top.heightProperty()
                .subscribe(height ->
                        StackPane.setMargin(glossary, new Insets(height.doubleValue(), 0, 0, 0)));
        StackPane.setAlignment(glossary, Pos.CENTER_RIGHT);
        glossary.openProperty()
                .subscribe((was, isOpen) -> {
                    if (!isOpen) {
                        stage.requestFocus();
                    }
                });
        // It also opens over the editor and over an exercise.
        glossary.setViewOrder(-1);
        regions.layouts().getChildren().add(glossary);

        focusOrder =
                () ->
                        List.of(
                                regions.bars(),
                                left.panel(),
                                stage,
                                tabs.side(),
                                news.bar(),
                                timeBar,
                                drawer.focusTarget());
        followPreferences();
        Runnable fit = () -> drawer.setRoom(main.getHeight() - news.bar().getHeight());
        main.heightProperty().subscribe(fit);
        news.bar().heightProperty().subscribe(fit);
    }

    public boolean showsRecord() {
        return tabs.side().showsRecord();
    }

    /// Closes the record in the side panel.
    ///
    /// @return whether one was shown
    public boolean closeRecord() {
        boolean wasShown = showsRecord();
        tabs.side().closeRecord();
        return wasShown;
    }

    /// Whether a text field has the focus.
    public boolean isTyping() {
        return stage.getScene() != null
                && stage.getScene().getFocusOwner() instanceof TextInputControl;
    }

    private void followPreferences() {
        // An earlier version had these views below the stage. Its settings stay as they are.
        Optional<Place> moved = Place.named(preferences.tab());
        boolean opensMoved =
                preferences.isOpen(nameOf(Side.BOTTOM)) && preferences.sideTab().isEmpty();
        for (Side side : SIDES) {
            boolean hasMoved = side == Side.BOTTOM && moved.isPresent();
            openOf(side).set(preferences.isOpen(nameOf(side)) && !hasMoved);
            openOf(side)
                    .subscribe((_, isOpen) -> {
                        if (!isTemporary && (side != Side.RIGHT || !isOpen || tabs.isSideKept())) {
                            preferences.open(nameOf(side), isOpen);
                        }
                    });
        }
        drawer.chosenHeightProperty().set(preferences.drawerHeight());
        drawer.chosenHeightProperty()
                .subscribe((_, now) -> preferences.drawerHeight(now.doubleValue()));
        tabs.sideWidthProperty().set(preferences.sideWidth());
        tabs.sideWidthProperty().subscribe((_, now) -> preferences.sideWidth(now.doubleValue()));
        drawer.choose(preferences.tab());
        Place.named(preferences.sideTab()).ifPresent(place -> tabs.side().choose(place.tab));
        drawer.shownProperty().subscribe((_, now) -> preferences.tab(now));
        drawer.openProperty()
                .subscribe((_, _) -> preferences.tab(drawer.shownProperty().getValue()));
        tabs.side().tabProperty().subscribe((_, now) -> preferences.sideTab(now.id()));
        if (opensMoved && moved.isPresent()) {
            preferences.sideTab(moved.get().tab.id());
            tabs.side().open(moved.get().tab);
        }
    }

    private static String nameOf(Side side) {
        return side.name().toLowerCase(Locale.ROOT);
    }

    private BooleanProperty openOf(Side side) {
        return switch (side) {
            case LEFT -> left.openProperty();
            case RIGHT -> tabs.besideGridProperty();
            case TOP, BOTTOM -> drawer.openProperty();
        };
    }

    private void applyStyle(Appearance.Style style) {
        stage.setTheme(style.theme());
        scaledStage.setResolution(style.factor());
        stage.setTravelMs(style.still() ? 0 : DrawingInput.TRAVEL_MS);
        drawer.view().setTheme(style.theme());
        drawer.view().setResolution(style.factor());

        metrics.applyTheme(style.theme(), style.factor());
    }

    /// Whether this layout is shown, and not the lesson view or the course.
    public boolean areShown() {
        return Stream.iterate((Node) stage, Objects::nonNull, Node::getParent)
                .allMatch(Node::isVisible);
    }

    public MetricRow metrics() {
        return metrics;
    }

    public SidesControls sides() {
        return sides;
    }

    public StageChoice zoom() {
        return zoom;
    }

    /// Moves the focus to the next part, or with -1 to the previous one.
    public void goToPart(int step) {
        FocusOrder.go(stage.getScene(), focusOrder.get(), step);
    }

    /// Free play has no left panel.
    public boolean has(Side side) {
        return side != Side.LEFT || hasLesson.get();
    }

    public boolean isOpen(Side side) {
        return has(side) && openOf(side).get();
    }

    /// Hides or shows a panel.
    public void toggle(Side side) {
        if (side == Side.RIGHT) {
            tabs.setSideOpen(!tabs.isSideOpen());
        } else if (has(side)) {
            openOf(side).set(!openOf(side).get());
        }
    }

    /// Opens the panel of the lesson, which has the goal of a task in free play.
    public void showLesson() {
        isTemporary = true;
        left.openProperty().set(true);
        isTemporary = false;
    }

    /// Hides or shows the row of metrics.
    public void toggleMetrics() {
        metrics.setVisible(!metrics.isVisible());
        preferences.open(METRICS, metrics.isVisible());
    }

    /// Projector mode closes the side panel and the drawer to enlarge the stage. They are restored
    /// afterwards.
    public void toggleProjector() {
        boolean chosen = !appearance.isForProjector();
        isTemporary = true;
        if (chosen) {
            SIDES.forEach(side -> openBefore.put(side, openOf(side).get()));
            openOf(Side.RIGHT).set(false);
            openOf(Side.BOTTOM).set(false);
        } else {
            openBefore.forEach((side, open) -> openOf(side).set(open));
        }
        isTemporary = false;
        appearance.setProjector(chosen);
    }
}
