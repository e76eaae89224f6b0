package dev.vitrine.model.fault;

import java.util.List;
import java.util.Locale;

/// A command for a cluster's time. Lessons and `serve` use its [#text]; [#parse] reads it back.
public sealed interface TimeCommand {
    /// The slowest speed: one second of the cluster then takes this many real seconds.
    int SLOWDOWN_MAX = 1_000;

    /// Pauses the time: no node handles anything.
    record StandStill() implements TimeCommand {}

    /// Resumes the time, at the speed it had.
    record GoOn() implements TimeCommand {}

    /// Slows down the time.
    ///
    /// @param slowdown how many real seconds a second of the cluster takes, 1 to [#SLOWDOWN_MAX]
    record SlowDown(int slowdown) implements TimeCommand {}

    /// Advances the paused cluster until a node reports the next event.
    record Step() implements TimeCommand {}

    /// Resumes the time, and pauses it again when the goal occurs.
    record RunTo(Goal goal) implements TimeCommand {}

    /// The kinds of events at which the time can pause again.
    enum Goal {
        /// A node becomes the leader of a partition, or of the metadata quorum.
        ELECTION,
        /// A partition's in-sync set changes.
        IN_SYNC,
        /// A group starts a rebalance, or computes a new assignment.
        REBALANCE,
        /// A broker receives a Produce request.
        PRODUCE;

        /// The goal as commands write it: `in-sync`.
        public String text() {
            return name().toLowerCase(Locale.ROOT).replace('_', '-');
        }
    }

    /// Whether the time is paused afterwards.
    ///
    /// @param before whether it was paused before
    default boolean leavesStandstill(boolean before) {
        return switch (this) {
            case GoOn() -> false;
            case SlowDown _ -> before;
            case StandStill(), Step(), RunTo _ -> true;
        };
    }

    /// The command as lessons and `serve` write it.
    default String text() {
        return switch (this) {
            case StandStill() -> "time pause";
            case GoOn() -> "time resume";
            case SlowDown(int slowdown) -> "time 1/" + slowdown;
            case Step() -> "time step";
            case RunTo(Goal goal) -> "time to " + goal.text();
        };
    }

    /// Whether a text begins like a time command.
    static boolean isTime(String words) {
        return words.strip().split("\\s+")[0].equals("time");
    }

    /// Reads a command as lessons and `serve` write it:
    ///
    /// ```text
    /// time pause   time resume   time step   time 1/20
    /// time to election   time to in-sync   time to rebalance   time to produce
    /// ```
    ///
    /// @throws FaultSyntaxException with one sentence when the words are not a time command
    static TimeCommand parse(String words) {
        List<String> parts = List.of(words.strip().split("\\s+"));
        String what = parts.size() < 2 ? "" : parts.get(1);
        boolean isRunTo = what.equals("to");
        if (!parts.getFirst().equals("time") || parts.size() != (isRunTo ? 3 : 2)) {
            throw rejected(words);
        }
        if (isRunTo) {
            for (Goal goal : Goal.values()) {
                if (goal.text().equals(parts.get(2))) {
                    return new RunTo(goal);
                }
            }
            throw rejected(words);
        }
        return switch (what) {
            case "pause" -> new StandStill();
            case "resume" -> new GoOn();
            case "step" -> new Step();
            default -> new SlowDown(slowdown(words, what));
        };
    }

    private static int slowdown(String words, String what) {
        int slowdown = 0;
        if (what.startsWith("1/")) {
            try {
                slowdown = Integer.parseInt(what.substring(2));
            } catch (NumberFormatException e) {
                throw rejected(words);
            }
        }
        if (slowdown < 1 || slowdown > SLOWDOWN_MAX) {
            throw rejected(words);
        }
        return slowdown;
    }

    private static FaultSyntaxException rejected(String words) {
        return new FaultSyntaxException(
                "\""
                        + words.strip()
                        + "\" is not a time command; use time pause, time resume, time step, time"
                        + " 1/1 to 1/"
                        + SLOWDOWN_MAX
                        + ", or time to election, in-sync, rebalance or produce");
    }
}
