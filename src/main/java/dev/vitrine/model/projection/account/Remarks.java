package dev.vitrine.model.projection.account;

import static dev.vitrine.model.projection.snapshot.ClientActivity.NEVER;
import static dev.vitrine.model.projection.snapshot.NumberedName.clientIdOf;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClientAccount;
import dev.vitrine.model.projection.snapshot.ClientActivity;
import dev.vitrine.model.projection.snapshot.ClientRole;
import dev.vitrine.model.projection.snapshot.FetchPosition;
import dev.vitrine.model.projection.snapshot.FetchPosition.Origin;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/// Finds the [Remark]s about one client, from its requests since its newest start.
public record Remarks(Snapshot now, ClientActivity client, ClientAccount account) {
    /// A client counts as idle or gone only after this time. It may close its first connection
    /// before it opens the next.
    private static final long IDLE_MS = 1_000;

    /// For how long a past event is reported.
    private static final long RECENT_MS = 30_000;

    /// The remarks about a client; empty for one that has left long ago.
    public static List<Remark> of(Snapshot now, String name) {
        ClientActivity client = now.usage().clients().get(name);
        ClientAccount account = now.usage().accounts().all().get(name);
        return client == null || account == null || client.role() == ClientRole.ADMIN
                ? List.of()
                : new Remarks(now, client, account).find();
    }

    private List<Remark> find() {
        List<Remark> all = new ArrayList<>();
        // Under load, a missing request shows nothing.
        if (now.usage().completeFromMs() < client.sinceMs()) {
            beganAtEnd().or(this::allCommitted).or(this::sentNothing).ifPresent(all::add);
        }
        jumped().ifPresent(all::add);
        new ProgressRemarks(now, client, account).find().ifPresent(all::add);
        sameReader().ifPresent(all::add);
        return all;
    }

    /// The positions at which the consumer began after the first record of a log.
    private List<FetchPosition> lateStarts() {
        return client.readings().values().stream()
                .filter(each -> each.start() > each.logStart())
                .toList();
    }

    private static Remark remark(Message fact, KafkaRule rule, List<FetchPosition> starts) {
        List<TopicPartition> ids = starts.stream().map(FetchPosition::id).toList();
        return Remark.of(fact, rule, starts.getFirst().sinceMs(), ids);
    }

    private Optional<Remark> beganAtEnd() {
        List<FetchPosition> late =
                lateStarts().stream().filter(each -> each.origin() == Origin.END).toList();
        if (late.isEmpty()) {
            return Optional.empty();
        }
        Message fact =
                Message.of(
                        late.stream().allMatch(this::hasNoGaps)
                                ? "%s began at the end, and passed over %s {record|records}"
                                : "%s began at the end, and passed over %s {offset|offsets}",
                        client.name(),
                        late.stream().mapToLong(each -> each.start() - each.logStart()).sum());
        Message earlier = earlierGroup(late.getFirst());
        KafkaRule rule = earlier.isEmpty() ? KafkaRule.START : KafkaRule.OWN_COMMITS;
        return Optional.of(remark(fact, rule, late).adding(earlier));
    }

    /// Markers and compaction leave offsets without a record.
    private boolean hasNoGaps(FetchPosition reading) {
        ReplicaView log = now.leaderLog(reading.id());
        return log != null && log.transactions().isEmpty() && log.compactedTo() == 0;
    }

    /// The commit of another group that a client with this id has used before; empty for none.
    private Message earlierGroup(FetchPosition reading) {
        List<String> groups =
                now.usage().accounts().all().values().stream()
                        .filter(this::ranBefore)
                        .flatMap(each -> each.values("group.id").stream())
                        .filter(each -> !each.equals(client.group()))
                        .toList();
        for (String name : groups.reversed()) {
            GroupView group = now.group(name);
            Lag lag = group == null ? null : group.lag(reading.id());
            if (lag != null && lag.committed() >= 0 && lag.committed() < reading.start()) {
                return Message.of(
                        "A client with its id had another group before, %s. That group has"
                                + " committed offset %s of %s, so %s {offset lies|offsets lie}"
                                + " between.",
                        name, lag.committed(), lag.id(), reading.start() - lag.committed());
            }
        }
        return Message.EMPTY;
    }

