package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.draw.SafeControls;
import dev.vitrine.ui.theme.LiveText;

import javafx.scene.Node;
import javafx.scene.control.Slider;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.Region;

import java.util.ArrayList;
import java.util.List;

/// The slider for the moments of a run. It marks forks, problems and news.
public final class RunSlider extends Region {
    private static final double MARK_WIDTH = 9;
    private static final double MARK_HEIGHT = 20;

    /// Half the width of a mark's line, which stands at its moment.
    private static final double TRUNK_X = 1;

    /// The thumb's width before it is drawn. The thumb stays inside the slider.
    private static final double THUMB_WIDTH = 14;

    /// Height of the bar above the slider that marks a problem.
    private static final double BAR_HEIGHT = 4;

    private static final double BAR_WIDTH_MIN = 4;

    /// The size of the dot below the slider that marks news.
    private static final double DOT = 8;

    /// A click on a dot shows the run this long before its news.
    private static final long BEFORE_NEWS_MS = 2_000;

    /// The maximum number of problems in the tooltip. It lists the newest.
    private static final int TROUBLES_NAMED_MAX = 8;

    /// A fork, or news.
    ///
    /// @param ms in the shown run's time
    /// @param text a sentence
    public record Mark(long ms, String text) {}

    /// A problem and how long it lasted.
    ///
    /// @param toMs [#LASTS] when it is not over
    /// @param text a short label
    public record TroubleSpan(long fromMs, long toMs, String text) {
        public static final long LASTS = Long.MAX_VALUE;
    }

    private final Slider slider = SafeControls.guard(new Slider(0, 1, 1));
    private final Tooltip tip = new Tooltip();
    private final List<Region> signs = new ArrayList<>();
    private List<Mark> marks = List.of();
    private final List<Region> bars = new ArrayList<>();
    private List<TroubleSpan> troubles = List.of();
    private final List<Region> dots = new ArrayList<>();
    private List<Mark> news = List.of();
    private long firstMs;
    private long lastMs;

    public RunSlider() {
        slider.setTooltip(tip);
        LiveText.keep(tip.textProperty(), RunSlider::purpose);
        getChildren().add(slider);
    }

    /// Creates the dot for news. A click moves the slider to shortly before the news, so that Play
    /// shows it happen.
    private Region dot(Mark mark) {
        Region dot = new Region();
        dot.getStyleClass().add("v-time-news");
        dot.setAccessibleText(mark.text());
        Tooltip.install(dot, new Tooltip(mark.text()));
        dot.setOnMouseClicked(event -> slider.setValue(share(mark.ms() - BEFORE_NEWS_MS)));
        return dot;
    }

    private double share(long ms) {
        return Math.clamp((double) (ms - firstMs) / Math.max(1, lastMs - firstMs), 0, 1);
    }

    Slider slider() {
        return slider;
    }

    void show(List<Mark> now, List<TroubleSpan> wrong, List<Mark> told, long first, long last) {
        if (!now.equals(marks) || !wrong.equals(troubles) || !told.equals(news)) {
            news = told;
            dots.clear();
            told.forEach(each -> dots.add(dot(each)));
            marks = now;
            troubles = wrong;
            signs.clear();
            bars.clear();
            StringBuilder words = new StringBuilder(purpose());
            for (Mark mark : marks) {
                signs.add(sign(mark));
                words.append('\n')
                        .append(NumberFormats.minutes(mark.ms() - first, 0))
                        .append("  ")
                        .append(mark.text());
            }
            StringBuilder trouble = new StringBuilder();
            for (int i = 0; i < troubles.size(); i++) {
                bars.add(bar(troubles.get(i)));
                if (i >= troubles.size() - TROUBLES_NAMED_MAX) {
                    trouble.append('\n')
                            .append(NumberFormats.minutes(troubles.get(i).fromMs() - first, 0))
                            .append("  ")
                            .append(troubles.get(i).text());
                }
            }
            words.append(trouble);
            slider.setAccessibleHelp(trouble.isEmpty() ? null : say("Problems:") + trouble);
            tip.setText(words.toString());
            getChildren().setAll(slider);
            getChildren().addAll(bars);
            getChildren().addAll(signs);
            getChildren().addAll(dots);
        }
        if (!(marks.isEmpty() && troubles.isEmpty() && news.isEmpty())
                && (first != firstMs || last != lastMs)) {
            requestLayout();
        }
        firstMs = first;
        lastMs = last;
    }

    /// Creates the mark of a fork. It covers the thumb, but lets mouse events through.
    private static Region sign(Mark mark) {
        Region sign = new Region();
        sign.getStyleClass().add("v-time-fork");
        sign.setAccessibleText(mark.text());
        sign.setMouseTransparent(true);
        return sign;
    }

    private static Region bar(TroubleSpan trouble) {
        Region bar = new Region();
        bar.getStyleClass().add("v-time-trouble");
        bar.setAccessibleText(trouble.text());
        bar.setMouseTransparent(true);
        return bar;
    }

    @Override
    protected void layoutChildren() {
        slider.resizeRelocate(0, 0, getWidth(), getHeight());
        Node thumb = slider.lookup(".thumb");
        double inset = (thumb instanceof Region drawn ? drawn.getWidth() : THUMB_WIDTH) / 2;
        double length = Math.max(1, lastMs - firstMs);
        double room = getWidth() - 2 * inset;
        for (int i = 0; i < bars.size(); i++) {
            double from = Math.clamp((troubles.get(i).fromMs() - firstMs) / length, 0, 1) * room;
            double to = Math.clamp((troubles.get(i).toMs() - firstMs) / length, 0, 1) * room;
            bars.get(i)
                    .resizeRelocate(
                            snapPositionX(inset + Math.min(from, room - BAR_WIDTH_MIN)),
                            0,
                            Math.max(BAR_WIDTH_MIN, to - from),
                            BAR_HEIGHT);
        }
        for (int i = 0; i < dots.size(); i++) {
            dots.get(i)
                    .resizeRelocate(
                            snapPositionX(inset + share(news.get(i).ms()) * room - DOT / 2),
                            snapPositionY(getHeight() / 2 + DOT / 2),
                            DOT,
                            DOT);
        }
        for (int i = 0; i < signs.size(); i++) {
            double at = Math.clamp((marks.get(i).ms() - firstMs) / length, 0, 1);
            double x = inset + at * (getWidth() - 2 * inset) - TRUNK_X;
            double y = (getHeight() - MARK_HEIGHT) / 2;
            signs.get(i)
                    .resizeRelocate(snapPositionX(x), snapPositionY(y), MARK_WIDTH, MARK_HEIGHT);
        }
    }

    @Override
    protected double computeMinWidth(double height) {
        return 0;
    }

    @Override
    protected double computePrefWidth(double height) {
        return slider.prefWidth(height);
    }

    @Override
    protected double computePrefHeight(double width) {
        return slider.prefHeight(width);
    }

    private static String purpose() {
        return say(
                "Go to any moment of this run (%s, %s)",
                Command.EARLIER.keyText(), Command.LATER.keyText());
    }
}
