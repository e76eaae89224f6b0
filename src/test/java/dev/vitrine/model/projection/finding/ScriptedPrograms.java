package dev.vitrine.model.projection.finding;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.EventsByHand;
import dev.vitrine.model.projection.finding.Finding.Kind;

import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The requests of programs to broker 1, as events. Consumers use the group billing.
public abstract class ScriptedPrograms extends EventsByHand {
    private int requests;

    /// The lines of all findings of a kind about the topic orders or the cluster.
    String said(Kind kind) {
        Findings found = Findings.of(projector.snapshot());
        return Stream.concat(
                        found.troubles().stream().map(each -> each.finding(each.kind())),
                        Stream.concat(found.all().stream(), found.about(ORDERS_0).stream())
                                .filter(each -> each.trouble() == null))
                .filter(each -> each.kind() == kind)
                .map(FindingLines::of)
                .distinct()
                .collect(Collectors.joining("\n"));
    }

    /// The lines of accounts that are findings too, and have these words.
    String remarked(String words) {
        return Stream.of(Kind.OF_ACCOUNT, Kind.NO_PROGRESS)
                .flatMap(kind -> said(kind).lines())
                .filter(line -> line.contains(words))
                .collect(Collectors.joining("\n"));
    }

    protected void pass(long ms) {
        now += ms;
        applied(Reason.NONE);
    }

    protected void connect(String client) {
        emit(new Event.ClientConnected(1, now, client.hashCode(), Event.OUTSIDE, client, "", ""));
    }

    void request(
            String client,
            String api,
            String group,
            List<String> topics,
            Event.Sender sender,
            OffsetUse... uses) {
        Map<String, List<Integer>> partitions =
                Stream.of(uses)
                        .collect(
                                Collectors.toMap(
                                        OffsetUse::topic, use -> List.of(use.partition())));
        int records = Stream.of(uses).mapToInt(OffsetUse::records).sum();
        int wire = client.hashCode();
        emit(
                new Event.RequestReceived(
                        1,
                        now,
                        wire,
                        Event.OUTSIDE,
                        client,
                        api,
                        12,
                        ++requests,
                        100,
                        "",
                        partitions,
                        group,
                        topics,
                        sender));
        emit(
                new Event.ResponseSent(
                        1,
                        now,
                        wire,
                        Event.OUTSIDE,
                        client,
                        api,
                        requests,
                        100,
                        records,
                        records,
                        "NONE",
                        false,
                        List.of(uses)));
    }

    void askAbout(String client, String topic) {
        request(client, "Metadata", "", List.of(topic), Event.Sender.member(""));
    }

    protected void askGroup(String client, String api) {
        request(client, api, "billing", List.of(), Event.Sender.member(client));
    }

    /// Reads from orders-0.
    protected void read(String client, OffsetUse.Kind how, int from, int to) {
        request(
                client,
                how == OffsetUse.Kind.LISTED_END ? "ListOffsets" : "Fetch",
                "",
                List.of(),
                Event.Sender.member(""),
                new OffsetUse(how, "orders", 0, from, to, to - from));
    }

    /// Writes one record, always with the same key.
    void write(String client, String acks, String topic, int partition, long at) {
        emit(new Event.RecordsAppended(1, now, topic, partition, at, at, 0, 1, 100));
        request(
                client,
                "Produce",
                "",
                List.of(),
                new Event.Sender("", "", Event.Sender.NO_PRODUCER_ID, acks),
                new OffsetUse(
                        OffsetUse.Kind.ACKNOWLEDGED,
                        topic,
                        partition,
                        at,
                        at + 1,
                        1,
                        List.of(7L),
                        List.of("null")));
    }

    protected void commit(long at) {
        emit(new Event.OffsetCommitted(1, now, "billing", "orders", 0, at, now, false));
    }

    protected void openLog(String topic, int partition, long end) {
        emit(new Event.ReplicaOpened(1, now, topic, partition, 0, end, end, List.of()));
    }

    void addPartition(String topic, int number, long end) {
        partition(topic, number, ALL, 1, 0, Reason.NONE);
        openLog(topic, number, end);
    }

    void addTopic(String topic, long end) {
        emit(new Event.TopicCreated(1, now, topic, topic, Map.of()));
        applied(Reason.NONE);
        addPartition(topic, 0, end);
    }

    /// Makes a new client the only member, with these partitions of orders.
    protected void join(String client, Integer... partitions) {
        connect(client);
        askGroup(client, "SyncGroup");
        emit(
                new Event.GroupChanged(
                        1,
                        now,
                        "billing",
                        "classic",
                        "Stable",
                        requests,
                        "range",
                        client,
                        List.of(
                                new Event.GroupMember(
                                        client,
                                        client,
                                        "",
                                        Map.of("orders", List.of(partitions))))));
    }

    void cut(int one, int other) {
        emit(new Event.FaultInjected(Event.OUTSIDE, now, "cut " + one + " " + other));
    }
}
