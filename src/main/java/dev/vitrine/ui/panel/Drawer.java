package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ActivityLine;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Theme;
import dev.vitrine.ui.view.View;

import javafx.application.Platform;
import javafx.beans.binding.Bindings;
import javafx.beans.property.ReadOnlyStringProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.fxml.FXML;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.DoubleConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The panel below the stage, with one tab for the events as text and one for each view. Its upper
/// edge can be dragged. The tab bar is below the panel, so that resizing does not move the tabs.
@SuppressWarnings("NullAway.Init")
public final class Drawer extends BorderPane {
    /// The tab with the events as text.
    public static final String STORY = "story";

    /// The default height of the tab with the events.
    private static final double HEIGHT = 172;

    /// The default share of the window's height for a view. It leaves the stage of a usual window
    /// enough space for logs.
    private static final double VIEW_SHARE = 0.47;

    /// The stage keeps this height as long as the drawer has [#HEIGHT_MIN].
    private static final double STAGE_HEIGHT = 220;

    /// The stage height at which a grid of three partitions is readable. The default height of a
    /// view leaves this much to the stage.
    private static final double STAGE_READABLE = 312;

    /// The drawer's minimum height. If the stage would get less than this, both get the same
    /// height.
    private static final double HEIGHT_MIN = 120;

    private static final double WIDTH_MIN = 480;
    private static final double EDGE = 5;

    @FXML private ResponsiveRow head;
    @FXML private Label title;
    @FXML private HBox besideTabs;
    @FXML private HBox belowTabs;
    @FXML private HBox tools;
    private final ActivityPanel story;
    private final Map<String, View> views = new LinkedHashMap<>();
    private final Map<String, Node> panes = new LinkedHashMap<>();
    private final DrawerTabs tabs = new DrawerTabs(this::choose);
    private final Map<String, Supplier<String>> titles = new HashMap<>();
    private final DrawingView view;
    private final ReadOnlyStringWrapper shown = new ReadOnlyStringWrapper(this, "shown", "");
    private DoubleConsumer onHeight = height -> {};
    private Runnable onTab = () -> {};
    private boolean isFolded;

    /// The height that the user chose; zero for none.
    private double chosen;

    /// The height of the window's content; zero before its first layout.
    private double room;

    /// The height of the bars above and below the drawer.
    private double others;

    /// The greatest height that the open view has needed since it was opened. It never shrinks, so
    /// that the stage does not jump back and forth. Infinite for a view that fills any height.
    private double needed = Double.POSITIVE_INFINITY;

    private Snapshot snapshot = Snapshot.EMPTY;
    private long nowMs;

    /// @param views in the order of their tabs, at least one
    public Drawer(WindowModel model, List<View> views) {
        Fxml.load("drawer.fxml", this);
        story = new ActivityPanel(model);
        view = new DrawingView(views.getFirst());
        view.setId("lens");
        view.setOnDrawn(this::growWithDrawing);
        view.selectionProperty().bindBidirectional(model.selectionProperty());
        model.marksProperty().subscribe(view::setMarks);
        tab(STORY, () -> say("What happened"), () -> say("All events as text"));
        for (View tabView : views) {
            this.views.put(tabView.id(), tabView);
            tab(tabView.id(), tabView::title, tabView::purpose);
            tabView.onChange(view::redraw);
        }
        for (HBox place : List.of(besideTabs, belowTabs)) {
            place.managedProperty()
                    .bind(Bindings.isNotEmpty(place.getChildren()).and(tools.managedProperty()));
        }
        LiveText.onChange(this, () -> open(shown.get()));
        head.setSteps(
                List.of(below -> (below ? belowTabs : besideTabs).getChildren().setAll(tools)));
        setOnMouseMoved(
                event -> setCursor(!isFolded && event.getY() < EDGE ? Cursor.V_RESIZE : null));
        setOnMouseDragged(event -> {
            if (Cursor.V_RESIZE.equals(getCursor())) {
                needed = Double.POSITIVE_INFINITY;
                height(getHeight() - event.getY());
                onHeight.accept(getPrefHeight());
            }
        });
        // In a small window the drawer is clipped, so that it pushes no bar out of the window.
        setMinWidth(0);
        Rectangle clip = new Rectangle();
        clip.widthProperty().bind(widthProperty());
        clip.heightProperty().bind(heightProperty());
        setClip(clip);
        open(STORY);
    }

    /// Adds a last tab, which has controls instead of a drawing.
    public void addTab(String id, Supplier<String> title, Supplier<String> purpose, Node pane) {
        panes.put(id, pane);
        tab(id, title, purpose);
    }

    private void tab(String id, Supplier<String> name, Supplier<String> purpose) {
        titles.put(id, name);
        tabs.add(id, name, purpose);
    }

    private void choose(String id) {
        open(id);
        onTab.run();
        if (panes.containsKey(id)) {
            // Otherwise the letters that the user types would trigger the window's shortcuts.
            getCenter().requestFocus();
        }
    }

