package dev.vitrine.model.truth;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.model.fault.Fault;

import java.util.Objects;
import java.util.stream.Stream;

/// When each line of the inspector and of a tooltip is true, for nodes, topics and logs.
final class ClusterDetailClaims {
    private ClusterDetailClaims() {}

    static void addTo(Claims claims) {
        ofCluster(claims);
        ofNodes(claims);
        ofPartitions(claims);
        ofReplicas(claims);
    }

    private static void ofCluster(Claims claims) {
        claims.add(
                "inspector OfCluster",
                "Brokers: #(?:; # down)?",
                (it, truth) ->
                        truth.nodes().size() == it.number(1)
                                && truth.nodes().stream()
                                                .filter(each ->
                                                        truth.is(each, NodeStatus.State.DOWN))
                                                .count()
                                        == (it.word(2) == null ? 0 : it.number(2)));
        claims.add(
                "inspector OfCluster",
                "Controller: broker #; epoch #",
                (it, truth) ->
                        !truth.is(it.number(1), NodeStatus.State.DOWN)
                                && truth.node(
                                        it.number(1),
                                        node ->
                                                truth.leadsQuorum(it.number(1))
                                                        && node.epoch() == it.number(2)));
        claims.add(
                "inspector OfCluster",
                "Controller: none; no majority",
                (_, truth) -> truth.votersThatWork() < 2);
        claims.add(
                "inspector OfCluster",
                "Controller: none; being elected",
                (_, truth) ->
                        truth.votersThatWork() >= 2
                                && (!truth.faults.isEmpty()
                                        || truth.nodes().stream().noneMatch(truth::leadsQuorum)));
        claims.add(
                "inspector OfCluster",
                "Topics: #",
                (it, truth) ->
                        truth.partitions().map(each -> each.topic()).distinct().count()
                                == it.number(1));
        claims.add(
                "inspector OfCluster",
                "Partitions: #; (.*)",
                (it, truth) ->
                        truth.partitions().count() == it.number(1)
                                && countsOutOfSync(
                                        it,
                                        truth.partitions()
                                                .filter(each ->
                                                        each.isr().size()
                                                                < each.replicas().size()
                                                                        - each.addingReplicas()
                                                                                .size())
                                                .count(),
                                        truth));
        claims.add(
                "inspector OfCluster",
                "Leader changes: #",
                (it, truth) ->
                        truth.history.count("\\d+ took.*", 0) <= it.number(1)
                                && it.number(1) <= truth.history.leaderChanges.size());
        claims.add(
                "inspector OfCluster",
                "Lost: #;.*",
                (it, truth) -> truth.hasLost(_ -> true, it.number(1)));
        claims.add(
                "inspector OfCluster",
                "Written: #;.*",
                (it, truth) ->
                        truth.partitions()
                                .allMatch(each ->
                                        truth.log(
                                                each.topic() + "-" + each.partition(),
                                                log -> log.logEndOffset() <= it.number(1))));
        claims.add(
                "inspector OfCluster",
                "topics: @; #; (.*)",
                (it, truth) ->
                        truth.partitionsOf(it.word(1)).count() == it.number(2)
                                && it.word(3)
                                        .equals(
                                                Objects.toString(
                                                        truth.history.setting(
                                                                it.word(1), "min.insync.replicas"),
                                                        "–")));
    }

