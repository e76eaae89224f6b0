package dev.vitrine.ui;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.draw.ScaledView;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.panel.CollapsiblePane;
import dev.vitrine.ui.panel.Drawer;
import dev.vitrine.ui.panel.InspectorPanel;
import dev.vitrine.ui.panel.MetricRow;
import dev.vitrine.ui.panel.SidesControls;
import dev.vitrine.ui.run.RunView;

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
import java.util.function.Supplier;
import java.util.stream.Stream;

/// The layout with all panels: the stage, metrics above, the lesson on the left, the inspector on
/// the right, and the time bar and tabs below. The panels are closed at first. The preferences
/// store the panels that the user opens, the open tab and the zoom.
final class Panels {
    private static final double STAGE_WIDTH_MIN = 360;

    /// The width of the panel with a record: a share of the window's, within limits.
    private static final double RECORD_SHARE = 0.425;

    private static final double RECORD_WIDTH_MIN = 340;
    private static final double RECORD_WIDTH_MAX = 620;

    private static final double MARGIN = 6;

    /// From this width on, the tabs stand beside the time bar.
    private static final double ONE_ROW_FROM = 1_150;

    private static final String METRICS = "metrics";

    private final Map<Side, CollapsiblePane> folds = new EnumMap<>(Side.class);
    private final Map<Side, Boolean> openBefore = new EnumMap<>(Side.class);
    private final WindowPreferences preferences;
    private final Appearance appearance;
    private final ObservableBooleanValue hasLesson;
    private final DrawingView stage;
    private final ScaledView scaledStage;
    private final InspectorPanel inspector;
    private final RecordBrowser records;
    private final Drawer drawer;
    private final MetricRow metrics;
    private final StageChoice zoom;
    private final StackPane overStage = new StackPane();
    private final SidesControls sides = new SidesControls();
    private Supplier<List<Node>> focusOrder = List::of;

    /// Whether panels are changing for projector mode or for a selection. The preferences do not
    /// store such a change.
    private boolean isTemporary;

    private boolean isForClick;

    /// Whether the inspector stands beside the stage, because the user has asked for it.
    private boolean isDocked;

    /// @param hasLesson whether a lesson is played, including the first screen
    /// @param teaches whether a lesson other than the first screen is played
    Panels(
            WindowPreferences preferences,
            Appearance appearance,
            RunView view,
            ObservableBooleanValue hasLesson,
            ObservableBooleanValue teaches,
            Region lesson,
            InspectorPanel inspector,
            RecordBrowser records,
            ViewTabs tabs) {
        this.preferences = preferences;
        this.appearance = appearance;
        this.hasLesson = hasLesson;
        this.inspector = inspector;
        this.records = records;
        stage = view.stage();
        stage.setId("stage");
        scaledStage = view.scaledStage();
        scaledStage.setMinSize(STAGE_WIDTH_MIN, 0);
        drawer = tabs.drawer();
        metrics = new MetricRow(tabs::askWhy, () -> tabs.open("charts"));
        metrics.setVisible(preferences.isOpen(METRICS));
        zoom = new StageChoice(view, preferences, teaches);
        sides.visibleProperty().bind(view.showsSidesProperty());
        folds.put(Side.LEFT, new CollapsiblePane(Side.LEFT, english("Hide the lesson"), lesson));
        folds.put(
                Side.RIGHT,
                new CollapsiblePane(Side.RIGHT, english("Hide the inspector"), inspector));

        folds.put(Side.BOTTOM, tabs.fold());
        appearance.onChange(this::applyStyle);
    }

