package dev.vitrine.ui.panel;

import static dev.vitrine.text.Texts.english;
import static dev.vitrine.text.Texts.say;

import dev.vitrine.fault.TimeCommand.Goal;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.theme.Styles;

import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.Slider;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.text.Text;

import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// The time bar: pause, step, speed, and the shown moment of the run.
///
/// ```text
/// now    pause  step  run until  speed  links       ────────────────●  00:43 14:32:09  LIVE   run
/// then   live   fork             00:41.8 14:32:07  ───────●─────────  00:43.0  PAST   run
/// ```
///
/// It also shows the time of day, to compare with a client's log.
///
/// While the past is shown, the buttons for the cluster are replaced by those for the past. The
/// slider does not move.
public final class TimeBar extends HBox {
    /// The speeds that can be chosen, as real seconds per second of the cluster.
    private static final List<Integer> SLOWDOWNS = List.of(1, 2, 5, 10, 20, 50, 100, 1_000);

    /// Width of `00:41.8`, so that the bar does not move with the digits.
    private static final double CLOCK_WIDTH = 54;

    /// Width of `14:32:07`.
    private static final double DATE_WIDTH = 62;

    private static final double CLOCK_HEIGHT = 18;
    private static final double CLOCK_BASELINE = 13;

    private static final double STATE_WIDTH = 62;
    private static final double BUTTON_WIDTH = 34;
    private static final double GAP = 6;
    private static final double SPAN_HEIGHT = 3;
    private static final double SPAN_GAP = 4;

    /// Runs what the bar requests.
    public interface Actions {
        void togglePause();

        void step();

        void runTo(Goal goal);

        void slowDownTo(int slowdown);

        /// Shows a moment of the past.
        void goTo(long ms);

        void goLive();

        /// Forks the run at the shown moment.
        void fork();

        /// Shows another run by its number.
        void look(int run);

        /// Saves the run so far.
        void save();

        /// Opens a run from a file.
        void open();

        /// Exports the run's events as JSON lines.
        void exportEvents();
    }

    /// A run that can be shown.
    public record Run(int number, String text, boolean isShown) {}

    /// The state of the time bar.
    ///
    /// @param past whether the past is shown
    /// @param over whether the run comes from a file
    /// @param firstMs time of the run's first event
    /// @param lastMs the run's current time
    /// @param shownMs the requested moment
    /// @param full whether the run is no longer recorded
    /// @param runs oldest first
    /// @param marks forks of the shown run
    /// @param troubles problems of the shown run
    /// @param dateMs the date at the shown moment; below zero when it is unknown
    public record State(
            boolean paused,
            int slowdown,
            boolean past,
            boolean over,
            long firstMs,
            long lastMs,
            long shownMs,
            boolean full,
            List<Run> runs,
            List<RunSlider.Mark> marks,
            List<RunSlider.Trouble> troubles,
            long dateMs) {}

    private final Actions actions;
    private final Button pause;
    private final Button step;
    private final MenuButton goals = new MenuButton();
    private final MenuButton pace = new MenuButton();
    private final Button links = new Button(say("Network faults…"));
    private final RunMenu run;

    /// The shown moment, and the length of the run.
    private final Text then = new Text();

    private final Text clock = new Text();

    /// The current time of day, as in a client's log.
    private final Text date = new Text();

    /// The time of day at the shown moment.
    private final Text thenDate = new Text();

    private final DateTimeFormatter dates;
    private final HBox ofNow = new HBox(GAP);
    private final HBox ofThen = new HBox(GAP);
    private final RunSlider moments = new RunSlider();
    private final Slider slider = moments.slider();

    /// Marks a span below the slider.
    private final Region span = new Region();

    private final Label state = new Label(say("LIVE"));
    private final Button live;
    private State shown =
            new State(true, 0, true, true, 0, 0, 0, true, List.of(), List.of(), List.of(), -1);
    private long spanFromMs;
    private long spanToMs;
    private Runnable onAnotherRun = () -> {};

    /// Whether the slider moves with the run, not by the user.
    private boolean following;

