package dev.vitrine.model.truth;

import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.engine.event.DeliveryState;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// When each line of *Why?* is true.
final class CauseClaims {
    private CauseClaims() {}

    static void addTo(Claims claims) {
        ofStates(claims);
        ofThings(claims);
        ofNodes(claims);
        ofPartitions(claims);
        ofGroups(claims);
    }

    /// What a thing is and does.
    private static void ofThings(Claims claims) {
        claims.add(
                "cause",
                "Brokers that run: # of #",
                (it, truth) ->
                        it.number(2) == truth.nodes().size()
                                && it.number(1)
                                        == truth.nodes().stream().filter(truth::works).count());
        claims.add(
                "cause",
                "Node # is (paused|down)",
                (it, truth) ->
                        truth.is(
                                it.number(1),
                                it.word(2).equals("down")
                                        ? NodeStatus.State.DOWN
                                        : NodeStatus.State.PAUSED));
        claims.add(
                "cause",
                "Broker # has # replicas? of your topics, and leads #",
                (it, truth) ->
                        truth.works(it.number(1))
                                && it.number(2)
                                        == truth.partitions()
                                                .filter(each ->
                                                        each.replicas().contains(it.number(1)))
                                                .count()
                                && it.number(3)
                                        == truth.partitions()
                                                .filter(each -> each.leader() == it.number(1))
                                                .count());
        claims.add(
                "cause",
                "The topic @ has # partitions?, and .* offsets? ([\\d, and]+)(?: and # more)?",
                (it, truth) ->
                        it.number(2) == truth.partitionsOf(it.word(1)).count()
                                && (it.word(4) == null
                                        || it.number(4) == it.number(2) - it.numbers(3).size())
                                && IntStream.range(0, it.numbers(3).size())
                                        .allMatch(i ->
                                                it.numbers(3).get(i)
                                                                <= truth.highestEnd(
                                                                        it.word(1) + "-" + i)
                                                        && truth.log(
                                                                it.word(1) + "-" + i,
                                                                log ->
                                                                        Math.abs(
                                                                                        log
                                                                                                        .logEndOffset()
                                                                                                - it.numbers(
                                                                                                                3)
                                                                                                        .get(
                                                                                                                i))
                                                                                <= 1)));
        claims.add(
                "cause",
                "Producers of @: (.*). Its readers: .*",
                (it, truth) ->
                        Stream.of(it.word(2).split(", | and "))
                                .allMatch(name ->
                                        name.equals("none")
                                                || name.endsWith(" more")
                                                || truth.history.has(
                                                        "did startProducer name "
                                                                + name
                                                                + " topic "
                                                                + it.word(1)
                                                                + "( .*)?")));
        claims.add(
                "cause",
                "The group @ has no members",
                (it, truth) -> truth.members(it.word(1)).isEmpty());
        claims.add(
                "cause",
                "The group @ has the members? (.*)",
                (it, truth) ->
                        Stream.of(it.word(2).split(", | and "))
                                .allMatch(name ->
                                        name.endsWith(" more")
                                                || truth.members(it.word(1)).stream()
                                                        .anyMatch(each ->
                                                                each.clientId().equals(name))));
        claims.add(
                "cause",
                "The group @ has not committed the last # .*",
                (it, truth) -> truth.hasLag(it.word(1), it.number(2)));
        claims.add(
                "cause",
                "@ is new, and has no reader yet",
                (it, truth) ->
                        truth.history.groups.values().stream()
                                .anyMatch(group ->
                                        !group.members().isEmpty()
                                                && group.members().stream()
                                                        .noneMatch(each ->
                                                                RawHistory.ids(each.assignment())
                                                                        .contains(it.word(1)))));
        claims.add("cause", "@ gets no (?:producer id|metadata)", (_, truth) -> truth.hadTrouble());
    }

    private static void ofStates(Claims claims) {
        claims.skip(
                "cause",
                "(?:group )?@ waits|Records of @ have to wait",
                "it is only the heading of the causes below it");
        claims.add(
                "cause",
                "@ (?:waits:|has) # records? (?:not acknowledged|on the way)",
                (it, truth) -> Math.abs(truth.produced(it.word(1)).pending() - it.number(2)) <= 1);
        claims.add(
                "cause",
                "@ has written # records?",
                (it, truth) -> SignClaims.hasWritten(it.word(1), it.number(2), truth));
        claims.add(
                "cause",
                "@ has processed # records?",
                (it, truth) -> Math.abs(truth.consumed(it.word(1)).records() - it.number(2)) <= 2);
        claims.add(
                "cause",
                "@ has fetched # records?",
                (it, truth) -> SignClaims.hasFetched(it.word(1), it.number(2), truth));
        claims.add(
                "cause",
                "The group @ has a lag of #",
                (it, truth) -> truth.hasLag(it.word(1), it.number(2)));
        claims.add(
                "cause",
                "The group @ has no commit for (.*)\\. In its other partitions, the lag is #",
                (it, truth) ->
                        Stream.of(it.word(2).split("[, ]+"))
                                        .filter(truth.history.partitions::containsKey)
                                        .allMatch(id -> truth.committed(it.word(1), id) < 0)
                                && truth.hasLag(it.word(1), it.number(3)));
        claims.add(
                "cause",
                "The group @ has no committed offset",
                (it, truth) -> truth.history.commits.getOrDefault(it.word(1), Map.of()).isEmpty());
        claims.add(
                "cause",
                "@ can store records: .*",
                (it, truth) ->
                        truth.partitionsOf(it.word(1))
                                .allMatch(each -> truth.works(truth.partition(each).leader())));
        claims.add(
                "cause",
                "# records? waits? in the producer .*",
                (it, truth) ->
                        truth.produced(it.client()).pending() >= Math.max(1, it.number(1) - 1));
    }

