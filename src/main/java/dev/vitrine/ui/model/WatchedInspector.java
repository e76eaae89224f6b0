package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.Detail;
import dev.vitrine.picture.words.NodeStateText;
import dev.vitrine.ui.model.Inspection.Table;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Describes a watched cluster, its brokers and its partitions, using only the data that polling
/// provides.
record WatchedInspector(Snapshot snapshot, long nowMs) {
    Inspection cluster() {
        return new Inspection(
                say("cluster"),
                say("The cluster"),
                List.of(
                        Detail.of(say("Brokers"), Integer.toString(snapshot.nodes().size())),
                        Detail.of(
                                say("Partitions"),
                                NumberFormats.grouped(snapshot.partitions().size())),
                        Detail.of(say("Last poll"), age(snapshot.atMs()))),
                null,
                List.of(
                        Table.of(
                                say("topics"),
                                List.of(say("topic"), "#" + say("partitions")),
                                snapshot.topics().stream()
                                        .map(each ->
                                                List.of(
                                                        each.name(),
                                                        Integer.toString(each.partitions().size())))
                                        .toList())));
    }

    private String age(long atMs) {
        return say("%s ago", NumberFormats.duration(Math.max(0, nowMs - atMs)));
    }

    @Nullable Inspection broker(int id) {
        NodeView node = snapshot.node(id);
        if (node == null) {
            return null;
        }
        List<Detail> details =
                new ArrayList<>(List.of(Detail.of(say("State"), NodeStateText.of(node.state()))));
        if (node.brokerPort() > 0) {
            details.add(Detail.of(say("Client address"), snapshot.addressOf(node)));
        }
        if (!node.rack().isEmpty()) {
            details.add(Detail.of(say("Rack"), node.rack()));
        }
        return new Inspection(
                say("broker"),
                say("Broker %s", id),
                details,
                null,
                List.of(
                        logs(
                                say("partition"),
                                snapshot.partitions().stream()
                                        .filter(each -> each.replicas().contains(id))
                                        .map(each -> row(each.id().toString(), each, id)))));
    }

    @Nullable Inspection partition(String topic, int number) {
        PartitionView view = snapshot.partition(topic, number);
        if (view == null) {
            return null;
        }
        return new Inspection(
                say("partition"),
                view.id().toString(),
                List.of(
                        Detail.of(
                                say("Leader"),
                                view.isOffline() ? say("none") : Integer.toString(view.leader()),
                                say("epoch %s", view.leaderEpoch())),
                        Detail.of(
                                say("In-sync"),
                                Inspector.joined(view.isr()),
                                snapshot.isInDoubt() ? say("may be out of date") : ""),
                        Detail.of(
                                say("High watermark"),
                                view.logs().isEmpty()
                                        ? "–"
                                        : NumberFormats.grouped(view.highWatermark()))),
                null,
                List.of(
                        logs(
                                say("broker"),
                                view.replicas().stream()
                                        .map(node -> row(node.toString(), view, node)))));
    }

    private static Table logs(String first, Stream<List<String>> rows) {
        return Table.of(say("logs"), List.of(first, "#" + say("log end"), ""), rows.toList());
    }

    private List<String> row(String name, PartitionView partition, int broker) {
        ReplicaView log = partition.log(broker);
        NodeView node = snapshot.node(broker);
        return log == null || node == null
                ? List.of(name, "–", "")
                : List.of(
                        name,
                        NumberFormats.grouped(log.logEndOffset()),
                        node.isUp() ? "" : age(node.sinceMs()));
    }
}