    private static void ofNodes(Claims claims) {
        claims.add(
                "inspector OfNode",
                "State: (.*); for .*",
                (it, truth) -> truth.is(it.node(), state(it.word(1))));
        claims.add(
                "inspector OfNode",
                "Client address: 127.0.0.1:#",
                (it, truth) -> truth.status(it.node()).brokerPort() == it.number(1));
        claims.add(
                "inspector OfNode",
                "Controller address: 127.0.0.1:#",
                (it, truth) -> truth.status(it.node()).controllerPort() == it.number(1));
        claims.add(
                "inspector OfNode",
                "Roles: broker(, controller)?",
                (it, truth) ->
                        (truth.status(it.node()).controllerPort() > 0) == (it.word(1) != null));
        claims.add(
                "inspector OfNode",
                "Quorum: @; epoch #",
                (it, truth) ->
                        !truth.is(it.node(), NodeStatus.State.DOWN)
                                && truth.node(
                                        it.node(),
                                        node ->
                                                node.quorumRole()
                                                                .name()
                                                                .equalsIgnoreCase(it.word(1))
                                                        && node.epoch() == it.number(2)));
        claims.add(
                "inspector OfNode",
                "Fenced: yes.*",
                (it, truth) ->
                        !truth.is(it.node(), NodeStatus.State.RUNNING)
                                || truth.partitions()
                                        .noneMatch(each -> each.leader() == it.node()));
        claims.add(
                "inspector OfNode",
                "Leads: #;.*",
                (it, truth) ->
                        truth.partitions().filter(each -> each.leader() == it.node()).count()
                                == it.number(1));
        claims.add(
                "inspector OfNode",
                "Follows: #; (.*)",
                (it, truth) ->
                        truth.partitions()
                                                .filter(each ->
                                                        each.leader() != it.node()
                                                                && each.replicas()
                                                                        .contains(it.node()))
                                                .count()
                                        == it.number(1)
                                && countsOutOfSync(
                                        it,
                                        truth.partitions()
                                                .filter(each ->
                                                        each.replicas().contains(it.node())
                                                                && !each.isr().contains(it.node()))
                                                .count(),
                                        truth));
        claims.add(
                "inspector OfNode",
                "logs: @; (.*); (.*); (.*)",
                (it, truth) ->
                        it.word(2)
                                        .equals(
                                                truth.partition(it.word(1)).leader() == it.node()
                                                        ? "leads"
                                                        : truth.partition(it.word(1))
                                                                        .isr()
                                                                        .contains(it.node())
                                                                ? "in sync"
                                                                : "behind")
                                && truth.replica(it.word(1), it.node()).stream()
                                        .allMatch(log ->
                                                log.highWatermark() == it.numberOrNone(3)
                                                        && log.logEndOffset()
                                                                == it.numberOrNone(4)));
        claims.add(
                "inspector OfNode",
                "Clock: # (s|h); (ahead|behind)",
                (it, truth) ->
                        truth.faults.contains(
                                new Fault.Skew(
                                        it.node(),
                                        it.number(1)
                                                * (it.word(2).equals("s") ? 1_000L : 3_600_000L)
                                                * (it.word(3).equals("ahead") ? 1 : -1))));
        claims.add(
                "inspector OfNode",
                "Disk: full.*",
                (it, truth) -> truth.faults.contains(new Fault.FullDisk(it.node())));
        claims.add(
                "inspector OfNode",
                "Disk: slow\\D*#.*",
                (it, truth) -> truth.faults.contains(new Fault.SlowDisk(it.node(), it.number(1))));
        claims.add(
                "inspector OfNode",
                "Disk: wiped.*",
                (it, truth) -> truth.history.has("did wipe " + it.node()));
        claims.add(
                "inspector OfNode",
                "(?i).*corrupt.*",
                (it, truth) -> truth.history.has("did corrupt " + it.node() + ".*"));
        claims.add(
                "inspector OfNode",
                "Why: .*",
                (it, truth) -> truth.is(it.node(), NodeStatus.State.DOWN));
        claims.add(
                "tooltip BROKER",
                "Broker #, ([a-z ]+) for .*?(?:epoch #.*)?:#",
                (it, truth) ->
                        truth.hasAge(it.number(1), it.word(0))
                                && (it.word(3) == null
                                        || truth.node(
                                                it.number(1), node -> node.epoch() == it.number(3)))
                                && truth.is(it.number(1), state(it.word(2)))
                                && truth.status(it.number(1)).brokerPort() == it.number(4));
        claims.add(
                "tooltip BROKER",
                "(@ ×.*?)(?: · leads #)?",
                ClusterDetailClaims::hasInternalReplicas);
        claims.add(
                "tooltip BROKER",
                "the active controller lacks committed metadata .*",
                (it, truth) ->
                        truth.is(it.node(), NodeStatus.State.DOWN)
                                && truth.history.has("did wipe .*"));
        claims.add(
                "tooltip BROKER",
                "cannot .*",
                (it, truth) -> truth.is(it.node(), NodeStatus.State.DOWN));
    }