    /// @param zone for the time of day
    public TimeBar(Actions actions, ZoneId zone) {
        dates = DateTimeFormatter.ofPattern("HH:mm:ss", Locale.ROOT).withZone(zone);
        this.actions = actions;
        setId("time");
        getStyleClass().add("v-time");
        setAlignment(Pos.CENTER_LEFT);
        setSpacing(GAP);
        pause = PanelParts.iconButton(PanelIcon.PAUSE, say("Pause"), actions::togglePause);
        step = PanelParts.iconButton(PanelIcon.STEP, say("Step"), actions::step);
        live =
                button(
                        "time-live",
                        say("Back to live"),
                        say("Show the current state (Shift End)"),
                        actions::goLive);
        run = new RunMenu(actions::look);
        run.offer("time-save", say("Save this run…"), actions::save);
        run.offer("time-open", say("Open a run…"), actions::open);
        run.offer("time-events", say("Export events as JSON…"), actions::exportEvents);
        ofNow();
        ofThen();
        StackPane nowOrThen = new StackPane(ofNow, ofThen);
        nowOrThen.setMinWidth(Region.USE_PREF_SIZE);
        state.setId("time-state");
        state.setMinWidth(STATE_WIDTH);
        state.setAlignment(Pos.CENTER);
        slider();
        HBox.setHgrow(moments, Priority.ALWAYS);
        span.setManaged(false);
        span.setMouseTransparent(true);
        span.getStyleClass().add("v-time-span");
        getChildren()
                .setAll(
                        nowOrThen,
                        moments,
                        place("time-clock", clock),
                        datePlace("time-date", date),
                        state,
                        run,
                        span);
    }

    private void ofNow() {
        pause.setId("time-pause");
        pause.setMinWidth(BUTTON_WIDTH);
        step.setId("time-step");
        step.setMinWidth(BUTTON_WIDTH);
        goals();
        pace();
        links.setId("time-links");
        links.setTooltip(new Tooltip(say("Delay, drop or hold messages, or cut a connection")));
        links.setMinWidth(Region.USE_PREF_SIZE);
        ofNow.getChildren().setAll(pause, step, goals, pace, links);
    }

    private void ofThen() {
        live.managedProperty().bind(live.visibleProperty());
        Button fork =
                button(
                        "time-fork",
                        say("Fork here"),
                        say("Replay up to this moment, then continue differently (G)"),
                        actions::fork);
        ofThen.setAlignment(Pos.CENTER_LEFT);
        ofThen.getChildren()
                .setAll(
                        live,
                        fork,
                        PanelParts.gap(),
                        place("time-then", then),
                        datePlace("time-then-date", thenDate));
    }

    private static Button button(String id, String words, String tip, Runnable action) {
        Button button = new Button(words);
        button.setId(id);
        button.setTooltip(new Tooltip(tip));
        button.setMinWidth(Region.USE_PREF_SIZE);
        button.setOnAction(event -> action.run());
        return button;
    }

    /// Unmanaged, because it changes all the time and must not cause a layout.
    private static Pane place(String id, Text time) {
        time.setId(id);
        time.getStyleClass().addAll(Styles.MONO, "v-time-clock");
        time.setManaged(false);
        time.setLayoutY(CLOCK_BASELINE);
        Pane place = new Pane(time);
        place.setMinSize(CLOCK_WIDTH, CLOCK_HEIGHT);
        place.setMaxSize(CLOCK_WIDTH, CLOCK_HEIGHT);
        return place;
    }

    /// The time of day is hidden first in a narrow window.
    private static Pane datePlace(String id, Text date) {
        Pane place = place(id, date);
        place.setMinWidth(0);
        place.setPrefWidth(DATE_WIDTH);
        place.setMaxWidth(DATE_WIDTH);
        date.visibleProperty().bind(place.widthProperty().greaterThanOrEqualTo(DATE_WIDTH));
        Tooltip.install(
                place,
                new Tooltip(say("The time of day at that moment, as in the log of a client")));
        return place;
    }

    /// @param form opens beside the given button
    public void onLinks(Consumer<Node> form) {
        links.setOnAction(event -> form.accept(links));
    }

    /// @param form lets the user choose a span to export as pictures
    public void onFilm(Runnable form) {
        run.offer("time-film", say("Export as pictures or GIF…"), form);
    }

    /// @param save saves the user's actions as a lesson
    public void onSaveActions(Runnable save) {
        run.offerFirst("time-save-deeds", say("Save my actions as a lesson…"), save);
    }

    void onAnotherRun(Runnable listener) {
        onAnotherRun = listener;
    }

    State state() {
        return shown;
    }

    /// Marks a span at the slider; an empty one removes the mark.
    void markSpan(long fromMs, long toMs) {
        spanFromMs = fromMs;
        spanToMs = toMs;
        layoutSpan();
    }

    @Override
    protected void layoutChildren() {
        super.layoutChildren();
        layoutSpan();
    }

    private void layoutSpan() {
        Node track = spanToMs > spanFromMs ? slider.lookup(".track") : null;
        span.setVisible(track != null);
        if (track != null) {
            Bounds whole = sceneToLocal(track.localToScene(track.getLayoutBounds()));
            double perMs = whole.getWidth() / Math.max(1, shown.lastMs() - shown.firstMs());
            double left = whole.getMinX() + (spanFromMs - shown.firstMs()) * perMs;
            double width = Math.max(SPAN_HEIGHT, (spanToMs - spanFromMs) * perMs);
            span.resizeRelocate(left, whole.getMaxY() + SPAN_GAP, width, SPAN_HEIGHT);
        }
    }

