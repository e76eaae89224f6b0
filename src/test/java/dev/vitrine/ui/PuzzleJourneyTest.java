package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.ui.model.ChallengeModel;
import dev.vitrine.ui.model.ClusterStatus;
import dev.vitrine.ui.offer.Offers;

import javafx.scene.control.ComboBox;
import javafx.scene.control.Labeled;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/// A student meets the rules of a puzzle, wins it by mouse, and prevents the harm.

@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class PuzzleJourneyTest {
    private final OpenWindow open =
            OpenWindow.withLesson(
                    "break-no-orders",
                    new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH));

    @AfterEach
    void close() {
        open.close();
    }

    private void reads(String id, String words) {
        Await.until(
                id + " with " + words,
                () -> open.has(id) && ((Labeled) open.node(id)).getText().contains(words));
    }

    private String refusal(Subject thing, String offer) {
        return new Offers(open.shown(), open.session().run())
                .find(thing, offer)
                .orElseThrow()
                .refusal();
    }

    @Test
    void rulesLimitTheMovesAndUndoGivesOneBack() {
        reads("#puzzle-status", "3 moves left");
        assertThat(refusal(new Subject.OfClient("shop"), "kill"))
                .startsWith("The shop works well.");
        open.offer("topic-orders", "needs", "needs-1");
        reads("#puzzle-status", "2 moves left");
        open.click(open.window().stage(), "crash-cook1");
        reads("#puzzle-status", "1 move left");
        open.offer("broker-3", "network", "cut-from-brokers");
        reads("#puzzle-move-3", "We cut broker 3 off");
        assertThat(refusal(new Subject.OfNode(2), "kill")).startsWith("You have no move left.");
        open.click("#undo");
        reads("#puzzle-status", "1 move left");
        open.click("#puzzle-hint");
        open.click("#puzzle-again");
        reads("#puzzle-status", "3 moves left");
        reads("#puzzle-text", "Hint 1 of 3");
        open.click("#puzzle-skip");
        Await.until("the next lesson", () -> open.window().layout().isShown());
        assertThat(Fx.on(() -> open.window().progress().sheet().isEmpty())).isTrue();
    }

    @Test
    void theOwnMovesAreTheTestOfTheRemedy() {
        reads("#puzzle-status", "3 moves left");
        open.offer("topic-orders", "needs", "needs-3");
        reads("#puzzle-move-1", "min.insync.replicas");
        open.click(open.window().stage(), "kill-2");
        reads("#puzzle-goal", "Done, in 2 moves");
        reads("#news-text", "NOT_ENOUGH_REPLICAS");
        assertThat(Fx.on(() -> open.window().progress().sheet().write()))
                .contains("break-no-orders");

        open.click("#puzzle-prevent");
        open.click("#challenge-strip #main-button");
        Await.until(
                "the same harm",
                () ->
                        open.window().lesson().challenge().stateProperty().get()
                                == ChallengeModel.State.FAILED);
        Fx.on(() -> {
            ((ComboBox<?>) open.node("#change-orders-min-insync-replicas"))
                    .getSelectionModel()
                    .select(1);
            return true;
        });
        open.click("#challenge-strip #main-button");
        reads("#remedy-cost", "only two brokers");
        assertThat(open.shown().isUp(2)).isFalse();
        assertThat(Fx.on(() -> open.window().progress().sheet().challenges())).isEmpty();
    }

    @Test
    void aLostMajorityIsToldInWordsThatWereTaught() {
        reads("#puzzle-status", "3 moves left");
        open.click(open.window().stage(), "kill-2");
        reads("#puzzle-status", "2 moves left");
        open.click(open.window().stage(), "kill-3");
        reads("#news-text", "nobody can choose");
        Await.until("the top bar", () -> !noController().isEmpty());

        assertThat(Fx.on(() -> texts()))
                .filteredOn(each -> each.matches("(?is).*(controller|quorum|generation|fenced).*"))
                .isEmpty();
    }

    private String noController() {
        return ClusterStatus.of(open.window().shown()).noController().text();
    }

    /// What a student reads without opening a panel.
    private List<String> texts() {
        Drawing stage = open.window().stage().drawing();
        return Stream.of(
                        Stream.of(noController()),
                        Stream.of("#news-text", "#news-more")
                                .map(id -> ((Labeled) open.node(id)).getText()),
                        stage.labels().stream().map(Shape.Label::text),
                        stage.elements().stream().map(DrawnElement::tip))
                .flatMap(each -> each)
                .toList();
    }
}
