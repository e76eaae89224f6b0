package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Hold;
import dev.vitrine.model.projection.snapshot.GroupHistory.MemberPast;
import dev.vitrine.model.projection.snapshot.GroupHistory.Ownership;
import dev.vitrine.model.projection.snapshot.GroupHistory.Rebalance;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.ShareSpan;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.picture.details.groups.RebalanceText;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.ui.model.Inspection.Table;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Describes the past of a group: the owners of its partitions and its rebalances, or the
/// deliveries of a share group.
public record GroupTables(GroupView group, long nowMs) {
    public List<Table> all() {
        return group.isShared() ? List.of(deliveries()) : List.of(owners(), rebalances());
    }

    private Table owners() {
        GroupHistory past = group.past();
        long beganMs =
                past.rebalances().isEmpty() ? Long.MIN_VALUE : past.rebalances().getLast().fromMs();
        Map<TopicPartition, String> before = new HashMap<>();
        Stream.concat(past.ended().stream(), past.open().stream())
                .filter(each -> each.fromMs() < beganMs && each.ownership() != Ownership.UNOWNED)
                .forEach(each -> before.put(each.id(), nameOf(each.memberId())));
        Map<TopicPartition, MemberPast> targets = new HashMap<>();
        past.members().stream()
                .filter(MemberPast::isHere)
                .forEach(member -> member.target().forEach(id -> targets.put(id, member)));
        return Table.of(
                say("owners"),
                List.of(say("partition"), say("now"), say("before the last rebalance")),
                past.open().stream()
                        .map(each ->
                                List.of(
                                        each.id().toString(),
                                        owner(each, targets.get(each.id())),
                                        before.getOrDefault(each.id(), say("no owner"))))
                        .toList());
    }

    /// @param target the member that is to get the partition; null for none
    private String owner(Hold hold, @Nullable MemberPast target) {
        String owner =
                hold.ownership() == Ownership.UNOWNED ? say("no owner") : nameOf(hold.memberId());
        return target == null || target.memberId().equals(hold.memberId())
                ? owner
                : owner + " → " + target.name();
    }

    private String nameOf(String memberId) {
        return group.past().members().reversed().stream()
                .filter(each -> each.memberId().equals(memberId))
                .map(MemberPast::name)
                .findFirst()
                .orElse(memberId);
    }

    private Table rebalances() {
        List<Rebalance> all = group.past().rebalances().reversed();
        return Table.of(
                        say("rebalances"),
                        List.of(
                                "#"
                                        + say(
                                                group.protocol() == GroupProtocol.CLASSIC
                                                        ? "generation"
                                                        : "epoch"),
                                "#" + say("duration"),
                                "#" + say("revoked"),
                                "#" + say("no owner")),
                        all.stream()
                                .map(each ->
                                        List.of(
                                                Integer.toString(each.generation()),
                                                NumberFormats.brief(
                                                        (each.isOpen() ? nowMs : each.toMs())
                                                                - each.fromMs()),
                                                Integer.toString(each.lost()),
                                                NumberFormats.brief(
                                                        group.past().unownedMs(each, nowMs))))
                                .toList())
                .withTips(
                        all.stream()
                                .map(each ->
                                        RebalanceText.of(
                                                each, group.past(), nowMs, group.protocol()))
                                .toList());
    }

    /// Records that are not done come first, then the newest finished records.
    private Table deliveries() {
        record Delivery(TopicPartition id, ShareSpan span) {}
        return Table.of(
                say("delivered records"),
                List.of(say("partition"), say("offsets"), "#" + say("deliveries"), say("state")),
                group.shares().partitions().stream()
                        .flatMap(each ->
                                each.spans().stream()
                                        .filter(ShareSpan::hasRecords)
                                        .map(span -> new Delivery(each.id(), span)))
                        .sorted(
                                Comparator.comparing((Delivery each) -> each.span.state().isDone())
                                        .thenComparingLong(each ->
                                                each.span.state().isDone()
                                                        ? -each.span.from()
                                                        : each.span.from()))
                        .map(each ->
                                List.of(
                                        each.id.toString(),
                                        each.span.offsets(),
                                        Integer.toString(each.span.deliveries()),
                                        stateOf(each.span)))
                        .toList());
    }

    private String stateOf(ShareSpan span) {
        return span.isLocked()
                ? say(
                        "%s, lock ends in %s",
                        span.message(),
                        NumberFormats.duration(Math.max(0, span.lockedUntilMs() - nowMs)))
                : say(span.message());
    }
}