    private static void ofPartitions(Claims claims) {
        claims.add(
                "inspector OfPartition",
                "Leader: @; (?:was @, )?epoch (?:\\d+ → )?#",
                (it, truth) ->
                        truth.partition(it.partition()).leader() == it.numberOrNone(1)
                                && truth.partition(it.partition()).leaderEpoch() == it.number(3)
                                && (it.word(2) == null
                                        || truth.history.has(
                                                it.numberOrNone(2)
                                                        + " gave up "
                                                        + it.partition())));
        claims.add(
                "inspector OfPartition",
                "In-sync: ([^;]*)(.*)",
                (it, truth) ->
                        truth.partition(it.partition()).isr().equals(it.numbers(1))
                                && it.word(2).contains("out of date")
                                        == (truth.votersThatWork() < 2));
        claims.add(
                "inspector OfPartition",
                "Eligible: (.*);.*",
                (it, truth) -> truth.partition(it.partition()).elr().equals(it.numbers(1)));
        claims.add(
                "inspector OfPartition",
                "Preferred: #",
                (it, truth) ->
                        truth.partition(it.partition()).replicas().getFirst() == it.number(1));
        claims.add(
                "inspector OfPartition",
                "High watermark: #.*",
                (it, truth) ->
                        truth.log(it.partition(), log -> log.highWatermark() == it.number(1)));
        claims.add(
                "inspector OfPartition",
                "Log end: #",
                (it, truth) ->
                        truth.log(it.partition(), log -> log.logEndOffset() == it.number(1)));
        claims.add(
                "inspector OfPartition",
                "Batches: #.*",
                (it, truth) ->
                        truth.records(it.partition(), 0).stream()
                                        .map(LoggedRecord::batch)
                                        .distinct()
                                        .count()
                                <= it.number(1));
        claims.add(
                "inspector OfPartition",
                "Min in-sync: # of #(; acks=all is rejected)?",
                (it, truth) ->
                        truth.partition(it.partition()).replicas().size() == it.number(2)
                                && (it.word(3) != null)
                                        == (truth.partition(it.partition()).isr().size()
                                                < it.number(1))
                                // Kafka never asks for more replicas than there are.
                                && it.number(1)
                                        == Math.min(
                                                it.number(2),
                                                Long.parseLong(
                                                        Objects.toString(
                                                                truth.history.setting(
                                                                        truth.partition(
                                                                                        it
                                                                                                .partition())
                                                                                .topic(),
                                                                        "min.insync.replicas"),
                                                                it.word(1)))));
        claims.add(
                "inspector OfPartition",
                "Lost: #;.*",
                (it, truth) -> truth.hasLost(it.partition()::equals, it.number(1)));
        claims.add(
                "inspector OfTopic",
                "Partitions: #",
                (it, truth) -> truth.partitionsOf(it.statement().topic()).count() == it.number(1));
        claims.add(
                "inspector OfTopic",
                "partitions: @; @; (.*); #",
                (it, truth) ->
                        truth.partition(it.word(1)).leader() == it.numberOrNone(2)
                                && truth.partition(it.word(1)).isr().equals(it.numbers(3))
                                && truth.log(
                                        it.word(1), log -> log.highWatermark() == it.number(4)));
        claims.add(
                "inspector OfTopic",
                "([a-z.]+): (.*)",
                (it, truth) ->
                        it.word(2)
                                .equals(truth.history.setting(it.statement().topic(), it.word(1))));
    }

