package dev.vitrine.picture.scene;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Majority;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Subject;

import java.util.List;

/// Chooses whether the separate controllers are on the stage. A chapter that refers only to other
/// things has none, unless their majority is lost.
final class ShownControllers {
    private ShownControllers() {}

    static List<NodeView> of(StageContent content) {
        List<NodeView> all =
                content.snapshot().nodes().stream().filter(node -> !node.broker()).toList();
        // If only one step needs them, the cards have the room in the others. The grid can spare
        // it.
        boolean isKept =
                content.needs() == null
                        || content.outlook().stepsWithControllers() > 1
                        || content.outlook().picture() == Lesson.Picture.GRID;
        boolean isNeeded =
                (isKept
                                ? content.chapterWants(Sign.MAJORITY, Sign.ACTIVE_CONTROLLER)
                                : content.wants(Sign.MAJORITY, Sign.ACTIVE_CONTROLLER))
                        || Majority.of(content.snapshot()).isLost()
                        || all.stream().anyMatch(node -> isMeant(content, node.id()));
        boolean isExplained =
                content.willExplain(Term.CONTROLLER) || content.willExplain(Term.QUORUM);
        return isNeeded && isExplained ? all : List.of();
    }

    /// Whether the student is to act on it, or a text of the chapter refers to it.
    private static boolean isMeant(StageContent content, int node) {
        return content.options().turn().stream()
                        .anyMatch(action -> TurnControl.verb(action, node) != null)
                || content.references()
                        .anyMatch(each -> each.subjects().contains(new Subject.OfNode(node)));
    }
}
