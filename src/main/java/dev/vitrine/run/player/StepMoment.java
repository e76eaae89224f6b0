package dev.vitrine.run.player;

import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignVisibility;

import java.util.List;
import java.util.stream.Stream;

/// The progress of a step, which decides which signs of its explanation are on the stage.
enum StepMoment {
    /// The student predicts the result. A sign that only the explanation names could give it away.
    PREDICTING,
    /// The actions run. Most signs are shown, so that the student sees them change. Pins and frames
    /// around records are still hidden.
    ACTING,
    /// The step has ended, but not all of its facts hold. Pins are hidden, because they need true
    /// facts.
    UNPROVEN,
    PROVEN;

    /// The references to show at this moment. Those of the explanation come from `ended`, the
    /// others from `begun`, so each text has the values of the moment at which the student reads
    /// it.
    List<Reference> references(Step begun, Step ended) {
        return Stream.concat(
                        begun.guidance().references().stream()
                                .filter(each -> !each.isResult() && each.sign() != Sign.PIN),
                        ended.guidance().references().stream()
                                .filter(Reference::isResult)
                                .flatMap(each -> shown(each, begun)))
                .toList();
    }

    /// Filters one reference of the explanation. During a prediction, the subjects of a hidden sign
    /// can stay on the stage without it, so that they keep their sizes and positions.
    private Stream<Reference> shown(Reference result, Step begun) {
        Sign sign = result.sign();
        if (sign == null || shows(sign)) {
            return Stream.of(result);
        }
        boolean isNamed =
                result.things().stream()
                        .allMatch(thing ->
                                begun.guidance().references().stream()
                                        .anyMatch(each ->
                                                !each.isResult() && each.things().contains(thing)));
        return this == PREDICTING && sign != Sign.PIN && sign != Sign.RECORDS && !isNamed
                ? Stream.of(result.withoutSign())
                : Stream.empty();
    }

    private boolean shows(Sign sign) {
        return switch (this) {
            // Such a sign is on the stage for its whole chapter.
            case PREDICTING ->
                    sign.declaration().visibility() == SignVisibility.IF_CHAPTER_NEEDS_IT;
            case ACTING -> sign != Sign.RECORDS && sign != Sign.PIN;
            case UNPROVEN -> sign != Sign.PIN;
            case PROVEN -> true;
        };
    }
}
