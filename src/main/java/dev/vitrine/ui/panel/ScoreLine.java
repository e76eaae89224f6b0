package dev.vitrine.ui.panel;

import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.ui.model.Score;
import dev.vitrine.ui.model.ScoreCount;
import dev.vitrine.ui.theme.Styles;

import javafx.geometry.VPos;
import javafx.scene.AccessibleAttribute;
import javafx.scene.AccessibleRole;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;
import javafx.scene.text.Text;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The [Score] in one line: `132 sent · 121 stored · 90 read · 0 lost · 0 read twice`.
///
/// The numbers change all the time. So the text nodes are unmanaged, and each number reserves the
/// width of its widest digits. The labels move only when a number gets another digit.
public final class ScoreLine extends Region {
    private static final double HEIGHT = 29;
    private static final double SPACE = 4;
    private static final double MARGIN = 4;

    /// How much of the score is shown, depending on the space in the bar.
    public enum Size {
        WHOLE,

        /// Without "0 lost" and "0 read twice".
        WITHOUT_ZEROS,

        /// Only the records that were lost or read twice; if there are none, the records sent and
        /// read.
        SHORT,
        HIDDEN
    }

    /// @param room an invisible text, as wide as the number can be
    private record Part(ScoreCount count, Text dot, Text room, Text number, Text word) {}

    private final List<Part> parts = new ArrayList<>();
    private final Tooltip tip = new Tooltip();
    private Score score = Score.NONE;
    private Size size = Size.WHOLE;
    private boolean showsDetails;

    public ScoreLine() {
        for (ScoreCount count : ScoreCount.values()) {
            Part part =
                    new Part(
                            count,
                            text(Styles.MUTED),
                            text(PanelStyles.DETAIL_VALUE),
                            text(PanelStyles.DETAIL_VALUE),
                            text(Styles.MUTED));
            part.dot.setText("·");
            part.room.setVisible(false);
            parts.add(part);
        }
        managedProperty().bind(visibleProperty());
        setMinSize(USE_PREF_SIZE, HEIGHT);
        setPrefHeight(HEIGHT);
        setAccessibleRole(AccessibleRole.TEXT);
        tip.setOnShowing(_ -> tip.setText(explained()));
        Tooltip.install(this, tip);
        choose();
    }

    private Text text(String style) {
        Text text = new Text();
        text.getStyleClass().add(style);
        text.setManaged(false);
        text.setTextOrigin(VPos.CENTER);
        text.setY(HEIGHT / 2);
        text.fontProperty().subscribe(this::requestLayout);
        getChildren().add(text);
        return text;
    }

    /// @return whether the line's width may have changed
    public boolean show(Score next) {
        if (next.equals(score)) {
            return false;
        }
        Score before = score;
        score = next;
        boolean isResized = false;
        for (Part part : parts) {
            long count = part.count.in(next);
            String number = NumberFormats.grouped(count);
            part.number.setText(number);
            if (number.length() != part.room.getText().length()
                    || (count == 0) != (part.count.in(before) == 0)) {
                part.room.setText(number.replaceAll("\\d", "4"));
                part.number.getStyleClass().setAll(PanelStyles.DETAIL_VALUE);
                if (count > 0 && part.count.isTrouble()) {
                    part.number
                            .getStyleClass()
                            .add(part.count == ScoreCount.LOST ? "v-tone-bad" : "v-tone-warning");
                }
                isResized = true;
            }
            alignNumber(part);
        }
        if (tip.isShowing()) {
            tip.setText(explained());
        }
        if (isResized) {
            choose();
        }
        return isResized;
    }

    /// Chooses the counts to show, and updates the labels to the current language.
    ///
    /// @param all whether to show all counts. Otherwise only records that are lost or read twice
    ///   are shown
    public void showDetails(boolean all) {
        showsDetails = all;
        choose();
    }

    public void size(Size chosen) {
        size = chosen;
        choose();
    }

    private void choose() {
        boolean hasAny = false;
        for (Part part : parts) {
            boolean isShown = shows(part.count);
            part.dot.setVisible(isShown && hasAny);
            part.number.setVisible(isShown);
            part.word.setVisible(isShown);
            part.word.setText(part.count.word());
            hasAny |= isShown;
        }
        setVisible(hasAny && !score.equals(Score.NONE));
        requestLayout();
    }

    private boolean shows(ScoreCount count) {
        if (!showsDetails) {
            return size != Size.HIDDEN && count.isTrouble() && count.in(score) > 0;
        }
        return switch (size) {
            case WHOLE -> true;
            case WITHOUT_ZEROS -> !count.isTrouble() || count.in(score) > 0;
            case SHORT ->
                    score.lost() + score.readTwice() > 0
                            ? count.isTrouble() && count.in(score) > 0
                            : count == ScoreCount.SENT || count == ScoreCount.READ;
            case HIDDEN -> false;
        };
    }

    private String explained() {
        return parts.stream()
                .map(part -> part.count.text(score) + ": " + part.count.meaning())
                .collect(Collectors.joining("\n"));
    }

    @Override
    public Object queryAccessibleAttribute(AccessibleAttribute attribute, Object... parameters) {
        return attribute == AccessibleAttribute.TEXT
                ? explained()
                : super.queryAccessibleAttribute(attribute, parameters);
    }

    /// The text nodes that take up width, from left to right.
    private List<Text> inLine() {
        return parts.stream()
                .filter(part -> part.word.isVisible())
                .flatMap(part -> Stream.of(part.dot, part.room, part.word))
                .skip(1)
                .toList();
    }

    @Override
    protected double computePrefWidth(double height) {
        return inLine().stream().mapToDouble(text -> width(text) + SPACE).sum()
                - SPACE
                + 2 * MARGIN;
    }

    @Override
    protected void layoutChildren() {
        double x = MARGIN;
        for (Text text : inLine()) {
            text.setX(x);
            x += width(text) + SPACE;
        }
        parts.forEach(ScoreLine::alignNumber);
    }

    private static void alignNumber(Part part) {
        part.number.setX(part.room.getX() + width(part.room) - width(part.number));
    }

    private static double width(Text text) {
        return Math.rint(text.getLayoutBounds().getWidth());
    }
}
