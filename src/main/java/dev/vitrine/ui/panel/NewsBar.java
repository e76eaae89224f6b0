package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.css.PseudoClass;
import javafx.geometry.Insets;
import javafx.geometry.Pos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.FlowPane;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// The bar below the stage with the sentence on what has just happened, and the buttons for it. Its
/// height depends only on the size of the window, so that the stage does not move when the texts
/// change.
public final class NewsBar extends BorderPane {
    /// The height for two lines of the sentence and one line below them.
    private static final double HEIGHT = 96;

    /// The height for those three lines in the smaller font of a small window.
    private static final double SMALL_HEIGHT = 73;

    private static final double LARGE_FROM_WIDTH = 1_150;
    private static final double LARGE_FROM_HEIGHT = 680;

    /// The buttons of a narrow window have a line of their own.
    private static final double BUTTONS_HEIGHT = 32;

    /// The index of the sentence among the lines; the row of phases is above it.
    private static final int SENTENCE = 1;

    private static final PseudoClass PAST = PseudoClass.getPseudoClass("past");
    private static final PseudoClass TIGHT = PseudoClass.getPseudoClass("tight");
    private static final PseudoClass SMALL = PseudoClass.getPseudoClass("small");

    /// Callbacks for the bar's buttons.
    public interface Actions {
        /// Replays the news slowly.
        void showAgain();

        void why();

        void showFindings();

        void startLesson();

        /// Runs the offer of the main button.
        void act(Node button);

        /// Creates the node for the sentence, with its coloured phrases. The node contains a label
        /// with this style and id.
        Region sentence(String text, String style, String id);
    }

    /// @param time the label that says that the past is shown; empty for the present
    /// @param more the second line
    /// @param lesson the title of the related lesson; empty for none
    /// @param action the text of the main button; empty for none
    public record State(
            String time,
            String text,
            String more,
            boolean canReplay,
            boolean hasCause,
            String lesson,
            String action) {}

    private final Label time = PanelParts.label("", "v-news-time", Styles.STRONG);
    private final VBox lines = new VBox();
    private final Actions actions;
    private final Label more = PanelParts.label("", "v-news-more");
    private final Tooltip whole = new Tooltip();
    private final Button again =
            button(
                    "news-again",
                    english("Show that again"),
                    english("Replay it slowly. The cluster goes on meanwhile (A)"));
    private final Button why =
            button("news-why", english("Why?"), english("Show all that led to it"));
    private final Button lesson = PanelParts.button("");
    private final Button findings = PanelParts.button("");
    private final Button action = PanelParts.button("");

    /// The main buttons, and the further ones.
    private final HBox main = new HBox(6);

    private final HBox further = new HBox(6);
    private final FlowPane buttons = new FlowPane(6, 6, main, further);
    private @Nullable State shown;

    /// @param phases shown above the sentence
    public NewsBar(Actions actions, PhaseRow phases) {

        this.actions = actions;
        setId("news");
        getStyleClass().add("v-news");

        more.setId("news-more");
        time.setId("news-time");
        lesson.setId("news-lesson");
        action.setId("news-action");
        action.getStyleClass().add("v-primary");
        action.setOnAction(_ -> actions.act(action));
        findings.setId("news-findings");
        findings.setOnAction(event -> actions.showFindings());
        LiveText.setTip(findings, english("Show all problems and remarks"));
        showOthers(0);
        Tooltip.install(lines, whole);
        time.setMinWidth(USE_PREF_SIZE);
        again.setOnAction(event -> actions.showAgain());
        why.setOnAction(event -> actions.why());
        lesson.setOnAction(event -> actions.startLesson());
        lines.getChildren().addAll(phases, sentence(""), more);
        lines.setAlignment(Pos.CENTER_LEFT);
        lines.setMinSize(0, 0);
        setCenter(lines);
        setLeft(time);
        setAlignment(time, Pos.CENTER_LEFT);
        setMargin(time, new Insets(0, 12, 0, 0));
        setMinWidth(0);
        widthProperty().subscribe(this::arrange);
        phases.visibleProperty().subscribe(this::fit);
        lines.widthProperty().subscribe(this::fit);
        sceneProperty().flatMap(Scene::heightProperty).subscribe(_ -> arrange());
    }

