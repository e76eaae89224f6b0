package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.ui.model.InvalidInput;
import dev.vitrine.ui.offer.Offer;

import javafx.scene.control.TextField;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// Shows the note of an offer, and asks whether to go on or for a value.
final class OfferForm extends AddForm {
    private final TextField value = new TextField();
    private final Offer offer;

    OfferForm(
            Offer offer,
            String title,
            Supplier<Snapshot> cluster,
            Runnable close,
            Consumer<Offer.Effect> then) {
        super("ask-" + offer.id(), title, say("Do it"));
        this.offer = offer;
        if (offer.effect() instanceof Offer.Input input) {
            value.setText(input.first());
            add("value", input.label(), value);
        }
        if (!offer.note().isEmpty()) {
            explain(offer.note());
        }
        offerCancel(close);
        onSubmit(
                this::rejection,
                () -> {
                    close.run();
                    then.accept(entered());
                });
        offerCommand(() -> rejection().isEmpty() ? Offer.actionsOf(entered()) : List.of(), cluster);
    }

    private Offer.Effect entered() {
        return offer.effect() instanceof Offer.Input input
                ? input.then().apply(value.getText().strip())
                : ((Offer.Question) offer.effect()).then();
    }

    private Optional<String> rejection() {
        try {
            entered();
            return Optional.empty();
        } catch (InvalidInput e) {
            return Optional.ofNullable(e.getMessage());
        }
    }
}
