package dev.vitrine.picture.details.logs;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Ghost;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.details.logs.ReplicaComparison.Row;
import dev.vitrine.picture.shapes.NumberFormats;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/// Explains the state of a partition's logs in sentences.
public final class LogExplanations {
    /// The maximum number of sentences.
    static final int MAX = 2;

    /// One sentence, and whether it is bad news.
    public record Remark(String text, boolean bad) {}

    private LogExplanations() {}

    /// @param gaps the number of visible offsets that compaction removed from the leader's log
    static List<Remark> of(Snapshot snapshot, ReplicaComparison comparison, long gaps) {
        List<Remark> remarks = new ArrayList<>();
        lost(snapshot, comparison, remarks);
        diverged(comparison, remarks);
        if (comparison.partition().isOffline()) {
            remarks.add(new Remark(say("No leader: no replica that can lead is running."), true));
        }
        behind(comparison, remarks);
        if (gaps > 0) {
            remarks.add(
                    new Remark(
                            say(
                                    "%s {offset|offsets} {is|are} empty here: compaction keeps only"
                                            + " the last record of each key.",
                                    NumberFormats.grouped(gaps)),
                            false));
        }
        return remarks.subList(0, Math.min(MAX, remarks.size()));
    }

    private static void lost(
            Snapshot snapshot, ReplicaComparison comparison, List<Remark> remarks) {
        List<Range> lost = joined(comparison.partition().lost());
        if (lost.isEmpty()) {
            return;
        }
        long records = lost.stream().mapToLong(Range::size).sum();
        Range last = lost.getLast();
        String offsets = lost.size() == 1 ? span(last) : "… " + span(last);
        int epoch = epochOf(comparison, last);
        String acks = acks(snapshot, comparison.partition().id().topic());
        String where =
                say(
                        epoch < 0 ? "{3$offset|offsets} %s" : "{3$offset|offsets} %s of epoch %s",
                        offsets,
                        epoch,
                        records);
        StringBuilder words =
                new StringBuilder(
                        acks.isEmpty()
                                ? say(
                                        "%s {record|records} {was|were} acknowledged and then lost:"
                                                + " %s.",
                                        NumberFormats.grouped(records), where)
                                : say(
                                        "%s {record|records} {was|were} acknowledged with acks=%s"
                                                + " and then lost: %s.",
                                        NumberFormats.grouped(records), acks, where));
        Row leader = comparison.leader();
        ReplicaView log = leader == null ? null : leader.log();
        if (log != null && lost.size() == 1) {
            long taken = Math.min(last.to(), log.logEndOffset()) - last.from();
            if (taken > 0) {
                int now = log.epochAt(last.from());
                words.append(
                        last.size() == 1
                                ? " " + say("Its offset now holds another record of epoch %s.", now)
                                : taken == last.size()
                                        ? " "
                                                + say(
                                                        "Their offsets now hold other records of"
                                                                + " epoch %s.",
                                                        now)
                                        : " "
                                                + say(
                                                        "%s of their offsets now hold {another"
                                                            + " record|other records} of epoch %s.",
                                                        NumberFormats.grouped(taken), now));
            }
        }
        remarks.add(new Remark(words.toString(), true));
    }

    /// The `acks` setting of the topic's producers; empty if they differ or an external client
    /// produces.
    private static String acks(Snapshot snapshot, String topic) {
        List<String> asked =
                snapshot.clients().stream()
                        .filter(client -> client.produces() && client.topics().contains(topic))
                        .map(client -> client.settings().getOrDefault("acks", ""))
                        .distinct()
                        .toList();
        boolean outsiders =
                snapshot.clients().stream()
                        .filter(client -> !client.inApp())
                        .anyMatch(ClientView::produces);
        return asked.size() == 1 && !asked.getFirst().isEmpty() && !outsiders
                ? asked.getFirst()
                : "";
    }

    /// The leader epoch of lost records, from any log that still knows it; -1 if none does or there
    /// were several.
    private static int epochOf(ReplicaComparison comparison, Range lost) {
        for (Row row : comparison.rows()) {
            ReplicaView log = row.log();
            if (log == null) {
                continue;
            }
            for (Ghost ghost : log.ghosts()) {
                if (Range.contains(ghost.lost(), lost.from())
                        && ghost.epochAt(lost.from()) == ghost.epochAt(lost.to() - 1)) {
                    return ghost.epochAt(lost.from());
                }
            }
            if (Range.contains(log.lost(), lost.from())
                    && log.epochAt(lost.from()) == log.epochAt(lost.to() - 1)) {
                return log.epochAt(lost.from());
            }
        }
        return -1;
    }

    private static void diverged(ReplicaComparison comparison, List<Remark> remarks) {
        for (Row row : comparison.rows()) {
            long count = row.end() - row.divergesFrom();
            if (count > 0) {
                remarks.add(
                        new Remark(
                                say(
                                        row.up()
                                                ? "Broker %s has %s {record|records} that the"
                                                        + " leader does not have: {it|they} will be"
                                                        + " cut off."
                                                : "Broker %s has %s {record|records} that the"
                                                        + " leader does not have: {it|they} will be"
                                                        + " cut off when it restarts.",
                                        row.node(),
                                        NumberFormats.grouped(count)),
                                false));
            }
        }
    }

    private static void behind(ReplicaComparison comparison, List<Remark> remarks) {
        Row leader = comparison.leader();
        if (leader == null || leader.end() <= comparison.highWatermark()) {
            return;
        }
        List<String> waited = new ArrayList<>();
        for (Row row : comparison.rows()) {
            if (row.inSync() && !row.leads() && row.end() < leader.end()) {
                waited.add(say("broker %s", row.node()));
            }
        }
        long open = leader.end() - comparison.highWatermark();
        if (!waited.isEmpty()) {
            remarks.add(
                    new Remark(
                            say(
                                    "%s {record|records} {is|are} not committed: %s",
                                    NumberFormats.grouped(open),
                                    say(
                                            "%s {2$is|are} in sync but {2$has|have} not fetched up"
                                                    + " to the end.",
                                            waited.stream()
                                                    .reduce((some, next) ->
                                                            say("%s and %s", some, next))
                                                    .orElseThrow(),
                                            waited.size())),
                            false));
        }
    }

    private static List<Range> joined(List<Range> ranges) {
        List<Range> sorted = new ArrayList<>(ranges);
        sorted.sort(Comparator.comparingLong(Range::from));
        List<Range> joined = new ArrayList<>();
        for (Range range : sorted) {
            if (!joined.isEmpty() && range.from() <= joined.getLast().to()) {
                Range last = joined.removeLast();
                joined.add(new Range(last.from(), Math.max(last.to(), range.to())));
            } else {
                joined.add(range);
            }
        }
        return joined;
    }

    private static String span(Range range) {
        return range.size() == 1
                ? NumberFormats.grouped(range.from())
                : NumberFormats.grouped(range.from()) + "–" + NumberFormats.grouped(range.to() - 1);
    }
}
