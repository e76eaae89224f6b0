package dev.vitrine.tools;

import java.util.List;

/// A command of a lesson that has ended.
///
/// @param command as the lesson has it, without an address
/// @param address the broker that it asked first; empty to show none
/// @param input the lines that it read
/// @param dropped how many lines before `lines` are missing
public record CommandOutput(
        ToolCommand command, String address, List<String> input, long dropped, List<String> lines) {
    /// The command line that has run.
    public String line() {
        return (address.isEmpty() ? command : command.at(address)).text();
    }

    /// For pictures that are the same in every run.
    public CommandOutput withoutAddress() {
        return new CommandOutput(command, "", input, dropped, lines);
    }
}
