package dev.vitrine.model.projection.news;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.news.News.Kind;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Drafts the news sentence for a group's rebalance.
record GroupNews(List<ClusterChange> all, ClusterChange change, String group) {
    @Nullable Draft draft() {
        return switch (change.effect()) {
            case ChangeEffect.GroupAssigned(boolean isFirst) -> {
                Message cause = cause();
                yield Draft.of(
                        Kind.REBALANCE,
                        cause == null
                                ? Message.of("The group %s shared out its partitions again", group)
                                : Message.of(
                                        isFirst
                                                ? "%s, so its partitions were shared out"
                                                : "%s, so its partitions were shared out again",
                                        cause));
            }
            case ChangeEffect.GroupEmptied() -> {
                Message cause = cause();
                yield cause == null
                        ? null
                        : Draft.of(
                                Kind.REBALANCE,
                                Message.of("%s, so nobody reads its partitions now", cause));
            }
            default -> null;
        };
    }

    /// Null when no event gives the cause.
    private @Nullable Message cause() {
        ClusterChange newest = newestCause();
        return switch (newest == null ? ChangeEffect.NONE : newest.effect()) {
            case ChangeEffect.MemberJoined(String client) ->
                    Message.of("%s joined the group %s", client, group);
            case ChangeEffect.MemberRejoined(String client) ->
                    Message.of("%s joined the group %s again", client, group);
            case ChangeEffect.GroupTopicChanged(String topic) ->
                    Message.of("The topic %s of the group %s changed", topic, group);
            case ChangeEffect.MemberLeft(String client, Reason why) ->
                    switch (why) {
                        case Reason.MemberSessionTimedOut(String _, long timeoutMs) ->
                                Message.of(
                                        "%s was silent for %s s and left the group %s",
                                        client, Draft.seconds(timeoutMs), group);
                        case Reason.RebalanceTimedOut _ ->
                                Message.of("%s was too slow and left the group %s", client, group);
                        default -> Message.of("%s left the group %s", client, group);
                    };
            default -> null;
        };
    }

    /// The newest member change or topic change that led to the rebalance, or null. All members
    /// rejoin in a rebalance, so a rejoin is the cause only if there is no other.
    private @Nullable ClusterChange newestCause() {
        List<ClusterChange> causes = new ArrayList<>();
        List<ClusterChange> open = new ArrayList<>(List.of(change));
        while (!open.isEmpty()) {
            ClusterChange each = open.removeLast();
            if (each.kind() == ClusterChange.Kind.MEMBER
                    || each.effect() instanceof ChangeEffect.GroupTopicChanged) {
                causes.add(each);
            } else if (each.kind() == ClusterChange.Kind.GROUP) {
                Stream.concat(each.otherCauses().stream(), Stream.of(each.cause()))
                        .flatMap(seq -> Stream.ofNullable(CauseChain.find(all, seq)))
                        .forEach(open::add);
            }
        }
        return causes.stream()
                .max(
                        Comparator.comparing((ClusterChange each) ->
                                        !(each.effect() instanceof ChangeEffect.MemberRejoined))
                                .thenComparingLong(ClusterChange::seq))
                .orElse(null);
    }
}
