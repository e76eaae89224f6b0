package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.LagText;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;

/// The lag of a group in the last minute, as a bar for each second. It stands below the producers
/// in a chapter that refers to it.
record LagChart(GroupView group, String name) implements ColumnItem {

    private static final double HEIGHT = 150;
    private static final double PADDING = 9;
    private static final double RADIUS = 4;
    private static final int CHARTS_MAX = 2;

    /// The minimum time span of the chart's width.
    private static final int SECONDS_MIN = 15;

    static List<LagChart> all(StageScene scene) {
        List<Reference> named =
                scene.chapterNeeds().references().stream()
                        .filter(each -> each.sign() == Sign.LAG_CHART)
                        .toList();
        return scene.groups().stream()
                .filter(group ->
                        named.stream()
                                .anyMatch(each ->
                                        each.things().isEmpty()
                                                || each.subjects()
                                                        .contains(
                                                                new Subject.OfGroup(group.name()))))
                .limit(CHARTS_MAX)
                .map(group -> new LagChart(group, scene.nameOf(group.name())))
                .toList();
    }

    /// The total lag of all partitions for each second, oldest first. A sample is unknown if the
    /// lag of one partition is unknown.
    List<Long> samples() {
        List<GroupHistory.LagSeries> all = group.past().lags();
        int seconds = all.stream().mapToInt(each -> each.samples().size()).min().orElse(0);
        return IntStream.range(0, seconds)
                .mapToObj(second -> {
                    List<Long> lags =
                            all.stream()
                                    .map(GroupHistory.LagSeries::samples)
                                    .map(each -> each.get(each.size() - seconds + second))
                                    .toList();
                    return lags.contains(Snapshot.Lag.UNKNOWN)
                            ? Snapshot.Lag.UNKNOWN
                            : lags.stream().mapToLong(Long::longValue).sum();
                })
                .dropWhile(lag -> lag == Snapshot.Lag.UNKNOWN)
                .toList();
    }

    @Override
    public double height() {
        return HEIGHT;
    }

    @Override
    public void draw(DrawingBuilder drawing, Box box, Highlight highlight, ClientPlaces places) {
        try (var _ = drawing.as(ShapeKey.ofGroup(group.name()).part("lag"))) {
            draw(drawing, box);
        }
    }

    private void draw(DrawingBuilder drawing, Box box) {
        Colour colour = ClientColours.colour(group);
        Paint ground = Paint.of(Colour.CARD);
        drawing.add(new Shape.Plate(box, RADIUS, ground, Paint.of(colour), 1, Shape.Dash.SOLID));
        Box inner = box.inset(PADDING);
        double line = CardPart.Line.HEIGHT;
        String title = say("lag of %s: %s", name, LagText.total(group.lags()));
        CardPart.Line.of(title, TextStyle.STRONG, colour)
                .draw(drawing, new Box(inner.x(), inner.y(), inner.width(), line), ground);
        List<Long> samples = samples();
        Box plot =
                new Box(
                        inner.x(),
                        inner.y() + line + PADDING,
                        inner.width(),
                        inner.height() - 2 * line - PADDING);
        if (!samples.isEmpty()) {
            double most = Math.max(1, Collections.max(samples));
            double width = plot.width() * samples.size() / Math.max(SECONDS_MIN, samples.size());
            List<Double> heights = samples.stream().map(lag -> lag < 0 ? -1 : lag / most).toList();
            drawing.add(
                    new Shape.Bars(
                            new Box(plot.x(), plot.y(), width, plot.height()),
                            heights,
                            Paint.of(colour)));
            String time = say("the last %s s", samples.size()) + " →";
            CardPart.Line.of(time, TextStyle.SMALL, Colour.MUTED)
                    .draw(
                            drawing,
                            new Box(inner.x(), plot.bottom() + 2, inner.width(), line),
                            ground);
        }
        drawing.sign(
                "lag-chart-" + group.name(),
                title,
                box,
                SignMeaning.of(Sign.LAG_CHART, colour, new Subject.OfGroup(group.name())));
    }
}
