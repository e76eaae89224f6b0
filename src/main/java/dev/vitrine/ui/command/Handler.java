package dev.vitrine.ui.command;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.function.Supplier;

/// What a [Command] does in one window, and when it can do that. Menus and buttons ask it when they
/// are shown, so no state is kept here.
public final class Handler {
    Runnable effect = () -> {};
    BooleanSupplier condition = () -> true;
    Supplier<String> text;
    IntPredicate digit = _ -> false;
    @Nullable BooleanSupplier tick;
    @Nullable Supplier<List<Choice>> choices;

    /// Whether the choices stand in the command's menu itself, and not in a submenu.
    boolean isInline;

    boolean explains;

    Handler(Command command) {
        text = command::text;
    }

    public Handler runs(Runnable action) {
        effect = action;
        return this;
    }

    /// The command is a submenu. It is grey while it has no choice.
    public Handler offers(Supplier<List<Choice>> all) {
        choices = all;
        return this;
    }

    /// The choices take the place of the command in its menu.
    public Handler lists(Supplier<List<Choice>> all) {
        isInline = true;
        return offers(all);
    }

    /// The command is grey in its scopes unless this holds.
    public Handler when(BooleanSupplier isPossible) {
        condition = isPossible;
        return this;
    }

    /// A key also runs the effect while the command is grey. The effect must then do nothing, or
    /// tell the user why it cannot work.
    public Handler explainsRefusal() {
        explains = true;
        return this;
    }

    public Handler ticked(BooleanSupplier isOn) {
        tick = isOn;
        return this;
    }

    /// @param now a name that says more than the declared one, such as `Undo: kill broker 2`
    public Handler named(Supplier<String> now) {
        text = now;
        return this;
    }

    /// @param action handles a digit key, and returns whether the digit had a meaning
    public Handler onDigit(IntPredicate action) {
        digit = action;
        return this;
    }
}
