package dev.vitrine.picture.frames.parts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.OutsideClient;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.picture.logs.ReplicaRole;
import dev.vitrine.picture.logs.ReplicaWords;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.LagText;
import dev.vitrine.picture.words.NodeStateText;
import dev.vitrine.picture.words.OutsideClientText;

import java.util.List;
import java.util.Map;

/// The full descriptions of elements, for tooltips and screen readers.
public final class Tooltips {
    private Tooltips() {}

    public static String of(NodeView node, StageScene scene) {
        Snapshot snapshot = scene.snapshot();
        StringBuilder tip =
                new StringBuilder(say(node.broker() ? "Broker %d" : "Controller %d", node.id()));
        String time = NumberFormats.duration(scene.nowMs() - node.sinceMs());
        // Kafka does not tell an observer when a broker started.
        boolean isTimeKnown = !snapshot.isWatched() || !node.isUp();
        tip.append(", ").append(isTimeKnown ? say("%s for %s", state(node), time) : state(node));
        if (node.state() == NodeState.PAUSED) {
            tip.append(": " + say("its connections stay open, but it answers nothing"));
        }
        boolean knowsController = scene.has(Feature.CONTROLLER_WORDS);
        if (knowsController && snapshot.controller().node() == node.id()) {
            tip.append(", " + say("active controller, epoch %s", snapshot.controller().epoch()));
        }
        // Like the badge: a dead broker needs no second reason why it cannot lead.
        if (knowsController && node.fenced() && node.isUp()) {
            tip.append(", " + say("fenced: it cannot lead partitions"));
        }
        if (scene.isLagging(node)) {
            tip.append(", " + say("lagging: some of its replicas are out of sync"));
        }
        String faults = NodeBadges.of(node.faults()).text();
        if (!faults.isEmpty()) {
            tip.append(", ").append(faults);
        }
        if (node.brokerPort() > 0) {
            tip.append(", ").append(snapshot.addressOf(node));
            if (!node.isAdvertised()) {
                tip.append(", " + say("but clients are told port %s", node.advertisedPort()));
            }
        }
        if (!node.rack().isEmpty()) {
            tip.append(", " + say("rack %s", node.rack()));
        }
        return node.detail().isEmpty() ? tip.toString() : tip + "\n" + node.detail();
    }

    /// The state of a node in lower case: `power lost`.
    static String state(NodeView node) {
        return NodeStateText.of(node.state());
    }

    /// @param signs the labels and marks that the picture shows at this replica
    public static String of(
            NodeView node, PartitionView partition, ReplicaRole role, ReplicaWords signs) {
        return say("%s\nshown as: %s", of(node, partition, role), signs);
    }

    private static String of(NodeView node, PartitionView partition, ReplicaRole role) {
        String part =
                switch (role) {
                    case LEADER -> say("leader");
                    case IN_SYNC -> say("follower, in sync");
                    case OUT_OF_SYNC -> say("follower, out of sync");
                    case GONE ->
                            say(
                                    partition.leader() == node.id()
                                            ? "offline, leader until a new one is elected"
                                            : "offline, log as last seen");
                };
        StringBuilder tip = new StringBuilder(say("%s on broker %s", partition.id(), node.id()));
        tip.append(": ").append(part);
        if (partition.preferredLeader() == node.id()) {
            tip.append(", " + say("preferred leader"));
        }
        ReplicaView log = partition.log(node.id());
        if (log == null) {
            return say(
                    node.faults().wiped() ? "%s\nno log: its disk was wiped" : "%s\nno log yet",
                    tip);
        }
        tip.append("\n" + say("log start %s", NumberFormats.grouped(log.logStartOffset())));
        tip.append(", " + say("high watermark %s", NumberFormats.grouped(log.highWatermark())));
        tip.append(", " + say("log end %s", NumberFormats.grouped(log.logEndOffset())));
        tip.append("\n" + say("leader epoch %s", partition.leaderEpoch()));
        tip.append(", ").append(say("in sync %s of %s", partition.isr(), partition.replicas()));
        if (!partition.elr().isEmpty()) {
            tip.append(", " + say("eligible leader replicas %s", partition.elr()));
        }
        return tip.toString();
    }

    public static String of(ClientView client) {
        StringBuilder tip = new StringBuilder(client.name());
        tip.append(", ").append(say(client.inApp() ? "runs inside Vitrine" : "external client"));
        if (!client.software().isEmpty()) {
            tip.append(", ").append(client.software());
        }
        for (Map.Entry<String, String> setting : client.settings().entrySet()) {
            tip.append('\n').append(setting.getKey()).append('=').append(setting.getValue());
        }
        OutsideClient seen = client.outside();
        if (seen != null) {
            new OutsideClientText(client, seen)
                    .details()
                    .forEach(each ->
                            tip.append('\n').append(each.name()).append(": ").append(each.value()));
        }
        Snapshot.Produced produced = client.produced();
        if (produced != null) {
            tip.append("\n" + say("sent %s", NumberFormats.grouped(produced.sent())));
            tip.append(
                    ", " + say("acknowledged %s", NumberFormats.grouped(produced.acknowledged())));
            tip.append(", " + say("failed %s", NumberFormats.grouped(produced.failed())));
            tip.append(", " + say("pending %s", NumberFormats.grouped(produced.pending())));
        }
        Snapshot.Consumed consumed = client.consumed();
        if (consumed != null) {
            tip.append("\n" + say("consumed %s", NumberFormats.grouped(consumed.consumed())));
        }
        return client.gone().isEmpty() ? tip.toString() : tip + "\n" + say(client.gone());
    }

    public static String of(GroupView group) {
        if (group.protocol() == GroupProtocol.UNKNOWN) {
            return say("group %s", group.name())
                    + ", "
                    + say(group.protocol().message())
                    + "\n"
                    + LagText.line(group.lags());
        }
        boolean classic = group.protocol() == GroupProtocol.CLASSIC;
        return say(
                        classic
                                ? "group %s, %s, classic protocol"
                                : group.isShared()
                                        ? "share group %s, %s"
                                        : "group %s, %s, consumer protocol",
                        group.name(),
                        group.state())
                + (group.assignor().isEmpty() ? "" : ", " + say("assignor %s", group.assignor()))
                + (group.generation() < 0
                        ? ""
                        : ", " + say(classic ? "generation %s" : "epoch %s", group.generation()))
                + ", "
                + (group.coordinator() < 0
                        ? say("no coordinator")
                        : say("coordinator broker %s", group.coordinator()))
                + "\n"
                + LagText.line(group.lags());
    }

    /// @param lags the lags of the member's own partitions
    public static String of(GroupView group, MemberView member, List<Lag> lags) {
        List<String> owned = member.assignment().stream().map(String::valueOf).toList();
        if (group.isShared()) {
            return say(
                    "%s of share group %s\nreads %s\nholds %s {record|records}",
                    member.memberId(),
                    group.name(),
                    owned.isEmpty() ? say("nothing") : String.join(", ", owned),
                    group.shares().countHeldBy(member.memberId()));
        }
        return say(
                        "%s of group %s\nowns %s",
                        member.memberId(),
                        group.name(),
                        owned.isEmpty() ? say("nothing") : String.join(", ", owned))
                + (owned.isEmpty() ? "" : "\n" + LagText.line(lags));
    }
}
