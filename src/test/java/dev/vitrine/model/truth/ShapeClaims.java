package dev.vitrine.model.truth;

import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.cluster.workload.ledger.LedgerEntry;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.truth.Claims.Said;
import dev.vitrine.picture.frames.grid.GroupBar;
import dev.vitrine.picture.scene.ClientTraffic;

import org.apache.kafka.common.utils.Utils;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/// When the piles, the bars and the wires of the grid are true. Their sizes and ends become
/// statements.
final class ShapeClaims {
    /// A request that is this young shows where a client sends or fetches.
    private static final long FRESH_MS = 1_500;

    /// The clients go on between the witness's look at them and their last report.
    private static final int RECORDS_APART_MAX = 2;

    private static final String MAY_BE_STORED =
            "REQUEST_TIMED_OUT|NOT_ENOUGH_REPLICAS_AFTER_APPEND|KAFKA_STORAGE_ERROR|UNKNOWN_SERVER_ERROR";

    private ShapeClaims() {}

    static Statement of(ClientTraffic.Wire wire) {
        return new Statement(
                "wire",
                "%s at broker %s, %s%s"
                        .formatted(
                                wire.writes() ? "Produce" : "Fetch",
                                wire.node(),
                                wire.isCut() ? "cut" : "open",
                                wire.error() == null ? "" : ", " + wire.error().word()),
                List.of(
                        new Subject.OfClient(wire.client()),
                        new Subject.OfPartition(wire.id().topic(), wire.id().partition())));
    }

    static List<Statement> of(GroupBar bar) {
        return Stream.of(
                        "deleted up to " + bar.logStart(),
                        "read up to " + bar.read(),
                        "committed " + bar.committed(),
                        (bar.end() - bar.heldFrom()) + " held back",
                        "ends at " + bar.end())
                .filter(text -> !text.endsWith("-1"))
                .map(text ->
                        new Statement(
                                "group bar",
                                text,
                                List.of(new Subject.OfGroup(bar.group()), bar.replica())))
                .toList();
    }

    static void addTo(Claims claims) {
        claims.add(
                "wire",
                "@ at broker #, (cut|open)(, refused|, not confirmed)?",
                (it, truth) ->
                        endsThere(it, truth)
                                && truth.isCut(NumberedName.endOf(it.client()), it.number(2))
                                        == it.word(3).equals("cut")
                                && (it.word(4) == null
                                        || (it.word(4).equals(", refused")
                                                ? isRefused(it, truth)
                                                : isUnconfirmed(it, truth))));
        claims.add("sign KEPT", "#(?: pending)?", ShapeClaims::isPile);
        claims.add("sign STATE", "refused", ShapeClaims::isRefused);
        claims.add("sign STATE", "not confirmed", ShapeClaims::isUnconfirmed);
        claims.add(
                "sign STATE",
                "blocked",
                (it, truth) ->
                        truth.produced(it.client()).pending() > 0
                                && (truth.hadTrouble()
                                        || truth.silentMs(it.client(), "Produce") > Judge.LOOK_MS));
        claims.add(
                "sign FOLLOWER",
                "thinks it .*|old leader",
                (it, truth) ->
                        truth.partition(it.partition()).leader() != it.node()
                                && !truth.is(it.node(), NodeStatus.State.DOWN)
                                && truth.replica(it.partition(), it.node()).stream()
                                        .allMatch(own -> own.leader() == it.node()));
        claims.add(
                "words",
                "cut from its leader",
                (it, truth) ->
                        truth.isCut(
                                LinkEnd.of(it.node()), truth.partition(it.partition()).leader()));
        claims.add(
                "words",
                "copying stopped",
                (it, truth) -> !CauseClaims.copies(it.node(), it.partition(), truth));
        claims.add(
                "sign GROUP_COORDINATOR",
                "no coordinator",
                (it, truth) -> !truth.works(truth.history.coordinator(it.group())));
        claims.add(
                "sign GROUP_COORDINATOR",
                "coordinator|(?:coordinator of )?@",
                (it, truth) ->
                        truth.history.coordinator(it.group()) == it.node()
                                && (it.word(1) == null || it.word(1).equals(it.group())));
        claims.add(
                "sign GROUP_COORDINATOR",
                "(?:coordinator of )?([\\w-]+(?:, [\\w-]+)+)",
                (it, truth) ->
                        Stream.of(it.word(1).split(", "))
                                .allMatch(group -> truth.history.coordinator(group) == it.node()));
        claims.add(
                "words",
                "fetches at #",
                (it, truth) ->
                        truth.history.fetchesAt(it.client()::equals, it.partition(), it.number(1)));
        claims.add("words", "votes", (it, truth) -> truth.isVoter(it.node()));
        claims.add("words", "cut off", (it, truth) -> truth.isCutOff(it.node()));
        claims.add(
                "words",
                "cut from ([0-9, ]+)",
                (it, truth) ->
                        it.numbers(1).stream()
                                .allMatch(other ->
                                        truth.nodes().contains(other)
                                                && truth.isCut(LinkEnd.of(it.node()), other)));
        claims.add(
                "sign ISOLATION",
                "read_committed",
                (it, truth) -> truth.hasSetting(it.client(), "isolation.level", "read_committed"));
        ofBars(claims);
    }