    private Region sentence(String text) {
        Region sentence = actions.sentence(text, "v-news-text", "news-text");
        sentence.setMinHeight(0);
        return sentence;
    }

    private static Button button(String id, String english, String tip) {
        Button button = new Button();
        button.setId(id);
        LiveText.setText(button, english);
        LiveText.setTip(button, tip);
        return button;
    }

    private void arrange() {
        double width = getWidth();
        boolean isNarrow = width > 0 && width < ScaledRoot.WIDE_FROM;
        boolean isSmall =
                (width > 0 && width < LARGE_FROM_WIDTH)
                        || (getScene() != null && getScene().getHeight() < LARGE_FROM_HEIGHT);
        pseudoClassStateChanged(SMALL, isSmall);
        setRight(null);
        setBottom(isNarrow ? buttons : null);
        setRight(isNarrow ? null : buttons);
        buttons.setAlignment(isNarrow ? Pos.CENTER_LEFT : Pos.CENTER_RIGHT);
        buttons.setPrefWrapLength(0);
        setMargin(buttons, new Insets(0, 0, 0, isNarrow ? 0 : 12));
        double height = (isSmall ? SMALL_HEIGHT : HEIGHT) + (isNarrow ? BUTTONS_HEIGHT : 0);
        setMinHeight(height);
        setPrefHeight(height);
        setMaxHeight(height);
        if (shown != null) {
            offer(shown);
        }
    }

    /// The sentence keeps its size below the row of phases, unless it would be cut off.
    private void fit() {
        pseudoClassStateChanged(TIGHT, false);
        if (lines.getChildren().getFirst().isVisible() && lines.getWidth() > 0) {
            applyCss();
            pseudoClassStateChanged(TIGHT, lines.prefHeight(lines.getWidth()) > lines.getHeight());
        }
    }

    /// Recreates the node of the current sentence, because its coloured phrases have changed.
    public void renewSentence() {
        lines.getChildren().set(SENTENCE, sentence(shown == null ? "" : shown.text()));
    }

    /// @param count the number of findings that the sentence leaves out
    public void showOthers(long count) {
        findings.setText("+" + count);
        PanelParts.show(findings, count > 0);
    }

    public void show(State now) {
        State before = shown;
        if (now.equals(before)) {
            return;
        }
        shown = now;
        pseudoClassStateChanged(PAST, !now.time().isEmpty());
        time.setText(now.time());
        PanelParts.show(time, !now.time().isEmpty());
        if (before == null || !before.text().equals(now.text())) {
            lines.getChildren().set(SENTENCE, sentence(now.text()));
        }
        more.setText(now.more());
        PanelParts.show(more, !now.more().isEmpty());
        whole.setText((now.text() + "\n" + now.more()).strip());
        action.setText(now.action());
        lesson.setText(say("Open the lesson"));
        lesson.setTooltip(new Tooltip(now.lesson()));
        offer(now);
        fit();
    }

    private void offer(State now) {
        fill(main, Stream.of(now.hasCause() ? why : null, now.action().isEmpty() ? null : action));
        // A narrow window has one row of buttons, and the remedy comes first.
        boolean hasRoom = now.action().isEmpty() || getWidth() >= ScaledRoot.WIDE_FROM;
        fill(
                further,
                Stream.of(
                        findings,
                        hasRoom && now.canReplay() ? again : null,
                        hasRoom && !now.lesson().isEmpty() ? lesson : null));
    }

    /// Updates the buttons of a row. A button that stays is not removed, so it keeps the focus.
    private static void fill(HBox row, Stream<@Nullable Node> all) {
        List<Node> wanted = all.filter(Objects::nonNull).toList();
        row.getChildren().retainAll(wanted);
        wanted.stream()
                .filter(each -> each.getParent() == null)
                .forEach(each -> row.getChildren().add(wanted.indexOf(each), each));
    }
}
