package dev.vitrine.picture.words;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.picture.shapes.NumberFormats;

import java.util.List;

/// Formats a group's lag. The lag is unknown without a commit, because then the client's
/// `auto.offset.reset` decides where the group starts.
public final class LagText {
    private static final String UNKNOWN = "–";

    private LagText() {}

    /// `12`; `12+` when some partitions have records but no commit; `–` when no commit lies within
    /// its log.
    public static String total(List<Lag> lags) {
        long total = Lag.total(lags.stream().filter(lag -> !lag.isBeyondEnd()).toList());
        return number(total) + (total == Lag.UNKNOWN || uncommitted(lags) == 0 ? "" : "+");
    }

    /// Why the total is incomplete, such as `no offset committed yet`; empty if it is complete.
    public static String missing(List<Lag> lags) {
        long uncommitted = uncommitted(lags);
        if (lags.stream().anyMatch(Lag::isBeyondEnd)) {
            return say("a commit is beyond the end");
        }
        if (Lag.total(lags) == Lag.UNKNOWN) {
            return lags.stream().allMatch(lag -> lag.committed() == Lag.UNKNOWN)
                    ? say("no offset committed yet")
                    : say("no broker has the log");
        }
        return uncommitted == 0
                ? ""
                : say(
                        "no offset committed for %s {partition|partitions}",
                        NumberFormats.grouped(uncommitted));
    }

    /// `lag 12`, `lag –, no offset committed yet`
    public static String line(List<Lag> lags) {
        String missing = missing(lags);
        return say("lag %s", total(lags)) + (missing.isEmpty() ? "" : ", " + missing);
    }

    /// A partition's lag, or an offset: `12`, `–`.
    public static String number(long lag) {
        return lag == Lag.UNKNOWN ? UNKNOWN : NumberFormats.grouped(lag);
    }

    private static long uncommitted(List<Lag> lags) {
        return lags.stream()
                .filter(lag ->
                        lag.committed() == Lag.UNKNOWN
                                && lag.lag() == Lag.UNKNOWN
                                && lag.highWatermark() > 0)
                .count();
    }

    public static String tip(Lag lag) {
        boolean isKnown = lag.lag() != Lag.UNKNOWN && !lag.isBeyondEnd();
        return lag.id()
                + ": "
                + (lag.committed() != Lag.UNKNOWN
                        ? say("committed %s", NumberFormats.grouped(lag.committed()))
                        : say("no offset committed yet"))
                + ", "
                + say("high watermark %s", NumberFormats.grouped(lag.highWatermark()))
                + (isKnown ? ", " + say("lag %s", NumberFormats.grouped(lag.lag())) : "");
    }
}
