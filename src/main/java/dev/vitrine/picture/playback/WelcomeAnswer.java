package dev.vitrine.picture.playback;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.FindingsFeed;
import dev.vitrine.model.projection.finding.Trouble;
import dev.vitrine.model.projection.news.Headline;
import dev.vitrine.model.projection.news.News;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// Writes the first screen's text after the student has killed a broker. The text describes the
/// current state, so it is true after any order of kills and restarts.
final class WelcomeAnswer {
    /// The kitchen counts as waiting after this time without reading an order.
    private static final long IDLE_MS = 4_000;

    private final NewsFeed feed;
    private final FindingsFeed findings;
    private List<Integer> down = List.of();
    private @Nullable Headline headline;
    private boolean hasBegun;
    private long consumed;

    /// When the kitchen last read an order; null if it has not since the last broker went down.
    private @Nullable Long readAtMs;

    WelcomeAnswer(NewsFeed feed, FindingsFeed findings) {
        this.feed = feed;
        this.findings = findings;
    }

    /// Call it with each snapshot of one cluster. The first line is about the brokers, and the
    /// second about the orders.
    ///
    /// @param phase the text of the shown phase; null for none
    /// @return no sentence until a broker has been down
    Sentence take(Snapshot now, @Nullable PhaseText phase, ShownNames names) {
        follow(now);
        if (!hasBegun) {
            return Sentence.NONE;
        }
        if (phase != null) {
            return new Sentence(
                    Sentence.Kind.PHASE,
                    say(names.in(asShown(phase.text(), now))),
                    phase.more().isEmpty()
                            ? orders(now)
                            : say(names.in(asShown(phase.more(), now))));
        }
        List<News> ofBrokers =
                feed.of(now).stream()
                        .filter(each ->
                                each.kind().isOfLeader() || each.kind() == News.Kind.IN_SYNC)
                        .toList();
        // Leave out findings about clients, because the sentence about the orders covers them.
        List<Finding> ofCluster =
                findings.of(now)
                        .only(each ->
                                each.trouble() != null
                                        && each.isProblem()
                                        && (each.about() instanceof Subject.OfNode
                                                || each.about() instanceof Subject.OfPartition));
        Headline.among(now, ofBrokers, ofCluster).ifPresent(next -> headline = next);
        if (headline == null) {
            return Sentence.NONE;
        }
        Trouble trouble = headline.finding() == null ? null : headline.finding().trouble();
        return new Sentence(
                Sentence.Kind.NEWS,
                say(names.in(asShown(headline.text(), now))),
                (orders(now) + " " + (trouble == null ? "" : advice(trouble, now, names))).strip());
    }

    /// Returns the remedy for a trouble as text, because the first screen has no button beside its
    /// sentence.
    private static String advice(Trouble trouble, Snapshot now, ShownNames names) {
        boolean needsRestart =
                trouble.kind() == Finding.Kind.NO_MAJORITY
                        || trouble.kind() == Finding.Kind.ALL_DOWN;
        return (say(names.in(asShown(trouble.step(), now)))
                        + (needsRestart ? " " + say("Restart a broker (↻).") : ""))
                .strip();
    }

    /// Rewords a message to match the picture, which shows orders and the broker that took over,
    /// but no partition names.
    private static Message asShown(Message text, Snapshot now) {
        if (News.isFailover(text)) {
            return Message.of(
                    "%s, so broker %s took over", text.values().get(0), text.values().get(1));
        }
        return new Message(
                text.template(),
                text.values().stream().map(value -> shownValue(value, now)).toList());
    }

    private static Object shownValue(Object value, Snapshot now) {
        if (value instanceof Message part) {
            return asShown(part, now);
        }
        List<PartitionView> all = now.partitionsOfUsers();
        return all.size() == 1 && all.getFirst().id().toString().equals(value)
                ? all.getFirst().id().topic()
                : value;
    }

    private void follow(Snapshot now) {
        List<Integer> downNow =
                now.nodes().stream().filter(node -> !node.isUp()).map(NodeView::id).toList();
        long read = 0;
        for (ClientView client : now.clients()) {
            read += client.consumed() == null ? 0 : client.consumed().consumed();
        }
        if (!down.containsAll(downNow)) {
            hasBegun = true;
            readAtMs = null;
        } else if (read != consumed) {
            readAtMs = now.atMs();
        }
        down = downNow;
        consumed = read;
    }

    private String orders(Snapshot now) {
        List<PartitionView> partitions = now.partitionsOfUsers();
        boolean cooks =
                readAtMs != null
                        && now.atMs() - readAtMs < IDLE_MS
                        && partitions.stream().anyMatch(each -> works(each, now));
        if (!cooks) {
            return say("The kitchen waits for orders.");
        }
        return partitions.stream().allMatch(each -> works(each, now))
                ? say("Orders lost: %s.", now.counters().recordsLost())
                        + " "
                        + say("The kitchen goes on cooking.")
                        + failedOrdersSentence(now)
                : say("Some orders have to wait.");
    }

    /// Whether a partition can commit records: it needs its leader and all in-sync replicas.
    private static boolean works(PartitionView partition, Snapshot now) {
        return !partition.isOffline()
                && partition.isr().stream()
                        .map(now::node)
                        .allMatch(node -> node != null && node.state() == NodeState.RUNNING);
    }

    /// Returns a sentence about the failed orders; empty for none. A lesson's producer reports a
    /// failure after one hour without an answer.
    private static String failedOrdersSentence(Snapshot now) {
        long failed = 0;
        for (ClientView client : now.clients()) {
            failed += client.produced() == null ? 0 : client.produced().failed();
        }
        return failed == 0 ? "" : " " + say("Orders that waited too long and failed: %s.", failed);
    }
}
