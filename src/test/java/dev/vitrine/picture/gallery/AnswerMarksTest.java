package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Spot;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.frames.AnswerMarks;
import dev.vitrine.picture.scene.StageAnswers;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.picture.words.ShownQuestion.Choice;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;

import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;

final class AnswerMarksTest {
    private static final Subject ORDERS = new Subject.OfPartition("orders", 0);

    private static final ShownQuestion OFFSET =
            new ShownQuestion(
                    "Which offset?",
                    List.of(),
                    LongStream.rangeClosed(0, 11).mapToObj(at -> new Spot(ORDERS, at)).toList(),
                    null,
                    null,
                    "",
                    null);

    private static final ShownQuestion BROKER =
            ShownQuestion.of(
                    "Which broker?",
                    List.of(
                            new Choice("None", 0, null),
                            new Choice("Broker 1", 1, new Subject.OfNode(1)),
                            new Choice("Broker 2", 2, new Subject.OfNode(2))));

    private final ClusterScript script = new ClusterScript();

    AnswerMarksTest() {
        script.nodes(2);
        script.controller(1, 1);
        script.topic("orders", List.of(List.of(1, 2)));
        script.grow("orders", 0, 3);
    }

    private Drawing draw(ShownQuestion asked, Long selected) {
        StageLayout stage = Stages.detailed();
        stage.setOptions(
                new StageOptions(
                        true,
                        EnumSet.allOf(Term.class),
                        List.of(),
                        List.of(),
                        List.of(),
                        null,
                        StageAnswers.of(asked, selected)));
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        1_150,
                        440,
                        DrawingInput.TRAVEL_MS,
                        null,
                        Theme.LIGHT.palette());
        return Fx.on(() -> stage.draw(input, new FontMeasure()));
    }

    private static Box box(Drawing drawing, Spot spot) {
        return AnswerMarks.boxes(spot, drawing.elements()).getFirst();
    }

    private static long clicked(Drawing drawing, ShownQuestion asked, Box box) {
        DrawnElement element = drawing.at(box.centreX(), box.centreY());
        return asked.answerAt(element.action().node()).orElseThrow();
    }

    @Test
    void eachOffsetCanBeClickedAlsoBeyondTheEndOfTheLog() {
        Drawing drawing = draw(OFFSET, null);

        for (Spot spot : OFFSET.offsets()) {
            assertThat(clicked(drawing, OFFSET, box(drawing, spot))).isEqualTo(spot.offset());
        }
        assertThat(drawing.element("answer-11").tip()).contains("orders-0, offset 11");
    }

    @Test
    void noOffsetIsOfferedWhenSomeHaveLeftTheStage() {
        script.grow("orders", 0, 20);

        assertThat(draw(OFFSET, null).element("answer-11")).isNull();
    }

    @Test
    void clickOnTheLogOfABrokerChoosesThatBroker() {
        Drawing drawing = draw(BROKER, null);

        assertThat(clicked(drawing, BROKER, drawing.element("replica-orders-0@2").bounds()))
                .isEqualTo(2);
    }

    @Test
    void hintStandsAtNoAnswer() {
        script.producer("shop", "orders", Map.of());

        for (ShownQuestion asked : List.of(OFFSET, BROKER)) {
            Drawing drawing = draw(asked, null);
            Box hint =
                    drawing.labels().stream()
                            .filter(each -> each.text().startsWith("click"))
                            .findFirst()
                            .orElseThrow(() -> new AssertionError("no hint: " + asked.text()))
                            .box();

            assertThat(asked.spots().values())
                    .noneMatch(spot -> box(drawing, spot).inset(-30).overlaps(hint));
        }
    }

    @Test
    void signOfTheExplanationAtAnAnswerWaitsForTheStudent() {
        List<Reference> explained = List.of(valueOfOffsetOne(true));
        List<Reference> narrated = List.of(valueOfOffsetOne(false));

        assertThat(signs(OFFSET, explained)).isEmpty();
        assertThat(signs(OFFSET.answer(2).reveal(1, "1"), explained)).hasSize(1);
        assertThat(signs(OFFSET, narrated)).hasSize(1);
    }

    @Test
    void signThatTellsWhyWaitsForAnAnswerWithoutAPlace() {
        ShownQuestion why = ShownQuestion.of("Why?", List.of(new Choice("So.", 0, null)));
        List<Reference> explained =
                List.of(
                        new Reference(
                                "",
                                "it",
                                "",
                                true,
                                "",
                                Sign.CONTINUED,
                                List.of(new Target.OfThing(ORDERS)),
                                null));

        assertThat(signs(why, explained)).isEmpty();
        assertThat(signs(why.answer(0), explained)).hasSize(1);
    }

    private static Reference valueOfOffsetOne(boolean isResult) {
        List<Target> things = List.of(new Target.OfThing(ORDERS));
        return new Reference("", "it", "", isResult, "", Sign.VALUE, things, new Range(1, 2));
    }

    /// The references that the stage draws signs for.
    private static List<Reference> signs(ShownQuestion asked, List<Reference> references) {
        StageAnswers answers = StageAnswers.of(asked, null);
        return new StageOptions(true, Set.of(), List.of(), List.of(), references, null, answers)
                .references();
    }

    @Test
    void selectedAnswerIsMarkedAndNotJudged() {
        Drawing drawing = draw(OFFSET, 4L);

        assertThat(drawing.element("own-answer").text()).isEqualTo("your answer");
        assertThat(drawing.element("right-answer")).isNull();
    }

    @Test
    void wrongAnswerStandsBesideTheRightOne() {
        Drawing drawing = draw(OFFSET.answer(10).reveal(9, "9"), null);

        Box own = drawing.element("own-answer").bounds();
        Box right = drawing.element("right-answer").bounds();
        assertThat(box(drawing, new Spot(ORDERS, 10)).centreX()).isBetween(own.x(), own.right());
        assertThat(box(drawing, new Spot(ORDERS, 9)).centreX()).isBetween(right.x(), right.right());
        assertThat(own.overlaps(right)).isFalse();
        assertThat(drawing.element("answer-0")).isNull();
    }

    @Test
    void rightAnswerHasOneMark() {
        Drawing drawing = draw(BROKER.answer(2).reveal(2, "Broker 2"), null);

        assertThat(drawing.element("own-answer").text()).isEqualTo("your answer is right");
        assertThat(drawing.element("right-answer")).isNull();
    }

    @Test
    void answerWithoutAPlaceLeavesOnlyTheRightOne() {
        Drawing drawing = draw(BROKER.answer(0).reveal(1, "Broker 1"), null);

        assertThat(drawing.element("own-answer")).isNull();
        assertThat(drawing.element("right-answer")).isNotNull();
    }

    @Test
    void resultThatNobodyPredictedHasNoMarks() {
        assertThat(draw(OFFSET.reveal(9, "9"), null)).isEqualTo(draw(null, null));
    }
}
