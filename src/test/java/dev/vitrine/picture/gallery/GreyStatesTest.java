package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Picture;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.awt.image.BufferedImage;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/// A replica's state on the stage is visible without colour: in grey, no two states look the same.
class GreyStatesTest {
    /// Of 255, on average over what is compared: enough that two beside one another are seen as
    /// two.
    private static final double APART_MIN = 12;

    private static final double WIDTH = 1_280;
    private static final double WORD_WIDTH = 64;

    /// The broker that has the replica of each topic in this state.
    private static final Map<String, Integer> STATES = states();

    private static Map<String, Integer> states() {
        Map<String, Integer> states = new LinkedHashMap<>();
        states.put("LEADER", 1);
        states.put("IN_SYNC", 2);
        states.put("OUT_OF_SYNC", 3);
        states.put("GONE", 4);
        return states;
    }

    /// A topic for each hue, its one partition in each state on another broker.
    private static ClusterScript tape() {
        ClusterScript script = new ClusterScript();
        script.nodes(4);
        script.controller(1, 1);
        List<Integer> replicas = List.of(1, 2, 3, 4);
        for (int hue = 0; hue < Colour.HUES; hue++) {
            script.topic("t" + hue, List.of(replicas));
            script.grow("t" + hue, 0, 20);
        }

        script.end(4, Event.Ending.KILLED);
        for (int hue = 0; hue < Colour.HUES; hue++) {
            script.partition("t" + hue, 0, List.of(1, 2), 1);
        }
        script.pass(5_000);
        return script;
    }

    /// A picture in grey, and what is on it.
    private record Seen(Drawing drawing, BufferedImage pixels) {
        static Seen of(ClusterScript script, ZoomLevel level, Theme theme, double height) {
            return Fx.on(() -> {
                Drawing drawing =
                        Stages.detailed(level)
                                .draw(
                                        new DrawingInput(
                                                script.snapshot(),
                                                script.nowMs(),
                                                WIDTH,
                                                height,
                                                DrawingInput.TRAVEL_MS,
                                                null,
                                                theme.palette()),
                                        new FontMeasure());
                return new Seen(
                        drawing,
                        Picture.pixels(
                                Picture.of(
                                        Stages.detailed(level),
                                        script.snapshot(),
                                        script.nowMs(),
                                        null,
                                        theme,
                                        WIDTH,
                                        height,
                                        1)));
            });
        }

        Box replica(int hue, int node) {
            String id = "replica-t" + hue + "-0@" + node;
            return Objects.requireNonNull(drawing.element(id), id).bounds();
        }

        private double grey(double x, double y) {
            int rgb = pixels.getRGB((int) Math.round(x), (int) Math.round(y));
            return 0.21 * (rgb >> 16 & 255) + 0.71 * (rgb >> 8 & 255) + 0.07 * (rgb & 255);
        }

        /// How far two places are apart on average.
        double apart(Box one, Box other) {
            int width = (int) Math.min(one.width(), other.width());
            int height = (int) Math.min(one.height(), other.height());
            double sum = 0;
            for (int y = 0; y < height; y++) {
                for (int x = 0; x < width; x++) {
                    sum +=
                            Math.abs(
                                    grey(one.x() + x, one.y() + y)
                                            - grey(other.x() + x, other.y() + y));
                }
            }
            return sum / (width * height);
        }
    }

    /// Compares each two states of each hue.
    private static void assertApart(Seen seen, Theme theme, Comparing comparing) {
        for (int hue = 0; hue < Colour.HUES; hue++) {
            for (Map.Entry<String, Integer> one : STATES.entrySet()) {
                for (Map.Entry<String, Integer> other : STATES.entrySet()) {
                    if (one.getValue() < other.getValue()) {
                        assertThat(
                                        comparing.apart(
                                                seen.replica(hue, one.getValue()),
                                                seen.replica(hue, other.getValue())))
                                .as("%s and %s of hue %d in %s", one, other, hue, theme)
                                .isGreaterThan(APART_MIN);
                    }
                }
            }
        }
    }

    private interface Comparing {
        double apart(Box one, Box other);
    }

    @ParameterizedTest
    @EnumSource(Theme.class)
    void dotsInDifferentStatesDifferInGrey(Theme theme) {
        Seen seen = Seen.of(tape(), ZoomLevel.MATRIX, theme, 800);
        assertThat(seen.replica(0, 1).width()).isEqualTo(14);
        assertApart(seen, theme, seen::apart);
    }

    /// By the look of its cell, or by its words.
    @ParameterizedTest
    @EnumSource(Theme.class)
    void rowsInDifferentStatesDifferInGrey(Theme theme) {
        for (ZoomLevel level : List.of(ZoomLevel.ROWS, ZoomLevel.LANES)) {
            Seen seen = Seen.of(tape(), level, theme, 1_200);
            assertApart(
                    seen,
                    theme,
                    (one, other) ->
                            Math.max(
                                    seen.apart(half(one, 0), half(other, 0)),
                                    seen.apart(half(one, 1), half(other, 1))));
        }
    }

    /// The beginning of its upper half, or its lower half. A tall row has words above its cells.
    private static Box half(Box replica, int index) {
        double height = replica.height() / 2;
        return new Box(
                replica.x(),
                replica.y() + index * height,
                index == 0 ? WORD_WIDTH : replica.width(),
                height);
    }
}
