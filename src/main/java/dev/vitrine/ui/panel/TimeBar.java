package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.draw.DoubleClicks;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.PanelIcon;

import javafx.fxml.FXML;
import javafx.geometry.Bounds;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.Slider;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;

import java.util.List;
import java.util.Locale;
import java.util.function.LongConsumer;

/// The time bar: pause, step, speed, and the shown moment of the run.
///
/// ```text
/// now    pause  speed  step   ────────────────●  00:43    LIVE
/// then   play   live   fork   ───────●─────────  00:41.8  PAST
/// ```
///
/// While the past is shown, the buttons for the cluster are replaced by those for the past. The
/// slider does not move.
@SuppressWarnings("NullAway.Init")
public final class TimeBar extends HBox {
    /// The minimum width of the bar for showing the label LIVE, PAUSED or PAST.
    private static final double WHOLE_FROM = 600;

    /// A picture that is less late than this counts as the present.
    private static final long BEHIND_MS_MIN = 1_000;

    private static final double SPAN_HEIGHT = 3;
    private static final double SPAN_GAP = 4;

    /// A run that can be shown.
    public record Run(int number, String text, boolean isShown) {}

    private static final double STATE_WIDTH = 84;

    /// The state of the time bar.
    ///
    /// @param past whether the past is shown
    /// @param playing whether the past is being played
    /// @param over whether the run comes from a file
    /// @param firstMs time of the run's first event
    /// @param lastMs the run's current time
    /// @param shownMs the time of the picture
    /// @param full whether the run is no longer recorded
    /// @param runs oldest first
    /// @param marks forks of the shown run
    /// @param troubles problems of the shown run
    /// @param news failovers, rebalances, refusals and losses of the shown run
    public record State(
            boolean paused,
            int slowdown,
            boolean past,
            boolean playing,
            boolean over,
            long firstMs,
            long lastMs,
            long shownMs,
            boolean full,
            List<Run> runs,
            List<RunSlider.Mark> marks,
            List<RunSlider.TroubleSpan> troubles,
            List<RunSlider.Mark> news) {}

    @FXML private HBox ofNow;
    @FXML private Button pause;
    @FXML private Button step;
    @FXML private MenuButton pace;

    @FXML private HBox ofThen;
    @FXML private Button play;
    @FXML private Button live;
    @FXML private Button fork;
    @FXML private RunSlider moments;
    @FXML private Label state;

    /// The shown moment.
    @FXML private Text clock;

    /// Marks a span below the slider.
    @FXML private Region span;

    private final LongConsumer goTo;
    private final Slider slider;
    private State shown =
            new State(
                    true, 0, true, false, true, 0, 0, 0, true, List.of(), List.of(), List.of(),
                    List.of());
    private long spanFromMs;
    private long spanToMs;
    private Runnable onAnotherRun = () -> {};

    /// True while the code moves the slider, so that the listener does not treat it as the user's
    /// input.
    private boolean following;

    /// @param goTo shows a moment of the past
    public TimeBar(CommandSet commands, LongConsumer goTo) {
        this.goTo = goTo;
        Fxml.load("time-bar.fxml", this);
        slider = moments.slider();
        commands.attach(Command.PAUSE, pause);
        commands.attach(Command.PAUSE, play).setId("time-play");
        commands.attach(Command.SPEED, pace);
        DoubleClicks.countBoth(commands.attach(Command.STEP, step));
        commands.attach(Command.GO_LIVE, live);
        commands.attach(Command.FORK, fork);
        widthProperty()
                .map(width -> width.doubleValue() >= WHOLE_FROM)
                .subscribe(isWide -> PanelParts.show(state, isWide));
        slider();
        showPlaying(false);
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

    public static String speed(int slowdown) {
        return slowdown == 1 ? say("Normal speed") : say("1/%s speed", slowdown);
    }

    private void slider() {
        slider.setId("time-slider");
        LiveText.setAccessibleText(slider, english("The moment that is shown"));
        slider.setMinWidth(0);
        slider.valueProperty()
                .subscribe((before, now) -> {
                    if (!following) {
                        long first = shown.firstMs();
                        double length = Math.max(1, shown.lastMs() - first);
                        goTo.accept(first + Math.round(now.doubleValue() * length));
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
        if (now.playing() != shown.playing()) {
            showPlaying(now.playing());
        }
        step.setVisible(now.paused());
        ofNow.setVisible(!now.past());
        ofThen.setVisible(now.past());
        PanelParts.show(live, !now.over());
        if (now.slowdown() != shown.slowdown()) {
            pace.setText(speed(now.slowdown()));
        }
        showState(now);
        boolean exactly = now.past() || now.paused();
        write(clock, NumberFormats.minutes(now.shownMs() - now.firstMs(), exactly ? 1 : 0));
        moments.show(now.marks(), now.troubles(), now.news(), now.firstMs(), now.lastMs());
        follow(now);
        boolean another = now.firstMs() != shown.firstMs();
        shown = now;
        if (another) {
            onAnotherRun.run();
        }
        layoutSpan();
    }

    private static boolean isBehind(State now) {
        return !now.past() && now.lastMs() - now.shownMs() >= BEHIND_MS_MIN;
    }

    /// Says LIVE only if the picture is the present.
    private void showState(State now) {
        String kind =
                english(now.past() || isBehind(now) ? "PAST" : now.paused() ? "PAUSED" : "LIVE");
        String text =
                isBehind(now)
                        ? say("%s s BEHIND", Math.round((now.lastMs() - now.shownMs()) / 1_000.0))
                        : say(kind);
        if (!text.equals(state.getText()) || state.getStyleClass().size() == 1) {
            state.setText(text);
            state.getStyleClass().setAll("label", "v-time-" + kind.toLowerCase(Locale.ROOT));
            // Only a long text makes it wider, so that the slider stays in place.
            state.setPrefWidth(USE_COMPUTED_SIZE);
            state.setPrefWidth(Math.max(STATE_WIDTH, state.prefWidth(-1)));
        }
    }

    /// Updates the texts that contain values, after a change of language.
    public void renew() {
        pace.setText(speed(shown.slowdown()));
        showPaused(shown.paused());
        showPlaying(shown.playing());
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
        pause.getTooltip().setText(Command.PAUSE.withKey(words));
    }

    private void showPlaying(boolean isPlaying) {
        play.setGraphic((isPlaying ? PanelIcon.PAUSE : PanelIcon.PLAY).node());
        play.setText(say(isPlaying ? "Pause" : "Play"));
        play.getTooltip().setText(Command.PAUSE.withKey(say("Play the past from here, or stop")));
    }

    private void follow(State now) {
        if (slider.isValueChanging()) {
            return;
        }
        following = true;
        double length = Math.max(1, now.lastMs() - now.firstMs());
        slider.setValue(now.past() || isBehind(now) ? (now.shownMs() - now.firstMs()) / length : 1);
        following = false;
    }

    /// Hides the controls that pause or fork the run, if the cluster is only watched.
    public void setWatched(boolean isWatched) {
        List.of(pause, pace, fork).forEach(each -> PanelParts.show(each, !isWatched));
    }
}