    private static void ofNodes(Claims claims) {
        claims.add(
                "cause",
                "node # is (?:paused|not running)",
                (it, truth) -> !truth.works(it.number(1)));
        claims.add(
                "cause",
                "a majority of the controllers is missing: # of 3 works?, and 2 are needed",
                (it, truth) -> truth.votersThatWork() == it.number(1) && it.number(1) < 2);
        claims.add(
                "cause",
                "no controller (?:can|reaches) .*|the controllers have not elected .*",
                (_, truth) ->
                        !truth.links().equals(Links.CLEAR)
                                || truth.votersThatWork() < 2
                                || truth.nodes().stream().noneMatch(truth::leadsQuorum));
        claims.add(
                "cause",
                "(?:.*: )?@ gets no answer from (?:its coordinator, )?broker #",
                (it, truth) -> truth.blocksClient(it.word(1), it.number(2)));
        claims.add(
                "cause",
                ".*: @ still takes broker # for the leader",
                (it, truth) ->
                        truth.partition(it.partition()).leader() != it.number(2)
                                && truth.history.has(it.number(2) + " gave up " + it.partition()));
        claims.add(
                "cause",
                "broker # answers @'s @: @ .*",
                (it, truth) -> truth.history.has(it.word(2) + " got " + it.word(4)));
        claims.add(
                "cause",
                "Kafka needs the internal topic @ .*",
                (it, truth) -> !truth.history.has(it.word(1) + " created"));
    }

    private static void ofPartitions(Claims claims) {
        claims.add(
                "cause",
                ".*: there is no leader|the other replicas may lack records, .*|the unclean"
                        + " election waits .*",
                (it, truth) -> truth.partition(it.partition()).leader() < 0);
        claims.add(
                "cause",
                ".*: the leader, broker #, is .*",
                (it, truth) ->
                        truth.partition(it.partition()).leader() == it.number(1)
                                && !truth.works(it.number(1)));
        claims.add(
                "cause",
                "the controller has not chosen another leader yet",
                (it, truth) -> !truth.works(truth.partition(it.partition()).leader()));
        claims.add(
                "cause",
                ".*too few replicas are in sync, # of the # needed",
                (it, truth) ->
                        truth.partition(it.partition()).isr().size() == it.number(1)
                                && it.number(1) < it.number(2)
                                && truth.needs(it.partition(), it.number(2)));
        claims.add(
                "cause",
                ".*broker # is in the ISR, but does not copy",
                (it, truth) ->
                        truth.partition(it.partition()).isr().contains(it.number(1))
                                && !copies(it.number(1), it.partition(), truth));
        claims.add(
                "cause",
                "it leaves the ISR only after a timeout",
                (it, truth) -> cannotStore(it.partition(), truth));
        claims.add(
                "cause",
                "broker # is not back in the ISR yet",
                (it, truth) ->
                        partitionsMeant(it.statement(), truth)
                                .anyMatch(each ->
                                        each.replicas().contains(it.number(1))
                                                && !each.isr().contains(it.number(1))));
        claims.add(
                "cause",
                ".*: the newest records are above the high watermark",
                (it, truth) ->
                        truth.log(it.partition(), log -> log.highWatermark() < log.logEndOffset()));
        claims.add(
                "cause",
                ".*: consumers with read_committed stop at offset #",
                (it, truth) ->
                        truth.log(it.partition(), log -> log.lastStableOffset() == it.number(1))
                                && namesReadCommittedReader(it, truth));
        claims.add(
                "cause",
                "the transaction of @ is still open",
                (it, truth) ->
                        truth.history.transactions.get(it.word(1)) == TransactionState.ONGOING);
        claims.add(
                "cause",
                "a transaction is still open|the transaction of @ has no marker here yet",
                (it, truth) ->
                        truth.log(
                                it.partition(),
                                log -> log.lastStableOffset() < log.highWatermark()));
        claims.add(
                "cause",
                ".*: there is nothing new to read",
                (it, truth) ->
                        it.statement().about().stream()
                                .allMatch(each ->
                                        !(each instanceof Subject.OfGroup)
                                                || truth.committed(it.group(), it.partition()) < 0
                                                || truth.log(
                                                        it.partition(),
                                                        log ->
                                                                truth
                                                                        .records(
                                                                                it.partition(),
                                                                                truth.committed(
                                                                                        it.group(),
                                                                                        it
                                                                                                .partition()))
                                                                        .stream()
                                                                        .allMatch(next ->
                                                                                next.control()
                                                                                        || next
                                                                                                        .offset()
                                                                                                >= log
                                                                                                        .highWatermark()))));
        claims.add(
                "cause",
                "the coordinator of @ cannot store its transactions|.*: the share coordinator"
                        + " cannot .*",
                (_, truth) ->
                        !truth.history.has("__transaction_state created")
                                || truth.history.partitions.keySet().stream()
                                        .anyMatch(each ->
                                                each.startsWith("__") && cannotStore(each, truth)));
    }