    /// Puts the panels and the bars into the window.
    ///
    /// @param messages its pane holds the stage and the window's notifications
    /// @param glossary opens over the right side, below the metrics
    void arrange(
            WindowRegions regions,
            Notifications messages,
            NewsActions news,
            Node filmBar,
            Node timeBar,
            GlossaryPanel glossary) {
        regions.stagePlace()
                .getChildren()
                .setAll(messages.pane(), sides, news.pastFrame(), overStage);
        overStage.setPickOnBounds(false);
        overStage.setMinSize(0, 0);
        overStage.setPrefSize(0, 0);
        overStage.getStyleClass().add("v-over-stage");
        messages.keepAbove(sides);
        StackPane.setAlignment(sides, Pos.BOTTOM_RIGHT);
        StackPane.setMargin(sides, new Insets(0, 2 * MARGIN, MARGIN / 2, 0));
        BorderPane frame = regions.frame();
        hasLesson.subscribe(isPlayed -> frame.setLeft(isPlayed ? fold(Side.LEFT) : null));
        records.shownProperty().subscribe(_ -> placeRight(frame));
        fold(Side.RIGHT)
                .openProperty()
                .subscribe(isOpen -> {
                    isDocked = isOpen && !isForClick;
                    placeRight(frame);
                });
        overStage.setAlignment(Pos.CENTER_RIGHT);
        stage.selectionProperty()
                .subscribe((_, now) -> {
                    if (now == null && !isDocked) {
                        fold(Side.RIGHT).openProperty().set(false);
                    }
                });
        BorderPane lastRow = new BorderPane(timeBar);
        frame.widthProperty()
                .map(width -> width.doubleValue() >= ONE_ROW_FROM)
                .subscribe(isWide -> {
                    lastRow.setRight(null);
                    lastRow.setBottom(isWide ? null : drawer.tabs());
                    lastRow.setRight(isWide ? drawer.tabs() : null);
                });
        VBox bars = new VBox(filmBar, lastRow);

        frame.setBottom(new VBox(news.bar(), fold(Side.BOTTOM), bars));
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
        Node left = fold(Side.LEFT).panel();
        focusOrder =
                () ->
                        List.of(
                                regions.bars(),
                                left,
                                stage,
                                right(),
                                news.bar(),
                                timeBar,
                                drawer.focusTarget());
        followPreferences(frame);
        regions.root().heightProperty().subscribe(high -> drawer.room(high.doubleValue()));
        List<Region> others = List.of(regions.bars(), top, news.bar(), bars);
        Runnable fit = () -> drawer.others(others.stream().mapToDouble(Region::getHeight).sum());
        others.forEach(each -> each.heightProperty().subscribe(fit));
    }

    /// Positions the right panel: the record panel while it is open, or else the inspector. A panel
    /// that a click has opened overlays the stage, so that nothing on the stage moves.
    private void placeRight(BorderPane frame) {
        Region record = records.shownProperty().getValue();
        if (record != null) {
            record.setMinWidth(0);
            record.prefWidthProperty()
                    .bind(
                            frame.widthProperty()
                                    .map(width ->
                                            Math.clamp(
                                                    Math.rint(width.doubleValue() * RECORD_SHARE),
                                                    RECORD_WIDTH_MIN,
                                                    RECORD_WIDTH_MAX)));
        }
        Region shown = record == null ? fold(Side.RIGHT) : record;
        shown.setMaxWidth(Region.USE_PREF_SIZE);
        frame.setRight(null);
        overStage.getChildren().clear();
        if (isDocked) {
            frame.setRight(shown);
        } else {
            overStage.getChildren().add(shown);
        }
    }

    private Node right() {
        return Objects.requireNonNullElse(records.shownProperty().getValue(), inspector);
    }

    boolean showsRecord() {
        return records.shownProperty().getValue() != null && areShown();
    }

    /// Whether a text field has the focus.
    boolean isTyping() {
        return stage.getScene() != null
                && stage.getScene().getFocusOwner() instanceof TextInputControl;
    }

    /// Closes the record panel.
    ///
    /// @return whether a record or the search was shown
    boolean closeRecord() {
        boolean wasShown = showsRecord();
        records.hide();
        return wasShown;
    }