    private void goals() {
        goals.setId("time-goals");
        goals.setAccessibleText(say("Run until the next event of one kind"));
        goals.setTooltip(new Tooltip(say("Run until the next event of one kind, then pause")));
        goals.setMinWidth(Region.USE_PREF_SIZE);
        goals.setText(say("Run until"));
        for (Goal goal : Goal.values()) {
            MenuItem item = new MenuItem(text(goal));
            item.setId("time-to-" + goal.name().toLowerCase(Locale.ROOT));
            item.setOnAction(event -> actions.runTo(goal));
            goals.getItems().add(item);
        }
    }

    private static String text(Goal goal) {
        return switch (goal) {
            case ELECTION -> say("Next election");
            case IN_SYNC -> say("Next change of in-sync replicas");
            case REBALANCE -> say("Next rebalance");
            case PRODUCE -> say("Next Produce request");
        };
    }

    private void pace() {
        pace.setId("time-pace");
        pace.setMinWidth(Region.USE_PREF_SIZE);
        for (int slowdown : SLOWDOWNS) {
            MenuItem item = new MenuItem(speed(slowdown));
            item.setId("time-pace-" + slowdown);
            item.setOnAction(event -> actions.slowDownTo(slowdown));
            pace.getItems().add(item);
        }
    }

    private static String speed(int slowdown) {
        return slowdown == 1 ? say("Normal speed") : say("1/%s speed", slowdown);
    }

    private void slider() {
        slider.setId("time-slider");
        slider.setAccessibleText(say("The moment that is shown"));
        slider.setMinWidth(0);
        slider.valueProperty()
                .subscribe((before, now) -> {
                    if (!following) {
                        long first = shown.firstMs();
                        double length = Math.max(1, shown.lastMs() - first);
                        actions.goTo(first + Math.round(now.doubleValue() * length));
                    }
                });
    }

    public void show(State now) {
        if (now.equals(shown)) {
            return;
        }
        if (now.paused() != shown.paused()) {
            showPaused(now.paused());
        }
        step.setDisable(!now.paused());
        ofNow.setVisible(!now.past());
        ofThen.setVisible(now.past());
        live.setVisible(!now.over());
        if (now.slowdown() != shown.slowdown()) {
            pace.setText(speed(now.slowdown()));
        }
        String words = english(now.past() ? "PAST" : now.paused() ? "PAUSED" : "LIVE");
        if (!say(words).equals(state.getText()) || state.getStyleClass().size() == 1) {
            state.setText(say(words));
            state.getStyleClass().setAll("label", "v-time-" + words.toLowerCase(Locale.ROOT));
        }
        if (now.past()) {
            write(then, NumberFormats.minutes(now.shownMs() - now.firstMs(), 1));
        }
        boolean exactly = now.past() || now.paused();
        write(clock, NumberFormats.minutes(now.lastMs() - now.firstMs(), exactly ? 1 : 0));
        String day = now.dateMs() < 0 ? "" : dates.format(Instant.ofEpochMilli(now.dateMs()));
        write(date, now.past() ? "" : day);
        write(thenDate, now.past() ? day : "");
        if (!now.runs().equals(shown.runs()) || now.full() != shown.full()) {
            run.show(now.runs(), now.full());
        }
        moments.show(now.marks(), now.troubles(), now.firstMs(), now.lastMs());
        follow(now);
        boolean another = now.firstMs() != shown.firstMs();
        shown = now;
        if (another) {
            onAnotherRun.run();
        }
        layoutSpan();
    }

    /// Shows all texts with values again, in another language.
    public void renew() {
        pace.getItems().clear();
        pace();
        pace.setText(speed(shown.slowdown()));
        showPaused(shown.paused());
        run.show(shown.runs(), shown.full());
    }

    private static void write(Text place, String words) {
        if (!words.equals(place.getText())) {
            place.setText(words);
        }
    }

    private void showPaused(boolean paused) {
        String words = say(paused ? "Resume time" : "Pause time");
        pause.setGraphic((paused ? PanelIcon.PLAY : PanelIcon.PAUSE).node());
        pause.setAccessibleText(words);
        pause.setTooltip(new Tooltip(say("%s (Space)", words)));
        step.setTooltip(
                new Tooltip(
                        say(
                                paused
                                        ? "Do one step (.)"
                                        : "You can only step while time is paused")));
    }

    private void follow(State now) {
        if (slider.isValueChanging()) {
            return;
        }
        following = true;
        double length = Math.max(1, now.lastMs() - now.firstMs());
        slider.setValue(now.past() ? (now.shownMs() - now.firstMs()) / length : 1);
        following = false;
    }
}