    private static void ofBars(Claims claims) {
        claims.add(
                "group bar",
                "deleted up to #",
                (it, truth) ->
                        isInLog(it, truth)
                                && truth.log(
                                        it.partition(),
                                        log ->
                                                Math.min(log.logStartOffset(), log.highWatermark())
                                                        == it.number(1)));
        claims.add(
                "group bar",
                "ends at #",
                (it, truth) ->
                        isInLog(it, truth)
                                && truth.log(
                                        it.partition(),
                                        log ->
                                                Math.abs(log.highWatermark() - it.number(1))
                                                        <= RECORDS_APART_MAX));
        claims.add(
                "group bar",
                "committed #",
                (it, truth) ->
                        truth.isShared(it.group())
                                ? isInLog(it, truth)
                                : truth.committed(it.group(), it.partition()) == it.number(1));
        claims.add("group bar", "read up to #", ShapeClaims::hasRead);
        claims.add("group bar", "# held back", ShapeClaims::isHeldBack);
        claims.add("words", "# held back", ShapeClaims::isHeldBack);
        claims.add(
                "sign LAG",
                "# waiting \\(\\+ # deleted\\)",
                (it, truth) ->
                        truth.log(
                                it.partition(),
                                log ->
                                        it.number(1) <= log.highWatermark() - log.logStartOffset()
                                                && it.number(2)
                                                        <= log.highWatermark()
                                                                - it.number(1)
                                                                - Math.max(
                                                                        0,
                                                                        truth.committed(
                                                                                it.group(),
                                                                                it.partition()))));
        claims.add(
                "sign MISSED",
                "# deleted unread",
                (it, truth) ->
                        it.statement().offsets().size() == it.number(1)
                                && it.atEach(offset ->
                                        truth.reads(it.group(), it.partition(), offset) == 0
                                                && truth.log(
                                                        it.partition(),
                                                        log -> offset < log.logStartOffset())));
    }

    private static boolean isInLog(Said it, Witness truth) {
        return it.number(1) <= truth.highestEnd(it.partition());
    }

    /// The group stands at its commit, or has read the last record before the offset.
    private static boolean hasRead(Said it, Witness truth) {
        long committed = truth.committed(it.group(), it.partition());
        return isInLog(it, truth)
                && (committed == it.number(1)
                        || truth.isShared(it.group())
                        || (committed < 0
                                && !truth.history.positions.containsKey(
                                        it.group() + " " + it.partition()))
                        || (committed > it.number(1)
                                && truth.log(
                                        it.partition(), log -> log.highWatermark() == it.number(1)))
                        || Math.abs(
                                        truth.history.positions.getOrDefault(
                                                        it.group() + " " + it.partition(), 0L)
                                                - it.number(1))
                                <= RECORDS_APART_MAX);
    }

    private static boolean isHeldBack(Said it, Witness truth) {
        List<Boolean> skips =
                truth.members(it.group()).stream()
                        .map(each ->
                                truth.hasSetting(
                                        each.clientId(), "isolation.level", "read_committed"))
                        .toList();
        return it.number(1) == 0
                ? !skips.contains(true)
                        || truth.log(
                                it.partition(),
                                log ->
                                        Math.max(
                                                                log.lastStableOffset(),
                                                                truth.committed(
                                                                        it.group(), it.partition()))
                                                        + RECORDS_APART_MAX
                                                >= log.highWatermark())
                : isInLog(it, truth)
                        && truth.log(
                                it.partition(),
                                log ->
                                        it.number(1)
                                                <= log.highWatermark() - log.lastStableOffset());
    }

    static boolean isRefused(Said it, Witness truth) {
        return truth.lately(it.client() + " got (?!" + MAY_BE_STORED + ").*");
    }

    static boolean isUnconfirmed(Said it, Witness truth) {
        return truth.lately(it.client() + " got (?:" + MAY_BE_STORED + ").*");
    }

    /// Without a fresh request, the wire may end at the leader, or at the last broker that the
    /// client knows as such.
    private static boolean endsThere(Said it, Witness truth) {
        int node = it.number(2);
        Event.RequestReceived last =
                truth.history.asked.get(it.client() + " " + it.word(1) + " " + it.partition());
        if (last != null && truth.nowMs - last.atMs() < FRESH_MS) {
            return last.node() == node;
        }
        return truth.partition(it.partition()).leader() == node
                || (last != null && last.node() == node)
                || (truth.history.has(node + " gave up " + it.partition()) && truth.hadTrouble());
    }

    /// The key says the partition of a record, unless the student has chosen one or has added some.
    private static boolean isPile(Said it, Witness truth) {
        Event.PartitionChanged partition = truth.partition(it.partition());
        List<LedgerEntry.Sent> pending =
                it.statement().clients().stream()
                        .flatMap(client -> truth.sent.pending(client).stream())
                        .filter(each -> each.topic().equals(partition.topic()))
                        .toList();
        if (pending.stream().anyMatch(each -> each.key() == null)
                || truth.history.has("did .*(createPartitions|['\"]partition['\"]).*")) {
            return it.number(1) <= pending.size();
        }
        long partitions = truth.partitionsOf(partition.topic()).count();
        long here =
                pending.stream()
                        .filter(each ->
                                Utils.toPositive(
                                                        Utils.murmur2(
                                                                each.key()
                                                                        .getBytes(
                                                                                StandardCharsets
                                                                                        .UTF_8)))
                                                % partitions
                                        == partition.partition())
                        .count();
        return Math.abs(here - it.number(1)) <= RECORDS_APART_MAX;
    }
}
