package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.details.charts.ChartsPicture;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.PanelIcon;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ReadOnlyStringWrapper;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleDoubleProperty;
import javafx.beans.value.ObservableValue;
import javafx.geometry.Pos;
import javafx.scene.Cursor;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;

import java.util.List;
import java.util.Locale;
import java.util.function.LongConsumer;

/// The panel below the stage, for the two views that are wide: the charts and the console. Its
/// upper edge can be dragged. Its buttons stand in the time bar.
public final class Drawer extends BorderPane {
    public static final String CHARTS = "charts";
    public static final String CONSOLE = "console";

    /// The usual share of the room that the drawer and the stage have together.
    private static final double SHARE = 0.45;

    private static final double HEIGHT_MIN = 120;

    /// The stage keeps this height as long as the drawer has [#HEIGHT_MIN].
    private static final double STAGE_HEIGHT = 220;

    private static final double EDGE = 5;

    private final Label title = PanelParts.label("", Styles.STRONG);
    private final HBox spans = new HBox(4);
    private final HBox buttons = new HBox(6);
    private final DrawingView charts;
    private final Node console;
    private final BooleanProperty open = new SimpleBooleanProperty(this, "open");
    private final ReadOnlyStringWrapper shown = new ReadOnlyStringWrapper(this, "shown", CHARTS);

    /// The height that the user chose; zero for none.
    private final DoubleProperty chosenHeight = new SimpleDoubleProperty(this, "chosenHeight");

    private double room;

    /// @param onWhy explains a change, given by its number
    public Drawer(Node console, LongConsumer onWhy) {
        this.console = console;
        setId("drawer");
        getStyleClass().add("v-drawer");
        ChartsPicture picture = new ChartsPicture(onWhy, this::showSpan);
        charts = new DrawingView(picture);
        charts.setId("lens");
        for (ChartsPicture.Window each : ChartsPicture.Window.values()) {
            spans.getChildren().add(spanButton(each, picture));
        }
        showSpan(ChartsPicture.Window.MINUTE);
        Button close =
                PanelParts.iconButton(PanelIcon.CROSS, english("Close"), () -> open.set(false));
        close.setId("fold-bottom");
        close.getStyleClass().add(PanelStyles.QUIET);
        HBox head = new HBox(8, title, PanelParts.gap(), spans, close);
        head.getStyleClass().add("v-drawer-head");
        setTop(head);

        buttons.getStyleClass().addAll("v-time", "v-tabs");
        buttons.setAlignment(Pos.CENTER_LEFT);
        buttons.setMinWidth(USE_PREF_SIZE);
        addButton(CHARTS, english("Throughput, latency, lag and in-sync replicas over time"));
        addButton(CONSOLE, english("Kafka's own commands, on this cluster"));

        setOnMouseMoved(event -> setCursor(event.getY() < EDGE ? Cursor.V_RESIZE : null));
        setOnMouseDragged(event -> {
            if (Cursor.V_RESIZE.equals(getCursor())) {
                chosenHeight.set(Math.max(HEIGHT_MIN, getHeight() - event.getY()));
            }
        });
        // In a small window the drawer is clipped, so that it pushes no bar out of the window.
        setMinWidth(0);
        Rectangle clip = new Rectangle();
        clip.widthProperty().bind(widthProperty());
        clip.heightProperty().bind(heightProperty());
        setClip(clip);
        chosenHeight.subscribe(this::fit);
        open.subscribe(_ -> arrange());
        LiveText.onChange(this, this::arrange);
    }

    private ToggleButton spanButton(ChartsPicture.Window span, ChartsPicture picture) {
        ToggleButton button = new ToggleButton();
        button.setId("charts-" + span.name().toLowerCase(Locale.ROOT));
        button.getStyleClass().add(PanelStyles.SMALL);
        button.setUserData(span);
        LiveText.setText(button, span.inEnglish());
        LiveText.keep(
                button.accessibleTextProperty(),
                () -> say("Show the last %s", say(span.inEnglish())));
        button.setOnAction(_ -> {
            picture.selectWindow(span);
            charts.redraw();
        });
        return button;
    }

    private void showSpan(ChartsPicture.Window span) {
        spans.getChildren()
                .forEach(each -> ((ToggleButton) each).setSelected(each.getUserData() == span));
    }

    private void addButton(String id, String purpose) {
        ToggleButton button = new ToggleButton();
        button.setId("tab-" + id);
        button.setUserData(id);
        LiveText.keep(button.textProperty(), () -> titleOf(id));
        LiveText.setTip(button, purpose);
        button.setOnAction(_ -> {
            if (!button.isSelected()) {
                open.set(false);
                return;
            }
            open(id);
            if (id.equals(CONSOLE)) {
                // Otherwise the letters that the user types would trigger the window's shortcuts.
                console.requestFocus();
            }
        });
        buttons.getChildren().add(button);
    }

    public static String titleOf(String id) {
        return say(id.equals(CONSOLE) ? "Console" : "Charts");
    }

    /// The buttons that open the views.
    public Region buttons() {
        return buttons;
    }

    /// The ids of the views that are offered.
    public List<String> ids() {
        return buttons.getChildren().stream()
                .filter(Node::isVisible)
                .map(each -> (String) each.getUserData())
                .toList();
    }

    /// A watched cluster has no console.
    public void offerConsole(boolean offers) {
        PanelParts.show(buttons.getChildren().getLast(), offers);
        choose(shown.get());
    }

    public BooleanProperty openProperty() {
        return open;
    }

    public ObservableValue<String> shownProperty() {
        return shown.getReadOnlyProperty();
    }

    /// Chooses a view. A closed drawer stays closed. An unknown id chooses the charts.
    public void choose(String id) {
        shown.set(ids().contains(id) ? id : CHARTS);
        arrange();
    }

    public void open(String id) {
        choose(id);
        open.set(true);
    }

    private void arrange() {
        boolean hasCharts = shown.get().equals(CHARTS);
        title.setText(titleOf(shown.get()));
        PanelParts.show(spans, hasCharts);
        setCenter(!open.get() ? null : hasCharts ? charts : console);
        PanelParts.show(this, open.get());
        buttons.getChildren()
                .forEach(each ->
                        ((ToggleButton) each)
                                .setSelected(open.get() && shown.get().equals(each.getUserData())));
    }

    /// The node that gets the focus when the keyboard enters the drawer.
    public Node focusTarget() {
        return open.get() ? getCenter() : buttons;
    }

    /// The drawing of the charts.
    public DrawingView view() {
        return charts;
    }

    public DoubleProperty chosenHeightProperty() {
        return chosenHeight;
    }

    /// Sets the height that the drawer shares with the stage.
    public void setRoom(double height) {
        room = height;
        fit();
    }

    private void fit() {
        double wanted = chosenHeight.get() > 0 ? chosenHeight.get() : Math.round(room * SHARE);
        double least = Math.clamp(Math.floor(room / 2), 0, HEIGHT_MIN);
        double height = Math.clamp(wanted, least, Math.max(least, room - STAGE_HEIGHT));
        setMinHeight(height);
        setPrefHeight(height);
        setMaxHeight(height);
    }
}
