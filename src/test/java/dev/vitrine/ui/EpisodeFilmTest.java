package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.ActionKind;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.picture.playback.SlowMotion;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.FilmStrip.Frame;
import dev.vitrine.ui.common.WindowPreferences.Motion;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Films of failovers, a return and rebalances in free play, frame by frame. The checks read only
/// shapes and texts, as a viewer does.
@Tag("slow")
final class EpisodeFilmTest {

    /// Broker 2 leads orders-1 and is the controller. It is killed, and starts again after eight
    /// seconds.
    private static final Path KILL = Path.of("src/test/resources/released/de1588d1/run.vitrine");

    private static final TopicPartition FAILING = new TopicPartition("orders", 1);
    private static final Duration QUICK = Duration.ofMillis(7_500);

    /// The largest part of its way that a thing covers in one frame.
    private static final double STEP_MAX = 0.2;

    /// A shorter way is no movement.
    private static final double WAY_MIN = 60;

    private static final long EPISODE_MS = 4_200;
    private static final long SENTENCE_MS_MIN = 2_000;

    private static FilmStrip failover(Duration length, Consumer<VitrineWindow> setUp) {
        return FilmStrip.from(KILL, Event.NodeEnded.class::isInstance, length, setUp);
    }

    private static void quickly(VitrineWindow window) {
        window.view.playback().setSlowMotion(SlowMotion.NEVER);
    }

    @Test
    void inTheGridTheBadgeSlidesAndTheWireSwings() {
        List<Frame> frames = failover(QUICK, EpisodeFilmTest::quickly).frames();

        assertMovesEvenly(frames, drawing -> badge(drawing).map(Box::x));
        // At rest, the end of the wire steps to each new record.
        assertMovesEvenly(
                frames.stream().filter(each -> each.atMs() <= EPISODE_MS).toList(),
                EpisodeFilmTest::endOfLane);
    }

    @Test
    void onCardsTheBadgeSlidesAndTheWireSwings() {
        List<Frame> frames =
                failover(
                                QUICK,
                                window -> {
                                    quickly(window);
                                    window.view.layout().open(FAILING);
                                })
                        .frames();

        assertMovesEvenly(frames, drawing -> labels(drawing, "leader").findFirst().map(Box::y));
        assertMovesEvenly(frames, EpisodeFilmTest::endOfWire);
    }

    @Test
    void theKilledBrokerChangesAtOnce() {
        Frame frame = failover(Duration.ofMillis(200), _ -> {}).frames().getLast();

        Box column = frame.drawing().element("broker-2").bounds();
        assertThat(frame.drawing().shapes())
                .anyMatch(each ->
                        each instanceof Shape.Plate plate
                                && plate.box().x() == column.x()
                                && plate.box().y() == column.y()
                                && Paint.of(Colour.DEAD_CARD).equals(plate.fill()));
    }

    @Test
    void noRowThatTakesNoPartGainsAText() {
        List<Frame> frames = failover(Duration.ofMillis(3_500), EpisodeFilmTest::quickly).frames();
        Drawing calm =
                FilmStrip.from(KILL, Event.ActionBegan.class::isInstance, Duration.ZERO)
                        .frames()
                        .getFirst()
                        .drawing();

        for (String row : List.of("orders-0", "orders-2")) {
            assertThat(frames.stream().flatMap(each -> notesIn(each.drawing(), row)))
                    .as(row)
                    .isSubsetOf(notesIn(calm, row).toList());
        }
    }

