package dev.vitrine.ui.offer;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.ui.model.InvalidInput;
import dev.vitrine.ui.model.NumberInput;

import java.util.List;
import java.util.function.Function;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/// A command that the user can run on a subject, such as killing a broker. The menu, the inspector,
/// the keys and the button beside a finding all use the same offers.
///
/// @param id unique among the offers of the subject, and the same in each language
/// @param refusal the reason why the offer is not possible now; empty if it is possible
/// @param note information that the user should read first; may be empty
/// @param isPresent whether it would set the value that the subject has already
public record Offer(
        String id, String text, String refusal, String note, Effect effect, boolean isPresent) {
    public Offer(String id, String text, String refusal, String note, Effect effect) {
        this(id, text, refusal, note, effect, /* isPresent= */ false);
    }

    /// The ids of the offers that buttons and keys run, too.
    public static final String KILL = "kill";

    public static final String RESTART = "restart";
    public static final String PAUSE = "pause";
    public static final String RESUME = "resume";

    public sealed interface Effect {}

    /// Applies faults or repairs.
    public record Faults(List<Fault> faults) implements Effect {}

    /// Runs actions in order.
    ///
    /// @param back the actions that undo the change; empty if it cannot be undone
    /// @param whyFinal the reason why the change cannot be undone
    public record Change(List<Action> actions, List<Action> back, String whyFinal)
            implements Effect {
        static Change of(List<Action> actions, List<Action> back) {
            return new Change(List.copyOf(actions), List.copyOf(back), "");
        }

        static Change of(Action action, Action back) {
            return of(List.of(action), List.of(back));
        }

        static Change once(Action action, String whyFinal) {
            return new Change(List.of(action), List.of(), whyFinal);
        }
    }

    /// Shows the note, and asks whether to go on.
    public record Question(Effect then) implements Effect {}

    /// Asks for a value.
    ///
    /// @param first the initial text of the field
    /// @param then turns the entered text into a change; throws an [InvalidInput] for a text that
    ///   it does not accept
    public record Input(String label, String first, Function<String, Change> then)
            implements Effect {
        static Input ofNumber(String label, long min, long max, LongFunction<Change> then) {
            NumberInput input = NumberInput.ofCount(min, max);
            return new Input(
                    label,
                    Long.toString(min),
                    text -> then.apply(input.read(text).longValueExact()));
        }
    }

    /// Several offers under one name.
    public record Choice(List<Offer> offers) implements Effect {}

    /// Opens a view or a form about the subject, or takes the subject's card off the stage.
    public enum Page implements Effect {
        WHY,
        RECORDS,
        REPLICAS,
        SEARCH,
        SEND_RECORD,
        SETTINGS,
        CLIENT_SETTINGS,
        REMOVE_CLIENT,
        BYTES,
        DELAY_FRAME,
        CLOCK,
        SLOW_DISK,
        CORRUPT,
        ADD_PRODUCER,
        ADD_CONSUMER,
        ADD_TOPIC,
        ADD_FAULT;

        /// Whether this page is a view in the window with all panels. The other pages are forms.
        public boolean needsPanels() {
            return List.of(WHY, RECORDS, REPLICAS, SEARCH, SETTINGS, BYTES).contains(this);
        }
    }

    static Offer of(String id, String text, Effect effect) {
        return new Offer(id, text, "", "", effect);
    }

    static Offer of(String id, String text, Fault fault) {
        return of(id, text, new Faults(List.of(fault)));
    }

    static Offer of(String id, String text, List<Offer> choices) {
        return of(id, text, new Choice(choices));
    }

    /// A copy that is refused with `why` if `isSo`. An earlier refusal takes precedence.
    Offer unless(boolean isSo, String why) {
        return isSo && isPossible() ? new Offer(id, text, why, note, effect, isPresent) : this;
    }

    /// A copy that is the present value of a setting if `isSo`. It is refused, and a menu ticks it.
    Offer unlessPresent(boolean isSo, String why) {
        return isSo ? new Offer(id, text, unless(true, why).refusal, note, effect, true) : this;
    }

    Offer noting(String sentences) {
        return new Offer(id, text, refusal, sentences, effect, isPresent);
    }

    Offer asking(String sentences) {
        return new Offer(id, text, refusal, sentences, new Question(effect), isPresent);
    }

    public boolean isPossible() {
        return refusal.isEmpty();
    }

    /// This offer alone, or the offers of its choice. Each of those gets this offer's text as a
    /// prefix.
    public Stream<Offer> flat() {
        return effect instanceof Choice(List<Offer> offers)
                ? offers.stream()
                        .map(it ->
                                new Offer(
                                        it.id,
                                        text + ": " + it.text,
                                        isPossible() ? it.refusal : refusal,
                                        it.note,
                                        it.effect))
                : Stream.of(this);
    }

    /// The actions that this offer would run; empty if it is refused. An input uses its initial
    /// value.
    public List<Action> actions() {
        return isPossible() ? actionsOf(effect) : List.of();
    }

    public static List<Action> actionsOf(Effect effect) {
        return switch (effect) {
            case Faults(List<Fault> faults) -> faults.stream().map(Action::of).toList();
            case Change change -> change.actions();
            case Question(Effect then) -> actionsOf(then);
            case Input input -> input.then().apply(input.first()).actions();
            case Choice _, Page _ -> List.of();
        };
    }
}
