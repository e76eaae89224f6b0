package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.BatchSettings;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.account.Account;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.OutsideClient;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.Consumed;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Link;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.Produced;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.projection.wait.Majority;
import dev.vitrine.picture.ClusterCounts;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.Detail;
import dev.vitrine.picture.words.LagText;
import dev.vitrine.picture.words.OutsideClientText;
import dev.vitrine.ui.model.Inspection.Table;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Describes the selected item with the data of a snapshot.
///
/// @param brokerSettings the brokers' settings at the start, by Kafka's names
/// @param faults the active lasting faults
record Inspector(
        Snapshot snapshot, long nowMs, Map<String, String> brokerSettings, List<Fault> faults) {

    /// The name of the Produce API in events.
    private static final String PRODUCE = "Produce";

    /// The details of `subject`; of the cluster when the subject is null or gone.
    Inspection of(@Nullable Subject subject) {
        Inspection found =
                switch (subject) {
                    case Subject.OfNode(int node) when snapshot.isWatched() ->
                            new WatchedInspector(snapshot, nowMs).broker(node);
                    case Subject.OfNode(int node) -> new NodeInspector(snapshot, nowMs).of(node);
                    case Subject.OfPartition(String topic, int partition) ->
                            partition(topic, partition);
                    case Subject.OfReplica(String topic, int partition, int _) ->
                            partition(topic, partition);
                    case Subject.OfTopic(String topic) -> topic(topic);
                    case Subject.OfClient(String client) -> client(client);
                    case Subject.OfGroup(String group) -> group(group);
                    case Subject.OfMember(String group, String member) -> member(group, member);
                    case Subject.OfMessage(long seq) -> message(seq);
                    case Subject.OfFrame(long frame) ->
                            new FrameInspector(snapshot, nowMs, faults).of(frame);
                    case Subject.OfCluster() -> null;
                    case null -> null;
                };
        if (snapshot.isWatched()) {
            return found == null ? new WatchedInspector(snapshot, nowMs).cluster() : found;
        }
        RightsInspector rights = new RightsInspector(snapshot);
        return found == null
                ? rights.addTo(cluster(), null)
                : rights.addTo(found, subject)
                        .with(new ConfigWarnings(snapshot, brokerSettings).of(subject))
                        .withAccount(
                                subject instanceof Subject.OfClient
                                                || subject instanceof Subject.OfMember
                                        ? Account.of(snapshot, found.title()).stream()
                                                .map(line -> say(line.whole()))
                                                .toList()
                                        : List.of());
    }

    /// Describes the partition of a request, or else its sender. *Messages* has the request itself.
    private @Nullable Inspection message(long seq) {
        Message message = snapshot.message(seq);
        if (message == null) {
            return null;
        }
        if (!message.about().isEmpty()) {
            TopicPartition id = message.about().getFirst();
            return partition(id.topic(), id.partition());
        }
        return message.fromNode() == Event.OUTSIDE
                ? client(message.from())
                : new NodeInspector(snapshot, nowMs).of(message.fromNode());
    }

    private @Nullable Inspection partition(String topic, int partition) {
        return snapshot.isWatched()
                ? new WatchedInspector(snapshot, nowMs).partition(topic, partition)
                : new PartitionInspector(snapshot).of(topic, partition);
    }

    private @Nullable Inspection topic(String name) {
        TopicView topic = snapshot.topic(name);
        if (topic == null) {
            return null;
        }
        List<Detail> details = new ArrayList<>();
        details.add(Detail.of(say("Partitions"), Integer.toString(topic.partitions().size())));
        topic.configs().forEach((key, value) -> details.add(Detail.of(key, value)));
        List<List<String>> rows =
                topic.partitions().stream()
                        .map(view ->
                                List.of(
                                        view.id().toString(),
                                        view.isOffline() ? say("none") : "" + view.leader(),
                                        joined(view.isr()),
                                        NumberFormats.grouped(view.highWatermark())))
                        .toList();
        return new Inspection(
                say("topic"),
                name,
                details,
                null,
                List.of(
                        Table.of(
                                say("partitions"),
                                List.of(
                                        say("partition"),
                                        "@" + say("leader"),
                                        "@" + say("in-sync"),
                                        "#" + say("HW")),
                                rows)));
    }

    private @Nullable Inspection group(String name) {
        GroupView group = snapshot.group(name);
        if (group == null) {
            return null;
        }
        if (group.isShared()) {
            return new ShareInspector(group).inspection();
        }
        List<Detail> details = new ArrayList<>();
        if (group.protocol() == GroupProtocol.UNKNOWN) {
            details.add(Detail.of(say("State"), say(group.protocol().message())));
        } else {
            details.add(Detail.of(say("State"), group.state().toString()));
            details.add(
                    Detail.of(
                            say("Protocol"),
                            group.protocol().toString(),
                            group.assignor().isEmpty() ? "" : group.assignor()));
            details.add(
                    Detail.of(
                            say(
                                    group.protocol() == GroupProtocol.CONSUMER
                                            ? "Epoch"
                                            : "Generation"),
                            group.generation() < 0 ? "–" : Integer.toString(group.generation())));
        }
        details.add(Detail.of(say("Coordinator"), coordinator(group)));
        details.add(Detail.of(say("Members"), Integer.toString(group.members().size())));
        String missing = LagText.missing(group.lags());
        details.add(
                missing.isEmpty()
                        ? records(say("Lag"), group.totalLag())
                        : Detail.of(say("Lag"), LagText.total(group.lags()), missing));
        List<List<String>> members =
                group.members().stream()
                        .map(member -> List.of(nameOf(member), owned(member.assignment())))
                        .toList();
        List<List<String>> lags = lagRows(group);
        return new Inspection(
                say("consumer group"),
                name,
                details,
                null,
                List.of(
                        Table.of(say("members"), List.of(say("member"), say("owns")), members),
                        Table.of(
                                say("committed offsets"),
                                List.of(
                                        say("partition"),
                                        ">" + say("committed"),
                                        "#" + say("end"),
                                        "#" + say("lag")),
                                lags)));
    }

    static String coordinator(GroupView group) {
        return group.coordinator() < 0 ? say("none") : say("broker %s", group.coordinator());
    }

    static List<List<String>> lagRows(GroupView group) {
        return group.lags().stream()
                .map(lag ->
                        List.of(
                                lag.id().toString(),
                                LagText.number(lag.committed()),
                                NumberFormats.grouped(lag.highWatermark()),
                                LagText.number(lag.lag())))
                .toList();
    }

    /// The member's client id, or its member id if the client id is empty.
    static String nameOf(MemberView member) {
        return member.clientId().isEmpty() ? member.memberId() : member.clientId();
    }

    static String owned(List<TopicPartition> assignment) {
        return assignment.isEmpty()
                ? say("nothing")
                : assignment.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }

    /// Describes a member, followed by the details of its group. If the member is gone, describes
    /// only the group.
    private @Nullable Inspection member(String group, String memberId) {
        Inspection whole = group(group);
        GroupView view = snapshot.group(group);
        if (whole == null || view == null) {
            return whole;
        }
        ClientMetadataInspector beliefs = new ClientMetadataInspector(snapshot, nowMs);
        for (MemberView member : view.members()) {
            if (member.memberId().equals(memberId)) {
                List<Detail> details = new ArrayList<>(beliefs.details(member.clientId()));
                ClientView client = snapshot.client(member.clientId());
                if (client != null && !client.inApp()) {
                    details.add(Detail.of(say("Client"), client.name()));
                    addUnlessEmpty(details, say("Software"), client.software());
                    details.addAll(seenOf(client));
                }
                details.addAll(
                        0,
                        List.of(
                                Detail.of(say("Group"), group),
                                Detail.of(say("Owns"), owned(member.assignment()))));
                return new Inspection(
                                say("consumer"),
                                nameOf(member),
                                details,
                                null,
                                beliefs.tables(member.clientId()))
                        .with(whole.details(), whole.tables());
            }
        }
        return whole;
    }

    private static List<Detail> seenOf(ClientView client) {
        OutsideClient seen = client.outside();
        return seen == null ? List.of() : new OutsideClientText(client, seen).details();
    }

    private @Nullable Inspection client(String name) {
        ClientView client = snapshot.client(name);
        if (client == null) {
            return null;
        }
        List<Detail> details = new ArrayList<>();
        details.add(Detail.of(say("Runs"), say(client.inApp() ? "in this window" : "outside")));
        if (!client.isHere()) {
            details.add(
                    new Detail(
                            say("Disconnected"),
                            say("%s ago", NumberFormats.duration(nowMs - client.goneAtMs())),
                            say(client.gone()),
                            Severity.WARNING));
        }
        addUnlessEmpty(details, say("Software"), client.software());
        addUnlessEmpty(details, say("Topic"), String.join(", ", client.topics()));
        addUnlessEmpty(details, say("Group"), client.group());
        details.addAll(seenOf(client));
        client.settings().forEach((key, value) -> details.add(Detail.of(key, value)));
        Produced produced = client.produced();
        if (produced != null) {
            details.add(records(say("Sent"), produced.sent()));
            details.add(
                    Detail.of(
                            say(client.asksForNoAnswer() ? "Unconfirmed" : "Acknowledged"),
                            NumberFormats.grouped(produced.acknowledged())));
            details.add(
                    new Detail(
                            say("Failed"),
                            NumberFormats.grouped(produced.failed()),
                            "",
                            produced.failed() == 0 ? Severity.PLAIN : Severity.BAD));
            details.add(Detail.of(say("Pending"), NumberFormats.grouped(produced.pending())));
            if (client.settings().containsKey(BatchSettings.LINGER)) {
                long lingering = client.delivery().batching().lingeringRecords();
                details.add(Detail.of(say("Lingering"), NumberFormats.grouped(lingering)));
            }
            details.add(
                    Detail.of(
                            say("Requests"),
                            NumberFormats.grouped(client.requests().getOrDefault(PRODUCE, 0L)),
                            PRODUCE));
        }
        Consumed consumed = client.consumed();
        if (consumed != null) {
            details.add(records(say("Consumed"), consumed.consumed()));
            details.add(Detail.of(say("Read twice"), NumberFormats.grouped(consumed.duplicates())));
        }
        TreeMap<Integer, Integer> preferred = new TreeMap<>();
        client.readReplicas().values().forEach(broker -> preferred.merge(broker, 1, Integer::sum));
        preferred.forEach((broker, partitions) ->
                details.add(
                        Detail.of(
                                say("Preferred replica"),
                                say("broker %s", broker),
                                say(
                                        "%s {partition|partitions}",
                                        NumberFormats.grouped(partitions)))));
        List<List<String>> links = client.links().stream().map(Inspector::link).toList();
        ClientMetadataInspector beliefs = new ClientMetadataInspector(snapshot, nowMs);
        Inspection told =
                new Inspection(
                        client.produces()
                                ? say("producer")
                                : say(client.consumes() ? "consumer" : "client"),
                        name,
                        details,
                        null,
                        List.of(
                                Table.of(
                                        say("connections"),
                                        List.of(
                                                "@" + say("broker"),
                                                "#" + say("open"),
                                                "#req/s",
                                                say("last request")),
                                        links)));
        return told.with(beliefs.details(name), beliefs.tables(name));
    }

    private static Detail records(String name, long count) {
        return Detail.of(name, NumberFormats.grouped(count), say("{1$record|records}", count));
    }

    private static List<String> link(Link link) {
        return List.of(
                Integer.toString(link.node()),
                Integer.toString(link.connections()),
                Integer.toString(link.requestsPerSecond()),
                link.lastApi().isEmpty() ? "–" : link.lastApi());
    }

    private static void addUnlessEmpty(List<Detail> details, String name, String value) {
        if (!value.isEmpty()) {
            details.add(Detail.of(name, value));
        }
    }

    private Inspection cluster() {
        List<Detail> details = new ArrayList<>();
        ClusterCounts counts = ClusterCounts.of(snapshot);
        details.add(
                new Detail(
                        say("Brokers"),
                        Integer.toString(counts.brokers()),
                        counts.brokersDown() == 0 ? "" : say("%s down", counts.brokersDown()),
                        Severity.BAD));
        details.add(
                snapshot.controller().isKnown()
                        ? Detail.of(
                                say("Controller"),
                                controller(snapshot.controller().node()),
                                say("epoch %s", snapshot.controller().epoch()))
                        : new Detail(
                                say("Controller"),
                                say("none"),
                                say(
                                        Majority.of(snapshot).isLost()
                                                ? "no majority"
                                                : "being elected"),
                                Severity.WARNING));
        List<TopicView> topics =
                snapshot.topics().stream().filter(topic -> !topic.internal()).toList();
        details.add(Detail.of(say("Topics"), Integer.toString(counts.topics())));
        details.add(
                new Detail(
                        say("Partitions"),
                        Integer.toString(counts.partitions()),
                        Majority.of(snapshot).isLost()
                                ? say("ISR out of date")
                                : counts.underReplicated() == 0
                                        ? say("all in sync")
                                        : say("%s under-replicated", counts.underReplicated()),
                        counts.underReplicated() == 0 ? Severity.PLAIN : Severity.BAD));
        details.add(
                Detail.of(
                        say("Written"),
                        NumberFormats.grouped(snapshot.counters().recordsAppended()),
                        say(
                                "%s per second",
                                NumberFormats.grouped(snapshot.counters().recordsPerSecond()))));
        if (snapshot.counters().recordsLost() > 0) {
            details.add(
                    new Detail(
                            say("Lost"),
                            NumberFormats.grouped(snapshot.counters().recordsLost()),
                            say("although acknowledged"),
                            Severity.BAD));
        }
        details.add(
                Detail.of(
                        say("Leader changes"),
                        NumberFormats.grouped(snapshot.counters().leaderChanges())));
        List<List<String>> rows =
                topics.stream()
                        .map(topic ->
                                List.of(
                                        topic.name(),
                                        Integer.toString(topic.partitions().size()),
                                        topic.configs()
                                                .getOrDefault(PartitionInspector.MIN_IN_SYNC, "–")))
                        .toList();
        List<Table> tables =
                rows.isEmpty()
                        ? List.of()
                        : List.of(
                                Table.of(
                                        say("topics"),
                                        List.of(
                                                say("topic"),
                                                "#" + say("partitions"),
                                                "#" + say("min in-sync")),
                                        rows));
        return new Inspection(say("cluster"), say("The cluster"), details, null, tables);
    }

    private String controller(int id) {
        NodeView node = snapshot.node(id);
        return say(node == null || node.broker() ? "broker %s" : "controller %s", id);
    }

    static String joined(List<Integer> ids) {
        return ids.stream().map(String::valueOf).collect(Collectors.joining(", "));
    }
}
