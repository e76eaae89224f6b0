package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.picture.playback.PhaseList;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.ui.theme.LiveText;

import javafx.css.PseudoClass;
import javafx.geometry.Bounds;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;

/// The phases of an episode as buttons in a row, with the controls of the playback at its end. A
/// click on a phase shows the episode again from there. The controls keep their places.
public final class PhaseRow extends HBox {
    /// The height that the row needs, in pixels.
    public static final double HEIGHT = 26;

    /// The thickness of the line below the current phase, and its distance from the button's ends.
    private static final double LINE = 2;

    private static final double ROUNDING = 8;

    private static final PseudoClass CURRENT = PseudoClass.getPseudoClass("current");
    private static final PseudoClass AHEAD = PseudoClass.getPseudoClass("ahead");

    private final List<Button> phases = new ArrayList<>();
    private final Label missing = PanelParts.label("", "v-phase-missing");
    private final Label slow = PanelParts.label("", "v-phase-note");
    private final Button pause = control();
    private final Button next = control();
    private final Button skip = control();
    private final Button cause = control();
    private final Button messages = control();

    /// Grows below the current phase, until the playback goes on.
    private final Region elapsed = new Region();

    /// The children while the row is shown. A hidden row has none, so none keeps an old size.
    private final List<Node> parts = new ArrayList<>();

    private @Nullable PhaseList shown;

    /// @param id the id of the row. The id of each phase's button adds the phase's number
    /// @param why explains the episode
    /// @param showMessages opens the messages of the episode
    public PhaseRow(String id, Playback playback, Runnable why, Runnable showMessages) {
        super(4);
        setId(id);
        getStyleClass().add("v-phases");
        setAlignment(Pos.CENTER_LEFT);
        setMinSize(0, HEIGHT);
        setMaxHeight(HEIGHT);
        for (int i = 0; i < Episode.PHASES_MAX; i++) {
            int index = i;
            Button phase = PanelParts.button("");
            phase.setId(id + "-" + (i + 1));
            phase.getStyleClass().add("v-phase");
            phase.setMinWidth(USE_PREF_SIZE);
            phase.setOnAction(_ -> onShown(now -> playback.replay(now.episode().id(), index)));
            phases.add(phase);
        }
        pause.setId(id + "-pause");
        next.setId(id + "-next");
        skip.setId(id + "-skip");
        missing.setId(id + "-missing");
        LiveText.setText(slow, english("slow motion"));
        LiveText.setText(next, english("Next phase"));
        LiveText.setTip(next, english("Go to the next phase (→)"));
        LiveText.setText(skip, english("Skip"));
        LiveText.setTip(skip, english("Show the cluster as it is now"));
        pause.setOnAction(_ -> onShown(now -> playback.setPaused(!now.isPaused())));
        next.setOnAction(_ -> playback.next());
        skip.setOnAction(_ -> playback.skip());
        Region gap = new Region();
        setHgrow(gap, Priority.ALWAYS);
        parts.addAll(phases);
        elapsed.setManaged(false);
        elapsed.getStyleClass().add("v-phase-elapsed");
        parts.addAll(List.of(elapsed, missing, gap, slow, pause, next, skip, messages, cause));
        messages.setId(id + "-messages");
        LiveText.setText(messages, english("Messages"));
        LiveText.setTip(messages, english("Show who has sent what"));
        messages.setOnAction(_ -> showMessages.run());
        cause.setId(id + "-why");
        LiveText.setText(cause, english("Why?"));
        cause.setOnAction(_ -> why.run());
        PanelParts.show(this, false);
        widthProperty().subscribe(this::arrange);
        LiveText.onChange(this, this::arrange);
    }

    private static Button control() {
        Button button = PanelParts.button("");
        button.getStyleClass().add("v-phase-control");
        button.setMinWidth(USE_PREF_SIZE);
        return button;
    }

    private void onShown(Consumer<PhaseList> action) {
        Optional.ofNullable(shown).ifPresent(action);
    }

    /// Presses *Next phase*.
    public void goOn() {
        next.fire();
    }

    /// @param offers false while another button explains the sentence
    public void offerWhy(boolean offers) {
        PanelParts.show(cause, offers);
    }

    /// @param now null hides the row
    public void show(@Nullable PhaseList now) {
        PhaseList state = now == null ? null : now.withoutShare();
        if (!Objects.equals(state, shown)) {
            if ((state == null) != (shown == null)) {
                getChildren().setAll(state == null ? List.of() : parts);
            }
            shown = state;
            PanelParts.show(this, state != null);
            arrange();
        }
        elapsed.setVisible(now != null && now.isSlow());
        if (now != null && now.isSlow()) {
            Bounds phase = phases.get(now.current()).getBoundsInParent();
            elapsed.resizeRelocate(
                    phase.getMinX() + ROUNDING,
                    HEIGHT,
                    Math.max(0, phase.getWidth() - 2 * ROUNDING) * now.share(),
                    LINE);
        }
    }

    /// Gives all phases their names if the row has room for that, and otherwise only one phase.
    private void arrange() {
        PhaseList now = shown;
        if (now != null) {
            fill(now, false);
            applyCss();
            if (getWidth() > 0 && computePrefWidth(HEIGHT) > getWidth()) {
                fill(now, true);
            }
        }
    }

    private void fill(PhaseList now, boolean isBrief) {
        int count = now.episode().phases().size();
        for (int i = 0; i < phases.size(); i++) {
            PanelParts.show(phases.get(i), i < count);
            if (i < count) {
                name(phases.get(i), i, now, isBrief);
            }
        }
        Episode.Step awaited = now.isStuck() ? now.episode().awaited() : null;
        missing.setText(awaited == null ? "" : say("Waiting: %s", PhaseText.label(awaited)));
        PanelParts.show(missing, awaited != null);
        PanelParts.show(slow, now.isSlow() && !isBrief);
        pause.setText(say(now.isPaused() ? "Go on" : "Pause"));
        PanelParts.show(pause, now.isSlow() || now.isPaused());
        PanelParts.show(next, now.isSlow() || now.isPaused());
        PanelParts.show(skip, now.isPlaying());
    }

    private static void name(Button phase, int index, PhaseList now, boolean isBrief) {
        int count = now.episode().phases().size();
        String label = say(PhaseText.label(now.episode().phases().get(index)));
        boolean isAhead = now.isPlaying() && index > now.current();
        boolean isNamed = index == (now.isPlaying() ? now.current() : count - 1);
        String spoken = say("Phase %s of %s: %s", index + 1, count, label);
        phase.setText((index + 1) + (isNamed || (!isAhead && !isBrief) ? "  " + label : ""));
        phase.setAccessibleText(spoken);
        phase.setAccessibleHelp(say("Shows this phase again, in slow motion"));
        phase.setTooltip(new Tooltip(spoken));
        phase.pseudoClassStateChanged(CURRENT, index == now.current());
        phase.pseudoClassStateChanged(AHEAD, isAhead);
    }
}