    /// Whether the account is this client's own, or that of an ended client with the same id.
    private boolean ranBefore(ClientAccount other) {
        boolean hasEnded =
                !other.times().isConnected() && other.times().closedAtMs() <= client.sinceMs();
        return other.name().equals(client.name())
                || (hasEnded && clientIdOf(other.name()).equals(clientIdOf(client.name())));
    }

    private Optional<Remark> allCommitted() {
        List<FetchPosition> late = lateStarts();
        if (late.isEmpty()
                || client.firstRecordAtMs() != NEVER
                || client.isInApp()
                || (!client.hasLeft() && now.atMs() < late.getFirst().sinceMs() + IDLE_MS)
                || late.stream().anyMatch(each -> each.origin() != Origin.COMMIT)
                || !client.readings().keySet().containsAll(account.assigned())
                || !client.readings().values().stream().allMatch(this::isAtEnd)) {
            return Optional.empty();
        }
        Message fact =
                Message.of(
                        "%s has got no record: the group %s had committed everything in its"
                                + " partitions",
                        client.name(), client.group());
        return Optional.of(remark(fact, KafkaRule.OWN_COMMITS, late));
    }

    private boolean isAtEnd(FetchPosition reading) {
        ReplicaView log = now.leaderLog(reading.id());
        return log != null && reading.position() >= log.highWatermark();
    }

    private Optional<Remark> jumped() {
        for (FetchPosition each : client.readings().values()) {
            FetchPosition.Jump jump = each.jump();
            if (jump != null && now.atMs() - jump.atMs() < RECENT_MS) {
                Message fact =
                        Message.of(
                                jump.from() < jump.to()
                                        ? "%s asked for offset %s of %s, which was deleted, and"
                                                + " jumped to %s"
                                        : "%s asked for offset %s of %s, which the log did not"
                                                + " have, and jumped to %s",
                                client.name(),
                                jump.from(),
                                each.id(),
                                jump.to());
                return Optional.of(
                        Remark.of(fact, KafkaRule.OUT_OF_RANGE, jump.atMs(), List.of(each.id())));
            }
        }
        return Optional.empty();
    }

    /// A tool that inspects a topic sends the same requests as many producers. The default client
    /// ids of Java and of kafka-python tell them apart. Kafka's console producer sends only the
    /// lines that it gets.
    private Optional<Remark> sentNothing() {
        String name = client.name();
        long goneMs = client.hasLeft() ? now.atMs() - client.leftAtMs() : 0;
        boolean isProducer =
                client.role() == ClientRole.PRODUCER
                        || (client.role() == ClientRole.UNKNOWN && name.contains("producer-"));
        if (!isProducer
                || client.isInApp()
                || goneMs < IDLE_MS
                || goneMs >= RECENT_MS
                || client.producedAtMs() != NEVER
                || clientIdOf(name).equals("console-producer")
                || now.rights().denials().containsKey(name)) {
            return Optional.empty();
        }
        Message fact =
                Message.of(
                        account.lacksProducerId()
                                ? "%s asked for a producer id, got none, and left without sending a"
                                        + " record"
                                : "%s left without sending a record",
                        name);
        KafkaRule rule = account.lacksProducerId() ? KafkaRule.PRODUCER_ID : KafkaRule.BUFFERS;
        return Optional.of(Remark.of(fact, rule, client.leftAtMs(), List.of()));
    }

    /// An earlier client of the same group that has chosen one of this client's partitions too.
    private Optional<Remark> sameReader() {
        List<ClientActivity> all =
                client.group().isEmpty() ? List.of() : now.usage().assigners(client.group());
        for (ClientActivity other : all.subList(0, Math.max(0, all.indexOf(client)))) {
            for (FetchPosition reading : client.current(now.atMs())) {
                if (other.fetches(reading.id(), now.atMs())) {
                    Message fact =
                            Message.of(
                                    "%s and %s have both fetched %s with the group %s, and are no"
                                            + " members of it",
                                    other.name(), client.name(), reading.id(), client.group());
                    return Optional.of(remark(fact, KafkaRule.ONLY_MEMBERS, List.of(reading)));
                }
            }
        }
        return Optional.empty();
    }
}
