package dev.vitrine.picture.scene;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Majority;

import java.util.List;

/// Chooses whether the separate controllers are on the stage. A chapter that refers only to other
/// subjects omits them, unless their majority is lost.
final class ShownControllers {
    private ShownControllers() {}

    static List<NodeView> of(StageScene scene) {
        List<NodeView> all =
                scene.snapshot().nodes().stream().filter(node -> !node.broker()).toList();
        // If only one step needs the controllers, the cards get their space in the other steps. The
        // grid can spare the space.
        boolean isKept =
                scene.needs() == null
                        || scene.chapterNeeds().stepsWithControllers() > 1
                        || scene.chapterNeeds().picture() == Lesson.Picture.GRID;
        boolean isNeeded =
                !scene.isFocused()
                        || (isKept
                                ? scene.chapterRefersTo(SignTrait.BRINGS_CONTROLLERS)
                                : scene.refersTo(SignTrait.BRINGS_CONTROLLERS))
                        || Majority.of(scene.snapshot()).isLost()
                        || all.stream().anyMatch(node -> isMeant(scene, node.id()));
        boolean isExplained = scene.willExplain(Term.CONTROLLER) || scene.willExplain(Term.QUORUM);
        return isNeeded && isExplained ? all : List.of();
    }

    /// Whether the student is to act on the controller, or a text of the chapter refers to it.
    private static boolean isMeant(StageScene scene, int node) {
        return scene.options().turn().stream()
                        .anyMatch(action -> TurnControl.verb(action, node) != null)
                || scene.references()
                        .anyMatch(each -> each.subjects().contains(new Subject.OfNode(node)));
    }
}
