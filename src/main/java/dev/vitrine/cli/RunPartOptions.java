package dev.vitrine.cli;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.export.film.RunPart;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.support.failure.CommandException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine.Option;

import java.util.concurrent.TimeUnit;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The options that choose what the page or the film of a run shows.
final class RunPartOptions {
    /// Seconds, or minutes and seconds as the time bar shows them.
    private static final Pattern TIME =
            Pattern.compile("(?:(\\d{1,6}):)?(\\d{1,8}(?:[.,]\\d{1,3})?)");

    @Option(
            names = "--from",
            paramLabel = "TIME",
            description = "Where the page or film of a run begins, as on the time bar: 90 or 1:30.")
    private @Nullable String from;

    @Option(names = "--to", paramLabel = "TIME", description = "Where it ends.")
    private @Nullable String to;

    @Option(
            names = "--no-contents",
            description = "Leave the keys and values of records out of the page or film of a run.")
    private boolean hasNoContents;

    boolean isGiven() {
        return from != null || to != null || hasNoContents;
    }

    RunPart of(Recording run) {
        long lengthMs = run.lastMs() - run.firstMs();
        long fromMs = from == null ? 0 : ms("--from", from);
        long toMs = to == null ? lengthMs : Math.min(lengthMs, ms("--to", to));
        if (fromMs > toMs) {
            throw new CommandException(
                    "--from is after "
                            + (fromMs > lengthMs
                                    ? "the end of the run, " + NumberFormats.minutes(lengthMs, 1)
                                    : "--to"));
        }
        return new RunPart(run.firstMs() + fromMs, run.firstMs() + toMs, !hasNoContents);
    }

    private static long ms(String option, String time) {
        Matcher parts = TIME.matcher(time);
        if (!parts.matches()) {
            throw new CommandException(
                    option + " needs a time such as 90 or 1:30, not \"" + time + "\"");
        }
        long minutes = parts.group(1) == null ? 0 : Long.parseLong(parts.group(1));
        return TimeUnit.MINUTES.toMillis(minutes)
                + Math.round(Double.parseDouble(parts.group(2).replace(',', '.')) * 1_000);
    }
}
