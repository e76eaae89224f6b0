package dev.vitrine.cli;

import dev.vitrine.live.FileErrors;
import dev.vitrine.ui.web.PageFile;

import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/// Where a command writes a page.
///
/// @param to a file, or `-` for standard output
record PageOutput(Path to, CommandLine command) {
    boolean isStandard() {
        return to.equals(Path.of("-"));
    }

    /// Refuses a place that cannot take the page, before the work begins.
    ///
    /// @param source the file that the page is made of
    /// @param loss what the message says if the page would replace that file
    void check(Path source, String loss) {
        if (Files.isDirectory(to)) {
            throw new CommandException(to + " cannot be written: it is a folder");
        }
        try {
            if (Files.exists(to) && Files.isSameFile(source, to)) {
                throw new CommandException(loss + " " + to);
            }
        } catch (IOException e) {
            throw new CommandException(to + " cannot be read: " + e.getMessage());
        }
    }

    /// @param kind begins the sentence that says where it is: `The hand-out`
    void write(String page, String kind) {
        PrintWriter out = command.getOut();
        if (isStandard()) {
            out.print(page);
        } else {
            try {
                PageFile.write(page, to);
            } catch (IOException e) {
                throw new CommandException(
                        to + " cannot be written: " + FileErrors.whyNotWritten(e));
            }
            out.println(kind + " is in " + to);
        }
        out.flush();
    }
}
