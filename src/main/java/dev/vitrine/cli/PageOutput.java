package dev.vitrine.cli;

import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.export.web.PageFile;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;

import picocli.CommandLine;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;

/// Where a command writes a page.
///
/// @param to a file, or `-` for standard output
record PageOutput(Path to, CommandLine command) {
    boolean isStandard() {
        return to.equals(Path.of("-"));
    }

    /// Refuses a place that cannot take the page, before the work begins.
    void check() {
        if (!isStandard()) {
            OutputCheck.require(OutputKind.PAGE, to);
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
