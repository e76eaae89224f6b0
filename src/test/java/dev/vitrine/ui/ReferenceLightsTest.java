package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.presenter.LessonModel;

import javafx.css.PseudoClass;
import javafx.event.Event;
import javafx.event.EventType;
import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.input.PickResult;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;

/// The mouse on a phrase lights its element, and the mouse on the element lights the phrase.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class ReferenceLightsTest {
    private static final String CARD = "broker-1";
    private static final Reference BROKER =
            new Reference(
                    "Look at ",
                    "this broker",
                    ".",
                    false,
                    "1",
                    null,
                    List.of(new Target.OfThing(new Subject.OfNode(1))),
                    null);

    @Test
    void phraseAndElementLightEachOther() {
        Snapshot snapshot = Fx.on(() -> Exhibits.named("stage-lesson-two-groups")).snapshot();
        LessonLibrary library = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        LessonScreen screen = Fx.on(() -> new LessonScreen(1_280, 720));
        Fx.on(() -> {
            LessonModel model = screen.window().lesson();
            model.begin(library.read(library.find("first-record").orElseThrow()));
            model.stepProperty().set(1);
            model.references().allProperty().set(List.of(BROKER));
            model.narrationProperty().set(BROKER.text());
            screen.window().layout().show(snapshot, snapshot.atMs());
            CannedWindow.settle(screen.window());
            Node phrase = screen.window().layout().view().lookup(".v-phrase");
            Node text = phrase.getParent();
            assertThat(hasRing(screen)).isFalse();

            Bounds words = phrase.lookup(".v-phrase-tint").getBoundsInParent();
            Point2D onWords = new Point2D(words.getCenterX(), words.getCenterY());
            fire(text, MouseEvent.MOUSE_MOVED, onWords);
            assertThat(hasRing(screen)).isTrue();
            fire(text, MouseEvent.MOUSE_EXITED, onWords);
            assertThat(hasRing(screen)).isFalse();

            Point2D onCard = Objects.requireNonNull(screen.stage().centreOf(CARD));
            fire(screen.stage(), MouseEvent.MOUSE_MOVED, onCard);
            assertThat(phrase.getPseudoClassStates()).contains(PseudoClass.getPseudoClass("lit"));
            fire(screen.stage(), MouseEvent.MOUSE_MOVED, Point2D.ZERO);
            assertThat(phrase.getPseudoClassStates())
                    .doesNotContain(PseudoClass.getPseudoClass("lit"));
            screen.window().close();
            return screen;
        });
    }

    /// Whether a line goes around the card.
    private static boolean hasRing(LessonScreen screen) {
        Box card = Objects.requireNonNull(screen.stage().drawing().element(CARD)).bounds();
        return screen.stage().drawing().shapes().stream()
                .anyMatch(shape ->
                        shape instanceof Shape.Plate plate
                                && plate.fill() == null
                                && plate.box().contains(card));
    }

    /// @param at in the node
    private static void fire(Node node, EventType<MouseEvent> type, Point2D at) {
        Point2D inScene = node.localToScene(at);
        double x = inScene.getX();
        double y = inScene.getY();
        Event.fireEvent(
                node,
                new MouseEvent(
                        type,
                        x,
                        y,
                        x,
                        y,
                        MouseButton.NONE,
                        0,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        false,
                        new PickResult(node, x, y)));
    }
}
