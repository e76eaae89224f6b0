package dev.vitrine.model.projection.news;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.news.News.Kind;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/// Chooses the sentences for the newest news. A burst of many news items (a storm) is summarised.
final class LatestNews {
    /// News that follow each other within this time belong together.
    private static final long GAP_MS_MAX = 2_000;

    /// Of a longer storm, only this last period is summarised.
    private static final long STORM_MS_MAX = 10_000;

    /// More news items than this at once are a storm.
    private static final int SENTENCES_MAX = 2;

    private LatestNews() {}

    /// @param all oldest first
    static Optional<Headline> of(Snapshot now, List<News> all) {
        List<News> together = newestBurst(all);
        List<News> valid =
                together.stream()
                        .filter(each -> !isOutdated(each, together) && each.holdsIn(now))
                        .toList();
        return valid.stream()
                .max(News.BY_IMPORTANCE)
                .map(main -> Headline.of(main).followedBy(more(main, valid, together)));
    }

    private static Message more(News main, List<News> valid, List<News> together) {
        if (together.size() > SENTENCES_MAX) {
            return summary(together);
        }
        return valid.stream()
                .map(News::text)
                .filter(text -> !text.equals(main.text()))
                .findFirst()
                .orElse(
                        switch (main.kind()) {
                            case FAILOVER ->
                                    Message.of(
                                            "Only a broker with all readable records may take"
                                                    + " over.");
                            case UNCLEAN_LEADER ->
                                    Message.of(
                                            "No running replica was sure to have all records. A"
                                                    + " broker that crashed may have lost some.");
                            default -> Message.EMPTY;
                        });
    }

    /// The newest news item and the items just before it, oldest first. ISR news with the same
    /// reason as a leader change is left out, because the failover sentence also covers the
    /// broker's other partitions.
    private static List<News> newestBurst(List<News> all) {
        int from = all.size();
        while (from > 0
                && (from == all.size()
                        || (all.get(from).atMs() - all.get(from - 1).atMs() <= GAP_MS_MAX
                                && all.getLast().atMs() - all.get(from - 1).atMs()
                                        <= STORM_MS_MAX))) {
            from--;
        }
        List<News> last = all.subList(from, all.size());
        Set<Reason> told =
                last.stream()
                        .filter(each -> each.kind().isOfLeader())
                        .map(LatestNews::reason)
                        .collect(Collectors.toSet());
        return last.stream()
                .filter(each -> each.kind() != Kind.IN_SYNC || !told.contains(reason(each)))
                .toList();
    }

    private static Reason reason(News news) {
        return news.effect() instanceof ChangeEffect.PartitionMoved moved
                ? moved.why()
                : Reason.NONE;
    }

    /// Whether a later news item of a similar kind about the same subject supersedes this item.
    private static boolean isOutdated(News news, List<News> all) {
        Set<Subject> about =
                news.changes().stream().map(ClusterChange::about).collect(Collectors.toSet());
        return all.stream()
                .filter(later -> later.seq() > news.seq())
                .filter(later ->
                        later.kind() == news.kind()
                                || (later.kind().isOfLeader() && news.kind().isOfLeader()))
                .anyMatch(later ->
                        later.changes().stream()
                                .map(ClusterChange::about)
                                .anyMatch(about::contains));
    }

    private static Message summary(List<News> storm) {
        Map<String, Integer> counts = new LinkedHashMap<>();
        for (News each : storm) {
            counts.merge(
                    counted(each.kind()).template(),
                    each.kind() == Kind.REFUSAL ? 1 : each.changes().size(),
                    Integer::sum);
        }
        List<Message> parts =
                counts.entrySet().stream()
                        .map(each -> Message.of(each.getKey(), each.getValue()))
                        .toList();
        return Message.of("Much happened at once: %s.", Message.join(", ", parts));
    }

    private static Message counted(Kind kind) {
        return Message.of(
                switch (kind) {
                    case UNCLEAN_LEADER, NO_LEADER, FAILOVER, PREFERRED_LEADER, SEEN_LEADER ->
                            "%s {change|changes} of a leader";
                    case IN_SYNC, REASSIGNMENT -> "%s {change|changes} of the in-sync replicas";
                    case SEEN -> "%s {change|changes} of brokers, replicas or groups";
                    case REBALANCE -> "%s {rebalance|rebalances}";
                    case REFUSAL -> "%s {answer|answers} with an error";
                    case RESTORED -> "%s {return|returns} of lost records";
                    case LOSS -> "%s {loss|losses} of records";
                    case TRUNCATION, RETENTION, COMPACTION -> "%s {deletion|deletions} of records";
                });
    }
}
