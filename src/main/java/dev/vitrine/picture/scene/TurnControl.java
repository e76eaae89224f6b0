package dev.vitrine.picture.scene;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultSyntaxException;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// A button with which the student acts on a client during the student's turn.
///
/// @param index of the button's action in the turn
/// @param client the client's name; the client has a card if it runs or ran
/// @param produces whether the client is a producer, and so belongs at the left
/// @param label such as `Close`
public record TurnControl(
        int index, String client, boolean produces, String label, Pulsing.Effect effect) {
    /// The buttons for the turn's actions on clients. Actions on brokers use the buttons on the
    /// brokers' cards.
    public static List<TurnControl> of(StageOptions options, Snapshot snapshot) {
        List<TurnControl> controls = new ArrayList<>();
        for (int i = 0; i < options.turn().size(); i++) {
            TurnControl control = of(i, options.turn().get(i), snapshot, options.names());
            if (control != null) {
                controls.add(control);
            }
        }
        return controls;
    }

    private static @Nullable TurnControl of(
            int index, Action action, Snapshot snapshot, ShownNames names) {
        return switch (action) {
            case Action.StartClient it -> start(index, it, snapshot, names);
            case Action.Send it when it.key().isEmpty() ->
                    on(index, it, label(it, snapshot), snapshot);
            case Action.OfRunningClient it -> on(index, it, it.button(names), snapshot);
            case Action.Administrative _,
                    Action.Unawaited _,
                    Action.AddBroker _,
                    Action.OfProgram _,
                    Action.Settle _,
                    Action.OfTable _,
                    Action.Command _,
                    Action.Break _,
                    Action.Time _ ->
                    null;
        };
    }

    private static @Nullable TurnControl start(
            int index, Action.StartClient start, Snapshot snapshot, ShownNames names) {
        String client = start.client();
        boolean produces = start instanceof Action.StartProducer;
        ClientView known = snapshot.client(client);
        if (known != null && known.isHere()) {
            return null;
        }
        String words = known == null ? "+ " + start.button(names) : say("Open again");
        return new TurnControl(index, client, produces, words, Pulsing.Effect.STARTS);
    }

    private static TurnControl on(
            int index, Action.OfClient action, String words, Snapshot snapshot) {
        Pulsing.Effect effect =
                switch (action.effect()) {
                    case STOPS, CRASHES, PAUSES -> Pulsing.Effect.STOPS;
                    case STARTS, RESUMES, NONE -> Pulsing.Effect.STARTS;
                };
        return new TurnControl(
                index, action.client(), produces(action.client(), snapshot), words, effect);
    }

    private static boolean produces(String client, Snapshot snapshot) {
        ClientView known = snapshot.client(client);
        return known != null && known.produces();
    }

    private static String label(Action.Send send, Snapshot snapshot) {

        ClientView producer = snapshot.client(send.producer());
        String topic = producer == null ? "" : producer.topic();
        return say(
                "Send %s %s",
                NumberFormats.grouped(send.records()), RecordNoun.of(topic, send.records()));
    }

    /// Adds the clickable element of this button, with the given bounds.
    public void place(DrawingBuilder drawing, Box box) {
        DrawingAction action = new DrawingAction(DrawingAction.Verb.TURN, index);
        drawing.add(
                new DrawnElement(
                        action.id(),
                        DrawnElement.Role.BUTTON,
                        label,
                        effect.name(),
                        say("Your turn: %s", label + " (" + client + ")"),
                        box,
                        null,
                        action,
                        effect));
    }

    /// The button on the broker's card that runs the action; null if the card has no such button.
    public static DrawingAction.@Nullable Verb verb(Action action, int node) {
        return switch (fault(action)) {
            case Fault.Kill(int killed, boolean powerLoss) when killed == node && !powerLoss ->
                    DrawingAction.Verb.KILL;
            case Fault.Restart(int started) when started == node -> DrawingAction.Verb.RESTART;
            case null, default -> null;
        };
    }

    public static @Nullable Fault fault(Action action) {
        if (action instanceof Action.Break(var template)) {
            try {
                return template.fault();
            } catch (FaultSyntaxException e) {
                // The brokers of the fault are not known yet.
                return null;
            }
        }
        return null;
    }
}
