package dev.vitrine.ui.command;

import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/// Lets tests of other packages look at the handlers of commands.
public final class Handlers {
    private Handlers() {}

    /// Runs the effect of a command, although it is grey.
    public static void force(CommandSet commands, Command command) {
        commands.on(command).effect.run();
    }

    /// Empty for a command that is a single item.
    public static Optional<List<Choice>> choices(CommandSet commands, Command command) {
        return Optional.ofNullable(commands.on(command).choices).map(Supplier::get);
    }

    public static boolean isInline(CommandSet commands, Command command) {
        return commands.on(command).isInline;
    }
}
