package dev.vitrine.ui.panel;

import dev.vitrine.ui.theme.Styles;

import javafx.application.Platform;
import javafx.css.PseudoClass;
import javafx.geometry.HPos;
import javafx.geometry.Insets;
import javafx.geometry.Orientation;
import javafx.geometry.Pos;
import javafx.geometry.VPos;
import javafx.scene.Node;
import javafx.scene.Scene;
import javafx.scene.control.Label;
import javafx.scene.layout.Region;
import javafx.scene.layout.VBox;

import java.util.List;

/// The bar below the stage with the sentence on what has just happened, and the buttons for it.
///
/// No text is cut, and the stage moves as rarely as possible:
///
/// 1. The bar reserves a height that depends only on the size of the window.
/// 2. A text that needs more room gets a smaller font.
/// 3. If the smallest font is not enough, the bar grows. It keeps that height until the window is
///    resized.
public final class NewsBar extends Region {
    /// The height for two lines of the sentence and one line below them.
    private static final double HEIGHT = 95;

    /// The height for those three lines in the smaller font of a small window.
    private static final double SMALL_HEIGHT = 73;

    private static final double LARGE_FROM_WIDTH = 1_150;
    private static final double LARGE_FROM_HEIGHT = 680;

    /// The buttons of a narrow window have a line of their own.
    private static final double BUTTONS_HEIGHT = 32;

    /// In a narrower bar the buttons stand below the lines. The side panel leaves a wider one.
    private static final double WIDE_FROM = 880;

    /// The space at the left and the right of the lines.
    private static final double GAP = 12;

    /// The index of the sentence among the lines; the row of phases is above it.
    private static final int SENTENCE = 1;

    private static final PseudoClass PAST = PseudoClass.getPseudoClass("past");
    private static final PseudoClass TIGHT = PseudoClass.getPseudoClass("tight");
    private static final PseudoClass SMALL = PseudoClass.getPseudoClass("small");

    /// The font sizes of the style sheet, from the largest to the smallest.
    private static final List<FontSize> FONT_SIZES =
            List.of(
                    new FontSize(false, false),
                    new FontSize(false, true),
                    new FontSize(true, false),
                    new FontSize(true, true));

    private record FontSize(boolean isSmall, boolean isTight) {}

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
    /// @param hasOtherFindings whether the sentence leaves out problems or remarks
    /// @param lesson the title of the related lesson; empty for none
    /// @param action the text of the main button; empty for none
    public record State(
            String time,
            String text,
            String more,
            boolean canReplay,
            boolean hasCause,
            boolean hasOtherFindings,
            String lesson,
            String action) {}

    private final Label time = PanelParts.label("", "v-news-time", Styles.STRONG);
    private final VBox lines = new VBox();
    private final Actions actions;
    private final Label more = PanelParts.text("", "v-news-more");
    private final NewsButtons buttons;
    private State shown = new State("", "", "", false, false, false, "", "");

    /// The greatest height that the texts have needed at this size of the window.
    private double keptHeight;

    /// @param phases shown above the sentence
    public NewsBar(Actions actions, PhaseRow phases) {
        this.actions = actions;
        buttons = new NewsButtons(actions);
        setId("news");
        getStyleClass().add("v-news");
        more.setId("news-more");
        time.setId("news-time");
        PanelParts.show(more, false);
        PanelParts.show(time, false);
        lines.getChildren().addAll(phases, createSentence(), more);
        lines.setAlignment(Pos.CENTER_LEFT);
        CopyMenu.installOnTexts(lines);
        getChildren().addAll(time, lines, buttons);
        setMinSize(0, USE_PREF_SIZE);
        setMaxHeight(USE_PREF_SIZE);
        phases.managedProperty().subscribe((_, _) -> fit());
        sceneProperty().flatMap(Scene::heightProperty).subscribe((_, _) -> onResize());
        widthProperty().subscribe((_, _) -> onResize());
    }

