package dev.vitrine.cli;

import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordWays;
import dev.vitrine.run.RunEpisodes;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The options of `export` that write the episodes of a recording with their messages.
final class MessagesOptions {
    private static final Pattern RECORD = Pattern.compile("(.+)-(\\d{1,9}):(\\d{1,18})");

    @Option(
            names = "--messages",
            paramLabel = "FILE",
            description =
                    "Write the episodes of a recording with their phases and messages: as text, or"
                            + " as a Mermaid diagram for a .mmd file; - prints the text.")
    private @Nullable Path file;

    @Option(
            names = "--record",
            paramLabel = "PARTITION:OFFSET",
            description = "With --messages: write only the way of one record, such as orders-1:8.")
    private @Nullable String record;

    boolean isGiven() {
        return file != null || record != null;
    }

    /// Refuses options that cannot work, before the work begins.
    Path checkedFile() {
        if (file == null) {
            throw new CommandException("--record needs '--messages=FILE'");
        }
        if (!isStandard(file)) {
            OutputCheck.require(isMermaid(file) ? OutputKind.MERMAID : OutputKind.MESSAGES, file);
        }
        return file;
    }

    private static boolean isStandard(Path to) {
        return to.equals(Path.of("-"));
    }

    private static boolean isMermaid(Path to) {
        return to.toString().toLowerCase(Locale.ROOT).endsWith(".mmd");
    }

    void write(Recording run, Path to, PrintWriter out) {
        MessageList list =
                new MessageList(
                        run, record == null ? RunEpisodes.of(run) : List.of(way(run, record)));
        String text = isMermaid(to) ? list.mermaid() : list.text();
        if (isStandard(to)) {
            out.print(text);
        } else {
            try {
                WholeFile.write(to, stream -> stream.write(text.getBytes(StandardCharsets.UTF_8)));
            } catch (IOException e) {
                throw new CommandException(
                        to + " cannot be written: " + FileErrors.whyNotWritten(e));
            }
            out.println("The messages are in " + to);
        }
        out.flush();
    }

    private static Episode way(Recording run, String place) {
        Matcher parts = RECORD.matcher(place);
        if (!parts.matches()) {
            throw new CommandException(
                    "--record needs a partition and an offset, such as orders-1:8, not \""
                            + place
                            + "\"");
        }
        TopicPartition id = new TopicPartition(parts.group(1), Integer.parseInt(parts.group(2)));
        long offset = Long.parseLong(parts.group(3));
        return new RecordWays(run)
                .of(RecordPlace.of(id, offset))
                .orElseThrow(() ->
                        new CommandException(
                                "no record was written to "
                                        + id
                                        + " at offset "
                                        + offset
                                        + " during this run"));
    }
}
