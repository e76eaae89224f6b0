package dev.vitrine.cli;

import dev.vitrine.recording.Recording;
import dev.vitrine.recording.RecordingFile;

import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;

/// `export RUN --events FILE`: writes the events of a recording for other programs.
@Command(
        name = "export",
        description =
                "Write the events of a recording as text, one JSON object per line. If the"
                        + " recording is cut off or corrupt, writes the events that can be read and"
                        + " exits with code 1.",
        sortOptions = false)
final class Export implements Callable<Integer> {
    private static final Path STANDARD_OUTPUT = Path.of("-");

    @Parameters(
            paramLabel = "RUN",
            description = "The recording: a file that the window or serve --record wrote.")
    private Path run = Path.of("");

    @Option(
            names = "--events",
            paramLabel = "FILE",
            required = true,
            description = "The file to write; - is standard output. An existing file is replaced.")
    private Path events = STANDARD_OUTPUT;

    @Spec private CommandSpec spec;

    @Override
    public Integer call() {
        if (isRunItself()) {
            throw new CommandException("the events would overwrite the recording " + run);
        }
        try (Recording recording = RecordingFile.open(run)) {
            if (events.equals(STANDARD_OUTPUT)) {
                RecordingFile.writeEvents(recording, System.out);
                System.out.flush();
            } else {
                RecordingFile.saveEvents(recording, events);
            }
            if (!recording.remark().isEmpty()) {
                spec.commandLine().getErr().println(recording.remark());
                return ExitCodes.FAILED;
            }
        }
        return 0;
    }

    private boolean isRunItself() {
        try {
            return Files.exists(events) && Files.isSameFile(run, events);
        } catch (IOException e) {
            // The recording does not exist. Opening it reports that.
            return false;
        }
    }
}