    /// The plain text of the sentence, and of the second line below it.
    public String sentence() {
        return (shown.text() + "\n" + shown.more()).strip();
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
        if (!before.text().equals(now.text())) {
            renewSentence();
        }
        more.setText(now.more());
        PanelParts.show(more, !now.more().isEmpty());
        buttons.show(now);
        fit();
    }

    /// Recreates the node of the current sentence, because its coloured phrases have changed.
    public void renewSentence() {
        lines.getChildren().set(SENTENCE, createSentence());
    }

    private Region createSentence() {
        return actions.sentence(shown.text(), "v-news-text", "news-text");
    }

    private void onResize() {
        keptHeight = 0;
        fit();
        // A parent ignores the new height while it is laying out its children.
        Platform.runLater(this::requestLayout);
    }

    /// Chooses the largest font in which the texts fit the reserved height, or else the smallest.
    private void fit() {
        double width = getWidth();
        if (width <= 0 || getScene() == null) {
            return;
        }
        for (FontSize size : FONT_SIZES) {
            if (size.isSmall() || !isSmall(width)) {
                pseudoClassStateChanged(SMALL, size.isSmall());
                pseudoClassStateChanged(TIGHT, size.isTight());
                applyCss();
                if (neededHeight(width) <= reservedHeight(width)) {
                    break;
                }
            }
        }
        keptHeight = Math.max(keptHeight, neededHeight(width));
        requestLayout();
    }

    private boolean isSmall(double width) {
        return width < LARGE_FROM_WIDTH
                || (getScene() != null && getScene().getHeight() < LARGE_FROM_HEIGHT);
    }

    private static boolean isNarrow(double width) {
        return width < WIDE_FROM;
    }

    private static double heightBelowLines(double width) {
        return isNarrow(width) ? BUTTONS_HEIGHT : 0;
    }

    private double reservedHeight(double width) {
        return (isSmall(width) ? SMALL_HEIGHT : HEIGHT) + heightBelowLines(width);
    }

    private double neededHeight(double width) {
        return snappedTopInset()
                + lines.prefHeight(linesWidth(width))
                + heightBelowLines(width)
                + snappedBottomInset();
    }

    private double linesX() {
        return snappedLeftInset() + (time.isManaged() ? snapSizeX(time.prefWidth(-1)) + GAP : 0);
    }

    private double linesWidth(double width) {
        double beside = isNarrow(width) ? 0 : GAP + snapSizeX(buttons.prefWidth(-1));
        return Math.max(0, Math.floor(width - linesX() - beside - snappedRightInset()));
    }

    @Override
    public Orientation getContentBias() {
        return Orientation.HORIZONTAL;
    }

    @Override
    protected double computePrefHeight(double forWidth) {
        double width = forWidth < 0 ? getWidth() : forWidth;
        return width <= 0
                ? HEIGHT
                : Math.max(Math.max(reservedHeight(width), keptHeight), neededHeight(width));
    }

    @Override
    protected void layoutChildren() {
        double width = getWidth();
        double left = snappedLeftInset();
        double top = snappedTopInset();
        double inner = width - left - snappedRightInset();
        double height = getHeight() - top - snappedBottomInset() - heightBelowLines(width);
        place(time, left, top, inner, height, HPos.LEFT);
        lines.resizeRelocate(linesX(), top, linesWidth(width), height);
        if (isNarrow(width)) {
            place(buttons, left, top + height, inner, BUTTONS_HEIGHT, HPos.LEFT);
        } else {
            place(buttons, left, top, inner, height, HPos.RIGHT);
        }
    }

    /// Places a node at one side of an area, in at most its preferred size.
    private void place(Node node, double x, double y, double width, double height, HPos side) {
        layoutInArea(node, x, y, width, height, 0, Insets.EMPTY, false, false, side, VPos.CENTER);
    }
}
