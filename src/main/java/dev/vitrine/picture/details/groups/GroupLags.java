package dev.vitrine.picture.details.groups;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.LagSeries;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.LagText;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.ToIntFunction;

/// Draws the lag of each partition, all on one scale.
final class GroupLags {
    private static final double HEAD = 32;
    private static final double ROW = 20;
    private static final double BAR_HEIGHT = 15;
    private static final double BAR_PITCH_MIN = 2;
    private static final double BAR_PITCH_MAX = 4;
    private static final double NAME_WIDTH = 76;
    private static final double NUMBER_WIDTH = 52;
    private static final int ROWS_MIN = 3;
    private static final Paint GROUND = Paint.of(Colour.STAGE);

    private final DrawingBuilder drawing;
    private final GroupView group;
    private final Box box;
    private final ToIntFunction<TopicPartition> hue;
    private final List<LagSeries> shown;
    private final int hidden;

    /// @param area the available bounds; if not all partitions fit, the partitions with the most
    ///   lag are shown
    GroupLags(
            DrawingBuilder drawing, GroupView group, Box area, ToIntFunction<TopicPartition> hue) {
        this.drawing = drawing;
        this.group = group;
        this.box = area;
        this.hue = hue;
        List<LagSeries> all = group.past().lags();
        int room = Math.max(ROWS_MIN, (int) ((area.height() - HEAD) / ROW));
        int count = all.size() <= room ? all.size() : Math.max(1, room - 1);
        List<LagSeries> most = new ArrayList<>(all);
        if (count < all.size()) {
            most.sort(Comparator.comparingLong(GroupLags::now).reversed());
        }
        most = new ArrayList<>(most.subList(0, count));
        most.sort(Comparator.comparing(LagSeries::id));
        this.shown = most;
        this.hidden = group.lags().size() - count;
    }

    private static long now(LagSeries series) {
        return series.samples().isEmpty() ? Lag.UNKNOWN : series.samples().getLast();
    }

    double height() {
        return HEAD + (shown.size() + (hidden > 0 ? 1 : 0)) * ROW;
    }

    void draw() {
        drawing.label(
                box.x(),
                box.y() + 7,
                say("LAG BY PARTITION"),
                TextStyle.SMALL_STRONG,
                Colour.MUTED,
                GROUND);
        double barsWidth = Math.max(20, box.width() - NAME_WIDTH - NUMBER_WIDTH);
        double pitch =
                Math.clamp(
                        Math.floor(barsWidth / GroupHistory.LAG_SAMPLES_MAX),
                        BAR_PITCH_MIN,
                        BAR_PITCH_MAX);
        int samples = (int) Math.min(GroupHistory.LAG_SAMPLES_MAX, barsWidth / pitch);
        long most = scale(samples);
        String words =
                shown.stream().allMatch(series -> now(series) == Lag.UNKNOWN)
                        ? LagText.missing(group.lags())
                        : say(
                                "full height: %s {record|records} · last %s s",
                                NumberFormats.grouped(most),
                                samples * GroupHistory.LAG_SAMPLE_MS / 1_000);
        drawing.label(
                box.x(),
                box.y() + 22,
                drawing.fit(words, box.width(), TextStyle.SMALL),
                TextStyle.SMALL,
                Colour.MUTED,
                GROUND);
        double y = box.y() + HEAD;
        for (LagSeries series : shown) {
            row(series, y, pitch, samples, most);
            y += ROW;
        }
        if (hidden > 0) {
            drawing.label(
                    box.x(),
                    y + ROW / 2,
                    drawing.fit(
                            say("+ %s partitions with less lag", hidden),
                            box.width(),
                            TextStyle.SMALL),
                    TextStyle.SMALL,
                    Colour.MUTED,
                    GROUND);
        }
    }

    /// A round number that is at least the highest lag.
    private long scale(int samples) {
        long most = 1;
        for (LagSeries series : shown) {
            for (long lag : last(series, samples)) {
                most = Math.max(most, lag);
            }
        }
        long unit = 1;
        while (unit * 10 < most) {
            unit *= 10;
        }
        for (long round : new long[] {unit, 2 * unit, 3 * unit, 5 * unit}) {
            if (round >= most) {
                return round;
            }
        }
        return 10 * unit;
    }

    private static List<Long> last(LagSeries series, int samples) {
        List<Long> all = series.samples();
        return all.subList(Math.max(0, all.size() - samples), all.size());
    }

    private void row(LagSeries series, double y, double pitch, int samples, long most) {
        double middle = y + ROW / 2;
        int colour = hue.applyAsInt(series.id());
        String name = drawing.fit(series.id(), NAME_WIDTH - 8, TextStyle.SMALL);
        drawing.label(box.x(), middle, name, TextStyle.SMALL, Colour.hueText(colour), GROUND);
        List<Long> lags = last(series, samples);
        double x = box.right() - NUMBER_WIDTH - samples * pitch;
        if (!lags.isEmpty()) {
            List<Double> heights = lags.stream().map(lag -> (double) lag / most).toList();
            double width = lags.size() * pitch;
            drawing.add(
                    new Shape.Bars(
                            new Box(
                                    x + samples * pitch - width,
                                    Math.round(middle + 7 - BAR_HEIGHT),
                                    width,
                                    BAR_HEIGHT),
                            heights,
                            Paint.of(Colour.hue(colour))));
        }
        double floor = Math.round(middle + 7);
        drawing.add(
                new Shape.Line(
                        x, floor, x + samples * pitch, floor, 1, Paint.of(Colour.CARD_BORDER)));
        long now = now(series);
        String number = LagText.number(now);
        drawing.labelRight(
                box.right(),
                middle,
                drawing.fit(number, NUMBER_WIDTH - 6, TextStyle.SMALL),
                TextStyle.SMALL,
                Colour.TEXT,
                GROUND);
        drawing.add(
                new DrawnElement(
                        "groups-lag-" + series.id(),
                        DrawnElement.Role.PARTITION,
                        series.id().toString(),
                        number,
                        say(
                                now == Lag.UNKNOWN
                                        ? "%s: group %s has committed no offset yet"
                                        : "%s: group %s is %s {record|records} behind",
                                series.id(),
                                group.name(),
                                number),
                        new Box(box.x(), y, box.width(), ROW),
                        new Subject.OfPartition(series.id().topic(), series.id().partition())));
    }
}
