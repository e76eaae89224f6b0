package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.picture.motion.episode.EpisodePlayer;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.ui.theme.LiveText;

import javafx.css.PseudoClass;
import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// The phases of an episode as buttons in a row, with *Skip* while it plays. A click on a phase
/// shows the episode again from there.
public final class PhaseRow extends HBox {

    private static final PseudoClass CURRENT = PseudoClass.getPseudoClass("current");
    private static final PseudoClass AHEAD = PseudoClass.getPseudoClass("ahead");

    /// @param labels one for each phase that has happened
    /// @param current the index of the phase on the screen; -1 for none
    /// @param missing the label of the phase that a stuck episode waits for; empty for none
    private record State(
            long id,
            List<String> labels,
            int current,
            String missing,
            boolean isSlow,
            boolean isPaused,
            boolean isBrief) {}

    private final EpisodePlayer player;
    private final List<Button> phases = new ArrayList<>();
    private final Label missing = PanelParts.label("", "v-phase-missing");
    private final Label slow = PanelParts.label("", "v-phase-note");
    private final Button pause = control();
    private final Button skip = control();
    private @Nullable State shown;

    /// @param id the id of the row. The id of each phase's button adds the phase's number
    public PhaseRow(String id, EpisodePlayer player) {
        super(4);
        this.player = player;
        setId(id);
        getStyleClass().add("v-phases");
        setAlignment(Pos.CENTER_LEFT);
        setMinHeight(USE_PREF_SIZE);
        setMaxHeight(USE_PREF_SIZE);
        for (int i = 0; i < Episode.PHASES_MAX; i++) {
            int index = i;
            Button phase = PanelParts.button("");
            phase.setId(id + "-" + (i + 1));
            phase.getStyleClass().add("v-phase");
            phase.setOnAction(_ ->
                    Optional.ofNullable(shown).ifPresent(state -> player.replay(state.id, index)));
            phases.add(phase);
        }
        pause.setId(id + "-pause");
        skip.setId(id + "-skip");
        missing.setId(id + "-missing");
        LiveText.setText(slow, english("slow motion"));
        LiveText.setText(skip, english("Skip"));
        LiveText.setTip(skip, english("Show the cluster as it is now"));
        pause.setOnAction(_ -> player.setPaused(!player.isPaused()));
        skip.setOnAction(_ -> player.skip());
        getChildren().addAll(phases);
        getChildren().addAll(missing, slow, pause, skip);
        PanelParts.show(this, false);
    }

    private static Button control() {
        Button button = PanelParts.button("");
        button.getStyleClass().add("v-phase-control");
        button.setMinWidth(USE_PREF_SIZE);
        return button;
    }

    /// Shows the episode that is played, or was played last.
    ///
    /// @param isWanted false hides the row
    /// @param isBrief whether only the phase on the screen has its label
    public void update(boolean isWanted, boolean isBrief) {
        State now =
                player.episode()
                        .filter(_ -> isWanted)
                        .map(episode -> stateOf(episode, isBrief))
                        .orElse(null);
        if (!Objects.equals(now, shown)) {
            shown = now;
            PanelParts.show(this, now != null);
            if (now != null) {
                arrange(now);
            }
        }
    }

    private State stateOf(Episode episode, boolean isBrief) {
        int current = player.phase().map(ShownPhase::index).orElse(-1);
        Episode.Step awaited = episode.awaited();
        boolean isStuck = current < 0 && episode.isStuck(player.shown().nowMs());
        return new State(
                episode.id(),
                episode.phases().stream().map(each -> say(PhaseText.label(each))).toList(),
                current,
                isStuck && awaited != null ? say("Waiting: %s", PhaseText.label(awaited)) : "",
                player.isSlow(),
                player.isPaused(),
                isBrief);
    }

    private void arrange(State now) {
        for (int i = 0; i < phases.size(); i++) {
            PanelParts.show(phases.get(i), i < now.labels.size());
            if (i < now.labels.size()) {
                arrange(phases.get(i), i, now);
            }
        }
        missing.setText(now.missing);
        PanelParts.show(missing, !now.missing.isEmpty());
        PanelParts.show(slow, now.isSlow && !now.isBrief);
        pause.setText(say(now.isPaused ? "Go on" : "Pause"));
        PanelParts.show(pause, now.isSlow || now.isPaused);
        PanelParts.show(skip, now.current >= 0);
    }

    private static void arrange(Button phase, int index, State now) {
        String label = now.labels.get(index);
        boolean isAhead = now.current >= 0 && index > now.current;
        boolean hasLabel = index == now.current || (!isAhead && !now.isBrief);
        String spoken = say("Phase %s of %s: %s", index + 1, now.labels.size(), label);
        phase.setText((index + 1) + (hasLabel ? "  " + label : ""));
        phase.setMinWidth(index == now.current || !hasLabel ? USE_PREF_SIZE : 0);
        phase.setAccessibleText(spoken);
        phase.setAccessibleHelp(say("Shows this phase again, in slow motion"));
        phase.setTooltip(new Tooltip(spoken));
        phase.pseudoClassStateChanged(CURRENT, index == now.current);
        phase.pseudoClassStateChanged(AHEAD, isAhead);
    }
}
