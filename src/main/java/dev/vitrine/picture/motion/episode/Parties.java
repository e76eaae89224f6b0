package dev.vitrine.picture.motion.episode;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Finds the cards of the parties of an episode on the stage.
///
/// @param elements the elements of the stage, without animation
record Parties(List<DrawnElement> elements) {
    /// The card of a client or a node.
    Optional<Box> cardOf(Subject party) {
        return first(each ->
                        switch (each.role()) {
                            case MEMBER, CLIENT ->
                                    each.value() instanceof SignMeaning meaning
                                            && meaning.isThing()
                                            && meaning.isAbout(party);
                            case BROKER, GROUP, REPLICA -> party.equals(each.subject());
                            default -> false;
                        })
                .or(() ->
                        first(each ->
                                each.role() == DrawnElement.Role.CLIENT
                                        && party.equals(each.subject())));
    }

    /// The frame of the group around a card, or else the card itself.
    Box frameAround(Box card) {
        return first(each ->
                        each.role() == DrawnElement.Role.GROUP
                                && each.bounds().contains(card.centreX(), card.centreY()))
                .orElse(card);
    }

    Optional<Box> first(Predicate<DrawnElement> condition) {
        return elements.stream().filter(condition).map(DrawnElement::bounds).findFirst();
    }
}
