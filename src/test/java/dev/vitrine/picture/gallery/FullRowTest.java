package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;
import java.util.stream.LongStream;

/// A text refers to more signs than a low row has lines for.
final class FullRowTest extends GridLesson {

    private static final int SEEDS = Sweep.of(100, 10);

    static LongStream seeds() {
        return LongStream.range(0, SEEDS);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void theCommittedOffsetStaysAtTheLeader(long seed) {
        RandomGenerator random = new SplittableRandom(seed);
        width = random.nextInt(1_000, 1_400);
        height = random.nextInt(300, 440);
        int row = random.nextInt(3);
        script.grow("orders", row, 5);
        script.commit("kitchen", new TopicPartition("orders", row), random.nextInt(11, 14));
        script.pass(100);
        for (String cook : new String[] {"ann", "ben"}) {
            script.consumer(cook, "orders", "kitchen", Map.of("failsOn", "s"));
            script.emit(
                    new Event.ClientStopped(
                            Event.OUTSIDE,
                            script.nowMs(),
                            cook,
                            new Reason.ClientFailed("ProcessingException", "")));
        }
        kitchen();
        Subject partition = new Subject.OfPartition("orders", row);
        refer(Sign.LAG, null, partition);
        refer(Sign.FAILURE, null, partition);
        refer(Sign.COMMITTED, null, partition);
        for (Sign more : new Sign[] {Sign.POSITION, Sign.HIGH_WATERMARK, Sign.VALUE}) {
            if (random.nextInt(3) == 0) {
                refer(more, null, partition);
            }
        }

        Drawing drawing = draw();

        Box leader = box(drawing, "replica-orders-" + row + "@" + (row + 1));
        assertThat(pointedAt(drawing, "committed-orders-" + row + "-kitchen"))
                .isBetween(leader.x(), leader.right());
    }

    /// A callout points with its line. A sign without one is about the place where it stands.
    private static double pointedAt(Drawing drawing, String id) {
        Box sign = box(drawing, id);
        Paint colour = Paint.of(((SignMeaning) drawing.element(id).value()).colour());
        return drawing.shapes().stream()
                .filter(Shape.Line.class::isInstance)
                .map(Shape.Line.class::cast)
                .filter(line -> line.paint().equals(colour))
                .filter(line ->
                        line.x1() == line.x2() && sign.x() < line.x1() && line.x1() < sign.right())
                .filter(line ->
                        Math.abs(line.y1() - sign.bottom()) <= 1
                                || Math.abs(line.y2() - sign.y()) <= 1)
                .mapToDouble(Shape.Line::x1)
                .findFirst()
                .orElse(sign.centreX());
    }

    private static Box box(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id).bounds();
    }
}
