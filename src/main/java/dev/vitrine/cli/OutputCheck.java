package dev.vitrine.cli;

import dev.vitrine.output.OutputKind;

import java.nio.file.Files;
import java.nio.file.Path;

/// Checks the file that a command will write, before the work begins.
final class OutputCheck {
    private OutputCheck() {}

    /// @throws CommandException if a folder or a file of another kind has this name
    static void require(OutputKind kind, Path to) {
        if (Files.isDirectory(to)) {
            throw new CommandException(to + " cannot be written: it is a folder");
        }
        if (!kind.mayReplace(to)) {
            throw new CommandException(
                    Files.isReadable(to)
                            ? "%s is not %s, so it is not replaced; choose another name, or move it"
                                    .formatted(to, kind.words())
                            : to + " cannot be read, so it is not replaced");
        }
    }
}
