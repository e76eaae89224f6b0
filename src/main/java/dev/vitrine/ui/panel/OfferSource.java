package dev.vitrine.ui.panel;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.console.CommandPage;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.offer.Offers;

import javafx.scene.Node;

/// Gives controls the offers of the shown moment, and runs them.
public interface OfferSource {
    Offers offers();

    /// Runs the current version of the offer with this id, or reports why it is not possible.
    ///
    /// @param button the node beside which the offer's form opens
    void run(Subject thing, String id, Node button);

    /// Why an offer is not possible, or else its note and its commands.
    default String explain(Offer offer) {
        return offer.isPossible()
                ? (offer.note() + "\n" + CommandPage.inShort(offer.actions(), offers().now()))
                        .strip()
                : offer.refusal();
    }
}