    @Test
    void inSlowMotionEachPhaseHasItsSentenceAndItsMarks() {
        List<Frame> frames = failover(Duration.ofSeconds(26), _ -> {}).frames();

        assertSentencesStay(frames);
        assertThat(frames.stream().map(Frame::sentence).distinct().toList())
                .startsWith(
                        "Broker 2 is dead, so nobody can write or read orders-1.",
                        "Broker 3 asks for votes, gets a majority, and is the new controller.",
                        "The controller waits for a heartbeat from broker 2.",
                        "The controller makes broker 3 the leader of orders-1.",
                        "cook1 and shop ask brokers 1 and 3 who leads now.");
        assertThat(marks(frames))
                .contains("controller", "heartbeat", "no heartbeat", "broker 3 leads orders-1");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void noLabelOfAPhaseCoversATextOrAButton(boolean onCards) {
        Set<String> covered = new TreeSet<>();
        FilmStrip film =
                failover(
                        QUICK,
                        window -> {
                            quickly(window);
                            if (onCards) {
                                window.view.layout().open(FAILING);
                            }
                        });
        for (Frame frame : film.frames()) {
            Drawing drawing = frame.drawing();
            Stream.of("episode-message", "episode-failed", "episode-decision", "episode-ring")
                    .flatMap(id -> Stream.ofNullable(drawing.element(id)))
                    .forEach(mark ->
                            below(mark, drawing)
                                    .forEach(other ->
                                            covered.add(mark.text() + " covers " + other)));
        }

        assertThat(marks(film.frames())).contains("no heartbeat", "broker 3 leads orders-1");
        assertThat(covered).isEmpty();
    }

    /// The texts, buttons and ticks that a mark overlaps.
    private static Stream<String> below(DrawnElement mark, Drawing drawing) {
        Box box = mark.bounds();
        Stream<String> texts =
                drawing.labels().stream()
                        .filter(each -> each.box().overlaps(box))
                        .map(Shape.Label::text);
        Stream<String> signs =
                drawing.elements().stream()
                        .filter(each ->
                                each.role() == DrawnElement.Role.BUTTON
                                        || each.state().equals(Sign.READ.name()))
                        .filter(each -> each.bounds().overlaps(box))
                        .map(DrawnElement::id);
        return Stream.concat(texts, signs).filter(other -> !other.equals(mark.text()));
    }

    @Test
    void withReducedMotionThePhasesRemain() {
        List<Frame> frames =
                failover(
                                QUICK,
                                window -> {
                                    quickly(window);
                                    window.appearance.setMotion(Motion.REDUCED);
                                })
                        .frames();

        assertThat(marks(frames)).contains("controller", "no heartbeat", "broker 3 leads orders-1");
        assertThat(
                        frames.stream()
                                .flatMap(each -> badge(each.drawing()).stream())
                                .map(Box::x)
                                .distinct())
                .hasSize(2);
    }

    @Test
    void aBrokerThatReturnsCopiesAndIsInSync() {
        List<Frame> frames =
                FilmStrip.from(
                                KILL,
                                event ->
                                        event instanceof Event.ActionEnded e
                                                && e.kind() == ActionKind.START,
                                Duration.ofSeconds(15))
                        .frames();

        assertSentencesStay(frames);
        assertThat(frames.stream().map(Frame::sentence).distinct().toList())
                .startsWith(
                        "Broker 2 is back, and starts as a follower.",
                        "Broker 2 copies the records that it has missed.",
                        "Broker 2 is in sync again.");
        assertThat(frames).anyMatch(each -> labels(each.drawing(), "3 of 3 in sync").count() == 3);
        assertThat(marks(frames.subList(frames.size() - 1, frames.size())))
                .as("marks at rest")
                .isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"eager", "cooperative", "consumer"})
    void theCardsOfMembersGrowAndShrink(String protocol) {
        List<Frame> frames =
                FilmStrip.from(
                                Path.of("src/test/resources/truth/film-" + protocol + ".vitrine"),
                                event ->
                                        event instanceof Event.GroupMemberJoined e
                                                && e.clientId().equals("cook3"),
                                Duration.ofSeconds(6),
                                EpisodeFilmTest::quickly)
                        .frames();

        Function<Drawing, Optional<Double>> card =
                drawing -> labels(drawing, "cook3").findFirst().map(Box::y);
        // The new card fades in first.
        assertMovesEvenly(
                frames.stream().dropWhile(each -> card.apply(each.drawing()).isEmpty()).toList(),
                card);
        assertSentencesStay(frames);
        assertThat(marks(frames))
                .contains("coordinator", "I want to join", "you have orders-1")
                .containsAll(
                        switch (protocol) {
                            case "eager" ->
                                    List.of(
                                            "join again",
                                            "you compute the assignment",
                                            "the assignment for all");
                            case "cooperative" ->
                                    List.of(
                                            "join again",
                                            "you compute the assignment",
                                            "give up orders-1");
                            default ->
                                    List.of(
                                            "computes the assignment",
                                            "give up orders-1",
                                            "I have given up orders-1");
                        });
    }

