package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.offer.Offers;

import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// A student meets the rules of a puzzle, wins it by mouse, and prevents the harm.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class PuzzleJourneyTest {
    private final PuzzleStudent student = PuzzleStudent.in("break-no-orders");
    private final OpenWindow open = student.open();

    @AfterEach
    void close() {
        open.close();
    }

    private String refusal(Subject thing, String offer) {
        return new Offers(open.shown(), open.session().run())
                .find(thing, offer)
                .orElseThrow()
                .refusal();
    }

    private void choose(String button, String item) {
        open.click("#move-" + button);
        open.click("#choose-" + item);
    }

    private boolean isDone() {
        return Fx.on(() ->
                open.window()
                        .lessonList()
                        .catalogueProperty()
                        .get()
                        .find("break-no-orders")
                        .orElseThrow()
                        .progress()
                        .done());
    }

    @Test
    void rulesLimitTheMovesAndUndoGivesOneBack() {
        assertThat(refusal(new Subject.OfClient("shop"), "kill"))
                .startsWith("The shop works well.");

        choose("in-sync-orders", "1");
        student.reads("#puzzle-status", "2 moves left");
        open.click("#move-other");
        open.click("#other-cook1");
        open.click("#offered-kill");
        student.reads("#puzzle-status", "1 move left");
        choose("cut-off", "broker-3");
        student.reads("#puzzle-move-3", "We cut broker 3 off");
        assertThat(refusal(new Subject.OfNode(2), "kill")).startsWith("You have no move left.");
        assertThat(refusal(new Subject.OfTopic("orders"), "send-a-record"))
                .as("before its form opens")
                .startsWith("You have no move left.");
        assertThat(new Offers(open.shown(), open.session().run()).additions())
                .noneMatch(Offer::isPossible);

        open.click("#puzzle #second-button");
        student.reads("#puzzle-status", "1 move left");
        open.click("#hint");
        open.click("#start-over");
        student.reads("#puzzle-status", "3 moves left");
        student.reads("#puzzle-text", "Hint 1 of 3");

        open.click("#puzzle-skip");
        Await.until("the next lesson", () -> !student.model().puzzle().isShown());
        assertThat(Fx.on(() -> open.window().progress().sheet().isEmpty())).isTrue();
    }

    @Test
    void theOwnMovesAreTheTestOfTheRemedy() {
        choose("in-sync-orders", "3");
        student.reads("#puzzle-move-1", "min.insync.replicas");
        open.click(open.window().layout().stage(), "kill-2");
        student.reads("#puzzle-status", "Goal reached");
        student.reads("#puzzle-sentence", "because broker 2 is down");
        student.reads("#puzzle-text", "NOT_ENOUGH_REPLICAS");
        assertThat(Fx.on(() -> open.window().progress().sheet().write()))
                .contains("break-no-orders");
        double height = Fx.on(() -> open.window().layout().stage().getHeight());

        open.click("#puzzle #second-button");
        Await.until("the time before the kill", () -> open.window().shown().isUp(2));
        assertThat(open.session().cluster().clock().isPaused()).isTrue();

        student.prevent();
        assertThat(Fx.on(() -> open.window().layout().stage().getHeight())).isEqualTo(height);
        assertThat(student.test(Map.of())).isEqualTo(ChallengeModel.State.FAILED);
        assertThat(isDone()).isFalse();
        assertThat(student.test(Map.of("orders min.insync.replicas", "2")))
                .isEqualTo(ChallengeModel.State.PASSED);
        student.reads("#puzzle-text", "only two brokers");
        assertThat(open.shown().isUp(2)).isFalse();
        assertThat(isDone()).isTrue();
        assertThat(Fx.on(() -> open.window().progress().sheet().challenges())).isEmpty();
    }

    @Test
    void aLostMajorityIsToldInWordsThatWereTaught() {
        open.robot.type(KeyCode.DIGIT2, KeyCode.K);
        student.reads("#puzzle-status", "2 moves left");
        Await.until(
                "the end of broker 2's session",
                () ->
                        open.window().shown().nodes().stream()
                                .anyMatch(node -> node.id() == 2 && node.fenced()));
        DrawingView stage = open.window().layout().stage();
        Mouse.rightClick(() -> {
            Box card = stage.drawing().element("broker-3").bounds();
            return stage.localToScreen(card.x() + 12, card.y() + 6);
        });
        open.click("#offered-kill");
        student.reads("#puzzle-sentence", "stuck, because brokers 2 and 3 are down");

        assertThat(Fx.on(() -> texts(stage.drawing())))
                .filteredOn(each -> each.matches("(?is).*(controller|quorum|generation|fenced).*"))
                .isEmpty();
    }

    /// What a student reads without opening a panel.
    private List<String> texts(Drawing stage) {
        return Stream.of(
                        Stream.of("#puzzle-goal", "#puzzle-sentence", "#puzzle-text")
                                .filter(open::has)
                                .map(id -> ((Labeled) open.node(id)).getText()),
                        stage.labels().stream().map(Shape.Label::text),
                        stage.elements().stream().map(DrawnElement::tip))
                .flatMap(each -> each)
                .toList();
    }
}
