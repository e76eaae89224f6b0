package dev.vitrine.lesson;

import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;

import java.util.List;
import java.util.function.Predicate;

/// Whether a stage shows the evidence of a puzzle's verdict: all its pins, and one of its other
/// signs if it has any.
public final class ShownEvidence {
    private ShownEvidence() {}

    public static boolean isIn(Drawing stage, Box visible, PuzzleVerdict verdict) {
        Predicate<Reference> isShown =
                each -> ReferencedElements.of(each, stage.elements()).problem(visible, 1).isEmpty();
        List<Reference> signs =
                verdict.evidence().stream().filter(each -> each.sign() != Sign.PIN).toList();
        return !verdict.evidence().isEmpty()
                && (signs.isEmpty() || signs.stream().anyMatch(isShown))
                && verdict.evidence().stream()
                        .filter(each -> each.sign() == Sign.PIN)
                        .allMatch(isShown);
    }
}