    private void followPreferences(BorderPane frame) {
        PanelAutoHide narrow =
                new PanelAutoHide(
                        frame.widthProperty(), hasLesson, fold(Side.LEFT), fold(Side.RIGHT));
        folds.forEach((side, fold) -> {
            String name = side.name().toLowerCase(Locale.ROOT);
            fold.openProperty().set(preferences.isOpen(name));
            fold.openProperty()
                    .subscribe((was, open) -> {
                        if (!narrow.isFolding() && !isTemporary) {
                            preferences.open(name, open);
                        }
                    });
        });
        narrow.install();
        drawer.height(preferences.drawerHeight());
        drawer.setOnHeight(preferences::drawerHeight);
        drawer.open(preferences.tab());
        drawer.shownProperty().subscribe((before, now) -> preferences.tab(now));
    }

    private void applyStyle(Appearance.Style style) {
        stage.setTheme(style.theme());
        scaledStage.setResolution(style.factor());
        stage.setTravelMs(style.still() ? 0 : DrawingView.TRAVEL_MS);
        drawer.setTheme(style.theme());
        drawer.view().setResolution(style.factor());
        inspector.setTheme(style.theme());
        metrics.applyTheme(style.theme(), style.factor());
    }

    private CollapsiblePane fold(Side side) {
        return Objects.requireNonNull(folds.get(side), side.name());
    }

    /// Whether this layout is shown, and not the lesson view or the course.
    boolean areShown() {
        return Stream.iterate((Node) stage, Objects::nonNull, Node::getParent)
                .allMatch(Node::isVisible);
    }

    MetricRow metrics() {
        return metrics;
    }

    SidesControls sides() {
        return sides;
    }

    StageChoice zoom() {
        return zoom;
    }

    /// Moves the focus to the next part, or with -1 to the previous one.
    void goToPart(int step) {
        FocusOrder.go(stage.getScene(), focusOrder.get(), step);
    }

    /// Free play has no left panel.
    boolean has(Side side) {
        return side != Side.LEFT || hasLesson.get();
    }

    boolean isOpen(Side side) {
        return has(side) && fold(side).openProperty().get();
    }

    /// Hides or shows a panel.
    void toggle(Side side) {
        if (side == Side.RIGHT && closeRecord()) {
            return;
        }
        CollapsiblePane fold = fold(side);
        if (has(side)) {
            fold.openProperty().set(!fold.openProperty().get());
        }
    }

    /// Opens the panel of the lesson, which has the goal of a task in free play.
    void showLesson() {
        isTemporary = true;
        fold(Side.LEFT).openProperty().set(true);
        isTemporary = false;
    }

    /// Opens the inspector for a clicked subject, without storing that in the preferences.
    void inspect() {
        records.hide();
        isTemporary = true;
        isForClick = true;
        fold(Side.RIGHT).openProperty().set(true);
        isForClick = false;
        isTemporary = false;
    }

    /// Makes the next panel open on the side of the stage that keeps the clicked element visible.
    /// An open panel keeps its side.
    ///
    /// @param x the position of the clicked element
    void keepVisible(double x) {
        if (showsInspector() || records.shownProperty().getValue() != null) {
            return;
        }
        overStage.setAlignment(
                x > stage.getWidth() * (1 - RECORD_SHARE) ? Pos.CENTER_LEFT : Pos.CENTER_RIGHT);
    }

    void showSettings() {
        inspect();
        inspector.showSettings();
    }

    boolean showsInspector() {
        return fold(Side.RIGHT).openProperty().get();
    }

    /// Hides or shows the row of metrics.
    void toggleMetrics() {
        metrics.setVisible(!metrics.isVisible());
        preferences.open(METRICS, metrics.isVisible());
    }

    /// Projector mode closes the right and bottom panels to enlarge the stage. The panels are
    /// restored afterwards.
    void toggleProjector() {
        boolean chosen = !appearance.isForProjector();
        isTemporary = true;
        if (chosen) {
            folds.forEach((side, fold) -> openBefore.put(side, fold.openProperty().get()));
            fold(Side.RIGHT).openProperty().set(false);
            fold(Side.BOTTOM).openProperty().set(false);
        } else {
            openBefore.forEach((side, open) -> fold(side).openProperty().set(open));
        }
        isTemporary = false;
        appearance.setProjector(chosen);
    }
}
