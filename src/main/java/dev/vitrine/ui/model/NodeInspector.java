package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.fold.TopicsFold;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.wait.Majority;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.Detail;
import dev.vitrine.picture.words.FaultLabel;
import dev.vitrine.picture.words.NodeStateText;
import dev.vitrine.ui.model.Inspection.Table;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// Describes a node.
record NodeInspector(Snapshot snapshot, long nowMs) {
    @Nullable Inspection of(int id) {
        NodeView node = snapshot.node(id);
        if (node == null) {
            return null;
        }
        List<Detail> details = new ArrayList<>();
        details.add(
                new Detail(
                        say("State"),
                        text(node.state()),
                        say("for %s", NumberFormats.duration(nowMs - node.sinceMs())),
                        node.isUp() ? Severity.PLAIN : Severity.BAD));
        if (!node.detail().isEmpty()) {
            details.add(new Detail(say("Why"), node.detail(), "", Severity.BAD));
        }
        FaultLabel.allOf(node.faults()).forEach(label -> details.add(label.detail()));
        details.add(Detail.of(say("Roles"), roles(node)));
        if (node.broker()) {
            details.add(Detail.of(say("Client address"), "127.0.0.1:" + node.brokerPort()));
            if (!node.isAdvertised()) {
                details.add(
                        new Detail(
                                say("Advertised address"),
                                "127.0.0.1:" + node.advertisedPort(),
                                say("clients can't connect to it"),
                                Severity.WARNING));
            }
        }
        if (node.controller()) {
            details.add(Detail.of(say("Controller address"), "127.0.0.1:" + node.controllerPort()));
        }
        if (node.controller() && node.isUp()) {
            details.add(
                    Detail.of(
                            say("Quorum"),
                            node.quorumRole().name().toLowerCase(Locale.ROOT),
                            say("epoch %s", node.epoch())));
        }
        if (!node.rack().isEmpty()) {
            details.add(Detail.of(say("Rack"), node.rack()));
        }
        if (node.broker() && node.fenced()) {
            details.add(
                    new Detail(
                            say("Fenced"),
                            say("yes"),
                            say("it can't lead partitions"),
                            Severity.WARNING));
        }
        return node.broker() ? withReplicas(node, details) : inspection(node, details, List.of());
    }

    private Inspection withReplicas(NodeView node, List<Detail> details) {
        int leads = 0;
        int follows = 0;
        int behind = 0;
        List<List<String>> rows = new ArrayList<>();
        for (PartitionView partition : snapshot.partitions()) {
            if (!partition.replicas().contains(node.id())
                    || TopicsFold.isInternal(partition.id().topic())) {
                continue;
            }
            boolean leader = partition.leader() == node.id();
            boolean inSync = partition.isr().contains(node.id());
            leads += leader ? 1 : 0;
            follows += leader ? 0 : 1;
            behind += inSync ? 0 : 1;
            ReplicaView log = partition.log(node.id());
            rows.add(
                    List.of(
                            partition.id().toString(),
                            leader ? say("leads") : say(inSync ? "in sync" : "behind"),
                            log == null ? "–" : NumberFormats.grouped(log.highWatermark()),
                            log == null ? "–" : NumberFormats.grouped(log.logEndOffset())));
        }
        details.add(
                Detail.of(
                        say("Leads"),
                        Integer.toString(leads),
                        say("{1$partition|partitions}", leads)));
        details.add(
                new Detail(
                        say("Follows"),
                        Integer.toString(follows),
                        Majority.of(snapshot).isLost()
                                ? say("ISR out of date")
                                : behind == 0 ? say("all in sync") : say("%s out of sync", behind),
                        behind == 0 ? Severity.PLAIN : Severity.BAD));
        List<Table> tables =
                rows.isEmpty()
                        ? List.of()
                        : List.of(
                                Table.of(
                                        say("logs"),
                                        List.of(
                                                say("partition"),
                                                say("role"),
                                                "#" + say("HW"),
                                                "#" + say("log end")),
                                        rows));
        return inspection(node, details, tables);
    }

    private static Inspection inspection(NodeView node, List<Detail> details, List<Table> tables) {
        String kind = say(node.broker() ? "broker" : "controller");
        String title = say(node.broker() ? "Broker %s" : "Controller %s", node.id());
        return new Inspection(kind, title, details, null, tables);
    }

    private static String text(NodeState state) {
        return NodeStateText.of(state);
    }

    private static String roles(NodeView node) {
        if (node.broker() && node.controller()) {
            return say("broker, controller");
        }
        return say(node.broker() ? "broker" : "controller");
    }
}