    private static void assertMovesEvenly(
            List<Frame> frames, Function<Drawing, Optional<Double>> place) {
        List<Double> places =
                frames.stream().flatMap(each -> place.apply(each.drawing()).stream()).toList();
        double way = Collections.max(places) - Collections.min(places);
        assertThat(
                        frames.stream()
                                .filter(each -> place.apply(each.drawing()).isEmpty())
                                .map(Frame::atMs)
                                .toList())
                .as("the times of the frames without it")
                .isEmpty();
        assertThat(way).as("its way").isGreaterThan(WAY_MIN);
        assertThat(
                        IntStream.range(1, places.size())
                                .mapToDouble(i -> Math.abs(places.get(i) - places.get(i - 1)) / way)
                                .max()
                                .orElseThrow())
                .as("the largest part of its way in one frame")
                .isLessThanOrEqualTo(STEP_MAX);
    }

    /// The film may end in the last sentence.
    private static void assertSentencesStay(List<Frame> frames) {
        Frame first = frames.getFirst();
        for (Frame each : frames) {
            if (!each.sentence().equals(first.sentence())) {
                assertThat(each.atMs() - first.atMs())
                        .as(first.sentence())
                        .isGreaterThanOrEqualTo(SENTENCE_MS_MIN);
                first = each;
            }
        }
    }

    private static Set<String> marks(List<Frame> frames) {
        return frames.stream()
                .flatMap(each -> each.drawing().elements().stream())
                .filter(each -> each.id().startsWith("episode-"))
                .map(DrawnElement::text)
                .collect(Collectors.toSet());
    }

    private static Stream<Box> labels(Drawing drawing, String text) {
        return LayoutFaults.flat(drawing.shapes()).stream()
                .filter(each -> each instanceof Shape.Label label && label.text().equals(text))
                .map(each -> ((Shape.Label) each).box());
    }

    /// From the names of the partitions to the last broker.
    private static Box row(Drawing drawing, String partition) {
        Box replica = drawing.element("replica-" + partition + "@3").bounds();
        double pitch =
                drawing.element("replica-orders-1@3").bounds().y()
                        - drawing.element("replica-orders-0@3").bounds().y();
        double left = drawing.element("client-shop").bounds().right();
        return new Box(left, replica.y() - 5, replica.right() - left, pitch - 25);
    }

    /// Without offsets and the keys of new records.
    private static Stream<String> notesIn(Drawing drawing, String partition) {
        Box row = row(drawing, partition);
        return LayoutFaults.flat(drawing.shapes()).stream()
                .filter(each -> each instanceof Shape.Label label && row.contains(label.box()))
                .map(each -> ((Shape.Label) each).text())
                .filter(text -> !text.matches("\\d+|[A-Z][a-z]{2}"));
    }

    private static Optional<Box> badge(Drawing drawing) {
        return labels(drawing, "leader")
                .filter(row(drawing, FAILING.toString())::contains)
                .findFirst();
    }

    /// The producer's wire in the grid runs along the top of its row.
    private static Optional<Double> endOfLane(Drawing drawing) {
        Box row = drawing.element("extent-" + FAILING).bounds();
        double brokers = drawing.element("broker-1").bounds().x();
        return drawing.shapes().stream()
                .filter(each ->
                        each instanceof Shape.Path path
                                && path.xs().getFirst() < brokers
                                && path.xs().getLast() > brokers
                                && row.y() <= path.ys().getFirst()
                                && path.ys().getFirst() < row.centreY())
                .map(each -> ((Shape.Path) each).xs().getLast())
                .findFirst();
    }

    private static Optional<Double> endOfWire(Drawing drawing) {
        double shop = drawing.element("client-shop").bounds().right();
        return drawing.shapes().stream()
                .filter(each -> each instanceof Shape.Wire wire && wire.x1() == shop)
                .map(each -> ((Shape.Wire) each).y2())
                .reduce((_, last) -> last);
    }
}
