package dev.vitrine.run.player;

import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;

import java.util.List;
import java.util.stream.Stream;

/// How far a step has come. This decides which signs of its explanation are on the stage.
enum StepMoment {
    /// The student predicts the result. A sign that only the explanation names could give it away.
    PREDICTING,
    /// Most signs are there, so that the student sees them change. A frame at records would be
    /// early.
    ACTING,
    /// The step has ended without facts that hold, which a pin needs.
    UNPROVEN,
    PROVEN;

    /// Each text has the values of the moment at which the student gets it.
    List<Reference> references(Step begun, Step ended) {
        return Stream.concat(
                        begun.guidance().references().stream()
                                .filter(each -> !each.isResult() && each.sign() != Sign.PIN),
                        ended.guidance().references().stream()
                                .filter(Reference::isResult)
                                .flatMap(each -> shown(each, begun)))
                .toList();
    }

    /// The things of a withheld sign stay on the stage, so that they keep their sizes and places.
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
            case PREDICTING -> false;
            case ACTING -> sign != Sign.RECORDS && sign != Sign.PIN;
            case UNPROVEN -> sign != Sign.PIN;
            case PROVEN -> true;
        };
    }
}