    private static void ofReplicas(Claims claims) {
        claims.add(
                "tooltip REPLICA",
                ".* #: leader(?:, preferred leader)?",
                (it, truth) ->
                        it.number(1) == it.node()
                                && truth.partition(it.partition()).leader() == it.node());
        claims.add(
                "tooltip REPLICA",
                ".* #: follower, (in|out of) sync.*",
                (it, truth) ->
                        it.number(1) == it.node()
                                && truth.partition(it.partition()).leader() != it.node()
                                && truth.partition(it.partition()).isr().contains(it.node())
                                        == it.word(2).equals("in"));
        claims.add(
                "tooltip REPLICA",
                ".* on broker #: offline, (leader)?.*",
                (it, truth) ->
                        truth.is(it.number(1), NodeStatus.State.DOWN)
                                && (truth.partition(it.partition()).leader() == it.node())
                                        == (it.word(2) != null));
        claims.add(
                "tooltip REPLICA",
                "log start #, high watermark #, log end #",
                (it, truth) ->
                        truth.replica(it.partition(), it.node()).stream()
                                .allMatch(log ->
                                        log.logStartOffset() == it.number(1)
                                                && log.highWatermark() == it.number(2)
                                                && log.logEndOffset() == it.number(3)));
        claims.add(
                "tooltip REPLICA",
                "leader epoch #, in sync (.*) of (.*?\\])(?:, eligible leader replicas"
                        + " (.*?\\]))?.*",
                (it, truth) ->
                        (it.word(4) == null
                                        || truth.partition(it.partition())
                                                .elr()
                                                .equals(it.numbers(4)))
                                && truth.partition(it.partition()).leaderEpoch() == it.number(1)
                                && truth.partition(it.partition()).isr().equals(it.numbers(2))
                                && truth.partition(it.partition())
                                        .replicas()
                                        .equals(it.numbers(3)));
        claims.add(
                "tooltip REPLICA",
                "no log.*",
                (it, truth) -> truth.replica(it.partition(), it.node()).isEmpty());
        claims.skip(
                "tooltip REPLICA", "shown as: .*", "it describes the drawing, and not the cluster");
        claims.skip("words", "–", "It stands where there is no value.");
        claims.add(
                "tooltip PARTITION",
                "(?:Partition )?@",
                (it, truth) -> truth.history.partitions.containsKey(it.word(1)));
        claims.add(
                "tooltip PARTITION",
                "@: (?:committed #|no offset committed yet), high watermark #(?:, lag #)?.*",
                (it, truth) ->
                        (it.word(2) == null
                                        || (truth.history.groups.keySet().stream()
                                                        .anyMatch(truth::isShared)
                                                && it.number(2) <= truth.highestEnd(it.word(1)))
                                        || truth.history.commits.keySet().stream()
                                                .anyMatch(group ->
                                                        truth.committed(group, it.word(1))
                                                                == it.number(2)))
                                && (it.word(4) == null
                                        || it.number(4)
                                                <= Math.max(
                                                        0,
                                                        it.number(3)
                                                                - (it.word(2) == null
                                                                        ? 0
                                                                        : it.number(2))))
                                && truth.log(
                                        it.word(1), log -> log.highWatermark() == it.number(3)));
    }

    static NodeStatus.State state(String word) {
        return Stream.of(NodeStatus.State.values())
                .filter(each -> each.name().equalsIgnoreCase(word))
                .findFirst()
                .orElse(NodeStatus.State.DOWN);
    }

    /// The second part has the count. Without a majority nobody keeps the ISR up to date.
    private static boolean countsOutOfSync(Claims.Said it, long count, Witness truth) {
        return it.word(2)
                .startsWith(
                        truth.votersThatWork() < 2
                                ? "ISR out of date"
                                : count == 0 ? "all in sync" : count + " ");
    }

    private static boolean hasInternalReplicas(Claims.Said it, Witness truth) {
        var own =
                truth.history.partitions.values().stream()
                        .filter(each ->
                                each.topic().startsWith("__")
                                        && each.replicas().contains(it.node()))
                        .toList();
        return Stream.of(it.word(1).split(", "))
                        .map(each -> each.split(" ×"))
                        .allMatch(said ->
                                own.stream().filter(each -> each.topic().equals(said[0])).count()
                                        == Long.parseLong(said[1]))
                && (it.word(3) == null
                        || own.stream().filter(each -> each.leader() == it.node()).count()
                                == it.number(3));
    }
}