    /// The partition at which a cause stands. A harm to a group names none, and gets the causes of
    /// another trouble.
    private static Stream<Event.PartitionChanged> partitionsMeant(Statement cause, Witness truth) {
        return cause.about().stream()
                        .anyMatch(each ->
                                each instanceof Subject.OfPartition
                                        || each instanceof Subject.OfReplica)
                ? Stream.of(truth.partition(cause.partition()))
                : truth.partitions();
    }

    private static void ofGroups(Claims claims) {
        claims.add(
                "cause",
                "the coordinator of group @ cannot .*",
                (it, truth) -> cannotStore(truth.history.offsetsOf(it.word(1)), truth));
        claims.add(
                "cause", "it has no members", (it, truth) -> truth.members(it.group()).isEmpty());
        claims.add(
                "cause",
                "@ is not a member of group @ now",
                (it, truth) ->
                        truth.members(it.word(2)).stream()
                                .noneMatch(each ->
                                        each.clientId().equals(it.word(1))
                                                && !truth.history.orphans.contains(
                                                        each.memberId())));
        claims.add(
                "cause",
                "(?:share )?group @ has (?:no partition for|not assigned a partition to) @.*",
                (it, truth) -> FindingClaims.owns(it.word(2), it.word(1), 0, truth));
        claims.add(
                "cause",
                "group @ is in a rebalance|the rebalance waits for .*",
                (it, truth) -> truth.isRebalancing(it.group()));
        claims.add(
                "cause",
                "@ is gone, but still has its partitions",
                (it, truth) -> truth.hasOrphan(it.word(1)));
        claims.add("cause", "@ is paused", (it, truth) -> truth.isPaused(it.word(1)));
        claims.add(
                "cause",
                "@ holds offset #, in delivery #",
                (it, truth) ->
                        Optional.ofNullable(
                                        truth.history.shares.get(
                                                truth.plan(it.word(1)).group()
                                                        + " "
                                                        + it.partition()
                                                        + " "
                                                        + it.number(2)))
                                .filter(each ->
                                        each.state() == DeliveryState.ACQUIRED
                                                && each.deliveryCount() == it.number(3))
                                .isPresent());
        claims.add(
                "cause",
                ".*: locked records go to no other member .*",
                (_, truth) -> truth.history.groups.keySet().stream().anyMatch(truth::isShared));
    }

    static boolean copies(int follower, String id, Witness truth) {
        int leader = truth.partition(id).leader();
        return truth.works(follower)
                && !truth.isCut(LinkEnd.of(follower), leader)
                && !truth.links().isHeld(1, LinkEnd.of(follower), LinkEnd.of(leader), false, false)
                && !truth.links()
                        .holds()
                        .contains(new Fault.Hold(Route.ofFollowerFetches(follower, leader, id)));
    }

    /// Whether a write with acks=all may have to wait.
    static boolean cannotStore(String id, Witness truth) {
        Event.PartitionChanged partition = truth.history.partitions.get(id);
        return partition == null
                || !truth.works(partition.leader())
                || partition.isr().size() < 2
                || partition.isr().stream().anyMatch(each -> !copies(each, id, truth));
    }

    /// Whether the client that a statement is about has `read_committed`. Of several clients, it
    /// must be one that reads the partition. True for a statement without a client.
    private static boolean namesReadCommittedReader(Claims.Said it, Witness truth) {
        List<String> clients = it.statement().clients();
        return clients.isEmpty()
                || clients.stream()
                        .filter(each ->
                                clients.size() == 1
                                        || truth.history
                                                .believed
                                                .getOrDefault(each, Set.of())
                                                .contains(it.partition()))
                        .anyMatch(each ->
                                truth.hasSetting(each, "isolation.level", "read_committed"));
    }
}