    public Region tabs() {
        return tabs;
    }

    private static void preventShrinking(Node tool) {
        if (tool instanceof Region region && region.getMinWidth() == Region.USE_COMPUTED_SIZE) {
            region.setMinWidth(Region.USE_PREF_SIZE);
        }
    }

    /// The open tab: [#STORY] or a view's id.
    public ReadOnlyStringProperty shownProperty() {
        return shown.getReadOnlyProperty();
    }

    /// The tabs' ids in order.
    public List<String> ids() {
        return tabs.ids();
    }

    public String titleOf(String id) {
        return Objects.requireNonNull(titles.get(id), id).get();
    }

    /// Opens a tab; an unknown id opens the events.
    public void open(String id) {
        String known = ids().contains(id) ? id : STORY;
        View tabView = views.get(known);
        Node pane = panes.get(known);
        tabs.select(isFolded ? "" : known);
        title.setText(Objects.requireNonNull(titles.get(known)).get());
        List<Node> its =
                isFolded || pane != null
                        ? List.of()
                        : tabView == null ? story.tools() : tabView.tools();
        tools.getChildren().setAll(its);
        tools.setManaged(!its.isEmpty());
        its.forEach(Drawer::preventShrinking);
        head.fit();
        if (tabView == null) {
            setCenter(pane == null ? story : pane);
        } else {
            view.setSource(tabView);
            setCenter(view);
            show(snapshot, nowMs);
        }
        PanelParts.show(getCenter(), !isFolded);
        shown.set(known);
        needed =
                tabView != null && tabView.hasOwnHeight() && !isFolded
                        ? view.heightAt(Math.max(WIDTH_MIN, getWidth()))
                        : Double.POSITIVE_INFINITY;
        fit();
    }

    private void growWithDrawing() {
        double drawn = view.drawing().height();
        if (Double.isFinite(needed) && drawn > view.getHeight()) {
            needed = Math.max(needed, drawn);
            // A view draws in the layout pass, where a new height may get no layout.
            Platform.runLater(this::fit);
        }
    }

    public void setFolded(boolean isFolded) {
        this.isFolded = isFolded;

        open(shown.get());
    }

    /// @param onTab runs after the user has chosen a tab
    public void setOnTab(Runnable onTab) {
        this.onTab = onTab;
    }

    /// The node that gets the focus when the keyboard enters the drawer.
    public Node focusTarget() {
        return isFolded ? tabs : getCenter();
    }

    public void show(Snapshot snapshot, long nowMs) {
        this.snapshot = snapshot;
        this.nowMs = nowMs;
        if (getCenter() == view && !isFolded) {
            view.show(snapshot, nowMs);
        }
    }

    /// @param onWhy shows the causes of a line's event
    public void setOnWhy(Consumer<ActivityLine> onWhy) {
        story.setOnWhy(onWhy);
    }

    /// @param onMoment shows the moment of a line
    public void setOnMoment(Consumer<ActivityLine> onMoment) {
        story.setOnMoment(onMoment);
    }

    public void setTheme(Theme theme) {
        view.setTheme(theme);
    }

    public void setOnAction(Consumer<DrawingAction> onAction) {
        view.setOnAction(onAction);
    }

    /// The drawing of the open view.
    public DrawingView view() {
        return view;
    }

    /// Sets the drawer's height.
    ///
    /// @param wanted the user's choice for all tabs; zero for the default of each tab
    public void height(double wanted) {
        chosen = wanted;
        fit();
    }

    /// Sets the height of the window's content.
    public void room(double high) {
        room = high;
        fit();
    }

    /// Sets the total height of the bars above and below the drawer. The drawer shares the rest
    /// with the stage.
    public void others(double high) {
        others = high;
        fit();
    }

    private void fit() {
        boolean isStory = STORY.equals(shown.get());
        double shared = room > 0 ? room - others : Double.POSITIVE_INFINITY;
        double suitable =
                isStory
                        ? HEIGHT
                        : Math.max(HEIGHT, Math.min(room * VIEW_SHARE, shared - STAGE_READABLE));
        double around = snappedTopInset() + getTop().prefHeight(-1) + snappedBottomInset();
        double wanted =
                Math.min(chosen > 0 ? chosen : Math.round(suitable), Math.ceil(around + needed));
        double least = Math.clamp(Math.floor(shared / 2), 0, HEIGHT_MIN);
        double height =
                isFolded
                        ? USE_COMPUTED_SIZE
                        : Math.clamp(wanted, least, Math.max(least, shared - STAGE_HEIGHT));
        setMinHeight(height);
        setPrefHeight(height);
        setMaxHeight(height);
    }

    /// @param onHeight receives each height that the user chooses
    public void setOnHeight(DoubleConsumer onHeight) {
        this.onHeight = onHeight;
    }

    /// Shows only the tabs whose ids match the predicate.
    public void offer(Predicate<String> ids) {
        tabs.offer(ids);
        open(shown.get());
    }
}
