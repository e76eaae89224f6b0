package dev.vitrine;

import dev.vitrine.cli.VitrineCommand;

/// The entry point of the `vitrine` command.
public final class Main {
    private Main() {}

    public static void main(String[] args) {
        System.exit(VitrineCommand.runOnConsole(args));
    }
}
