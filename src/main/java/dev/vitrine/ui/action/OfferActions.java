package dev.vitrine.ui.action;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.offer.Offers;
import dev.vitrine.ui.panel.AddPopovers;
import dev.vitrine.ui.panel.OfferSource;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.run.Undo;

import javafx.scene.Node;

import java.util.List;
import java.util.stream.Stream;

/// Runs offers, the actions that a user can choose for a subject, on the current cluster.
public record OfferActions(
        WindowModel model,
        CurrentSession current,
        AddPopovers popovers,
        Notifications notifications,
        Pages pages)
        implements OfferSource {
    public interface Pages {
        void open(Offer.Page page, Subject thing, Node button);
    }

    @Override
    public Offers offers() {
        return new Offers(model.snapshot(), current.controls().map(Session::run).orElse(null));
    }

    @Override
    public void run(Subject thing, String id, Node button) {
        Offers offers = offers();
        offers.find(thing, id)
                .or(() ->
                        Stream.concat(offers.of(thing).stream(), offers.additions().stream())
                                .filter(each -> each.id().equals(id))
                                .findFirst())
                .ifPresentOrElse(
                        offer -> run(thing, offer, button),
                        () ->
                                current.whenReady(_ ->
                                        notifications.info(
                                                say(
                                                        "That is not possible for %s now.",
                                                        offers.nameOf(thing)))));
    }

    /// @param button the node beside which a form opens
    public void run(Subject thing, Offer offer, Node button) {
        if (offer.isPossible() && offer.effect() instanceof Offer.Page page) {
            pages.open(page, thing, button);
            return;
        }
        current.whenReady(_ -> {
            String whose = offers().nameOf(thing);
            String name =
                    offer.text().replace("…", "") + (whose.isEmpty() ? "" : " (" + whose + ")");
            if (!offer.isPossible()) {
                notifications.warning(offer.refusal());
            } else if (offer.effect() instanceof Offer.Question
                    || offer.effect() instanceof Offer.Input) {
                popovers.ask(offer, name, button, effect -> apply(name, effect));
            } else {
                apply(name, offer.effect());
            }
        });
    }

    private void apply(String name, Offer.Effect effect) {
        if (effect instanceof Offer.Faults(List<Fault> faults)) {
            new FaultActions(current).apply(name, faults);
        } else if (effect instanceof Offer.Change change) {
            current.command(
                    name,
                    now -> now.run().executor().executeAll(change.actions()),
                    change.back().isEmpty()
                            ? Undo.Step.never(change.whyFinal())
                            : new Undo.Step(
                                    name, now -> now.run().executor().executeAll(change.back())));
        }
    }
}
