package dev.vitrine.model.truth;

import static dev.vitrine.cluster.live.NodeStatus.State.DOWN;

import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.projection.snapshot.NumberedName;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// When each sign of free play, and each problem in the top bar, is true.
final class SignClaims {
    private SignClaims() {}

    static void addTo(Claims claims) {
        ofBar(claims);
        ofReplicas(claims);
        ofLogs(claims);
        ofStates(claims);
        ofClients(claims);
        exempt(claims);
    }

    private static void ofBar(Claims claims) {
        claims.add(
                "bar",
                "no (?:controller|new leaders)",
                (_, truth) ->
                        truth.votersThatWork() < 2
                                || !truth.faults.isEmpty()
                                || truth.nodes().stream().noneMatch(truth::leadsQuorum));
        claims.add(
                "bar",
                "# of # brokers down",
                (it, truth) ->
                        truth.nodes().stream().filter(each -> truth.is(each, DOWN)).count()
                                        == it.number(1)
                                && truth.nodes().size() == it.number(2));
        claims.add(
                "bar",
                "# partitions? not in sync",
                (it, truth) ->
                        truth.partitions()
                                        .filter(each ->
                                                each.isr().size()
                                                        < each.replicas().size()
                                                                - each.addingReplicas().size())
                                        .count()
                                == it.number(1));
        claims.add(
                "bar",
                "(?:.*, )?# without a leader",
                (it, truth) ->
                        truth.partitions().filter(each -> each.leader() < 0).count()
                                == it.number(1));
        claims.add(
                "bar",
                ".*leaderless",
                (_, truth) ->
                        truth.history.partitions.values().stream()
                                .anyMatch(each -> each.leader() < 0));
        claims.add(
                "bar",
                "# topics? missing",
                (_, truth) ->
                        truth.history.count("__.* created", 0) < 3
                                || !truth.history.has("__share_group_state created")
                                || !truth.history.has("__transaction_state created"));
        claims.add(
                "bar",
                "@ falls behind: # .*",
                (it, truth) ->
                        IntStream.rangeClosed(-4, 4)
                                .anyMatch(each ->
                                        truth.hasLag(it.word(1), (long) it.number(2) + each)));
    }

    private static void ofReplicas(Claims claims) {
        claims.add(
                "sign ISR",
                "(?:also )?in sync",
                (it, truth) -> truth.partition(it.partition()).isr().contains(it.node()));
        claims.add(
                "sign ISR",
                "in sync: ([^(]*).*",
                (it, truth) ->
                        Set.copyOf(truth.partition(it.partition()).isr())
                                .equals(Set.copyOf(it.numbers(1))));
        claims.add(
                "sign NO_REPLICA",
                "has no replica|empty|no partitions",
                (it, truth) ->
                        truth.partitions().noneMatch(each -> each.replicas().contains(it.node())));
        claims.add(
                "sign NO_REPLICA",
                "(?:has )?no replica of @",
                (it, truth) -> !truth.partition(it.word(1)).replicas().contains(it.node()));
        claims.add(
                "sign ACTIVE_CONTROLLER",
                "CONTROLLER.*|controller|CTRL|C",
                (it, truth) -> truth.node(it.node(), _ -> truth.leadsQuorum(it.node())));

        claims.add(
                "sign PROTOCOL",
                "(classic|consumer)(?: protocol|(, cooperative))",
                (it, truth) ->
                        truth.group(it.group()).protocolType().equals(it.word(1))
                                && truth.group(it.group()).assignor().equals("cooperative-sticky")
                                        == (it.word(2) != null));

        claims.add(
                "sign ISR",
                "no leader.*",
                (it, truth) -> truth.partition(it.partition()).leader() < 0);
        claims.add(
                "sign NO_LEADER",
                "no leader: (.*)",
                (it, truth) ->
                        truth.partition(it.partition()).leader() < 0
                                && it.numbers(1).stream()
                                        .allMatch(each ->
                                                truth.partition(it.partition()).elr().contains(each)
                                                        || truth.partition(it.partition())
                                                                .isr()
                                                                .contains(each)
                                                        || truth.partition(it.partition())
                                                                .elr()
                                                                .isEmpty()));

        claims.add(
                "sign LEADER",
                "leader",
                (it, truth) -> truth.partition(it.partition()).leader() == it.node());
        claims.add(
                "sign NO_LEADER",
                "no leader",
                (it, truth) -> truth.partition(it.partition()).leader() < 0);
        claims.add(
                "sign TOOK_OVER",
                "(?:just )?took over|new",
                (it, truth) ->
                        truth.partition(it.partition()).leader() == it.node()
                                && truth.history.has(it.node() + " took " + it.partition() + ".*"));
        claims.add(
                "sign TOOK_OVER",
                "was the leader",
                (it, truth) ->
                        truth.partition(it.partition()).leader() != it.node()
                                && truth.history.has(it.node() + " gave up " + it.partition()));
        claims.add(
                "sign ISR",
                "# of #(?: in sync)?",
                (it, truth) ->
                        truth.partition(it.partition()).isr().size() == it.number(1)
                                && truth.partition(it.partition()).replicas().size() == it.number(2)
                                && truth.votersThatWork() >= 2);
        claims.add(
                "sign ISR",
                "# in sync(?:, needs #)?",
                (it, truth) ->
                        truth.partition(it.partition()).isr().size() == it.number(1)
                                && (it.word(2) == null
                                        || truth.needs(it.partition(), it.number(2))));
        claims.add(
                "sign FOLLOWER",
                "follower",
                (it, truth) -> truth.partition(it.partition()).leader() != it.node());
        claims.add(
                "sign FOLLOWER",
                "out of sync",
                (it, truth) -> !truth.partition(it.partition()).isr().contains(it.node()));
    }

    private static void ofLogs(Claims claims) {
        // A follower has only a part of the lost records, and so has each of several former
        // leaders.
        claims.add(
                "sign LOST",
                "# lost.*",
                (it, truth) ->
                        it.statement().about().getFirst() instanceof Subject.OfClient
                                ? truth.hasLost(it.client(), it.number(1))
                                : truth.hasLost(it.partition()::equals, it.number(1))
                                        || (it.number(1) <= it.statement().offsets().size()
                                                && truth.sent.everMissing(each ->
                                                        each.partition().equals(it.partition()))
                                                        > it.number(1)
                                                && (truth.history.count(
                                                                        "\\d+ gave up "
                                                                                + it.partition(),
                                                                        0)
                                                                > 1
                                                        || !truth.history.has(
                                                                it.node()
                                                                        + " gave up "
                                                                        + it.partition()))));

        claims.add(
                "sign COUNTDOWN",
                "no heartbeat.*thrown out.*",
                (it, truth) ->
                        truth.hasOrphan(it.client()) || truth.lately(it.client() + " left.*"));

        claims.add(
                "sign DELETED",
                "deleted",
                (it, truth) ->
                        it.atEach(offset ->
                                truth.partition(it.partition()).leader() != it.node()
                                        || truth.record(it.partition(), offset, _ -> false)));
        claims.add(
                "words",
                "no partitions",
                (it, truth) ->
                        truth.history.partitions.values().stream()
                                .noneMatch(each ->
                                        !each.topic().startsWith("__")
                                                && each.replicas().contains(it.node())));
        claims.add(
                "words",
                "no replica of @",
                (it, truth) -> !truth.partition(it.word(1)).replicas().contains(it.node()));
        claims.add(
                "sign COMMITTED",
                "done up to #",
                (it, truth) ->
                        truth.isShared(it.group())
                                && Stream.ofNullable(
                                                truth.history.shares.get(
                                                        it.group()
                                                                + " "
                                                                + it.partition()
                                                                + " "
                                                                + (it.number(1) - 1)))
                                        .allMatch(each -> each.state().isDone()));

        claims.add(
                "sign BARRIER",
                "copying stopped",
                (it, truth) -> !CauseClaims.copies(it.node(), it.partition(), truth));
        claims.add(
                "sign COUNTDOWN",
                "no copying: .*",
                (it, truth) ->
                        !CauseClaims.copies(it.node(), it.partition(), truth)
                                || truth.lately(it.node() + " left the ISR"));
        claims.add(
                "sign COUNTDOWN",
                "no heartbeat.*",
                (it, truth) ->
                        !truth.works(it.node())
                                || !truth.links().equals(Links.CLEAR)
                                || truth.lately(it.node() + " fenced"));
        claims.add(
                "sign INJECTED",
                "(?s)got an injected error.*",
                (it, truth) ->
                        truth.history.has("fault .*injected.*")
                                && truth.lately(it.client() + " got .*"));
        claims.add(
                "sign REPLICA_LIST",
                "arriving",
                (it, truth) ->
                        truth.partition(it.partition()).addingReplicas().contains(it.node()));
        claims.add(
                "sign REPLICA_LIST",
                "leaving",
                (it, truth) ->
                        truth.partition(it.partition()).removingReplicas().contains(it.node()));
        claims.add("sign ANSWER", "stored", (it, truth) -> !truth.sent.of(it.client()).isEmpty());
        claims.add(
                "sign BEHIND",
                "# behind",
                (it, truth) ->
                        truth.replica(it.partition(), it.node())
                                .map(own ->
                                        truth.log(
                                                it.partition(),
                                                log ->
                                                        log.logEndOffset() - own.logEndOffset()
                                                                == it.number(1)))
                                .orElse(true));
        claims.add(
                "words",
                "has #, lacks #",
                (it, truth) ->
                        truth.log(
                                it.partition(),
                                log -> log.logEndOffset() >= (long) it.number(1) + it.number(2)));
        claims.add("words", "not copied", (it, truth) -> !truth.works(it.node()));
        claims.add(
                "sign ISR",
                "#/#, needs #",
                (it, truth) ->
                        truth.partition(it.partition()).isr().size() == it.number(1)
                                && it.number(1) <= it.number(3)
                                && truth.partition(it.partition()).replicas().size() == it.number(2)
                                && truth.needs(it.partition(), it.number(3)));
        claims.add(
                "words",
                "end #",
                (it, truth) ->
                        truth.replica(it.partition(), it.node()).stream()
                                .allMatch(log -> log.logEndOffset() == it.number(1)));
        claims.add(
                "words",
                "empty",
                (it, truth) ->
                        truth.replica(it.partition(), it.node()).stream()
                                .allMatch(log -> log.logEndOffset() == 0));
        claims.add(
                "sign DELETED",
                "deleted.*|# deleted|old copies.*",
                (it, truth) ->
                        truth.history.has(it.node() + " truncated " + it.partition())
                                || truth.history.has(it.partition() + " begins at [1-9].*"));
        claims.add(
                "sign ISR", "ISR out of date|outdated", (_, truth) -> truth.votersThatWork() < 2);
        claims.add(
                "sign MAY_NOT_LEAD",
                ".*cannot lead",
                (it, truth) ->
                        !truth.partition(it.partition()).isr().contains(it.node())
                                && !truth.partition(it.partition()).elr().contains(it.node()));
        claims.add(
                "sign WAITING_CHANGE",
                ".*no new leader|.*waits for broker #.*",
                (it, truth) ->
                        (it.word(1) == null || truth.nodes().contains(it.number(1)))
                                && truth.votersThatWork() < 2);
    }

    private static void ofStates(Claims claims) {
        claims.add(
                "sign STATE",
                "gone",
                (it, truth) ->
                        !truth.running().contains(it.client())
                                || truth.history.count(it.client() + " started", 0) > 1);
        claims.add(
                "sign STATE",
                "not connected",
                (it, truth) ->
                        !truth.running().contains(it.client())
                                || truth.hadTrouble()
                                || truth.lately(it.client() + " (killed|stopped|started)"));

        claims.add(
                "sign STATE",
                "(?:KILLED|FAILED|POWER LOST|STOPPED|DISK FAILED).*",
                (it, truth) -> truth.is(it.node(), DOWN) && truth.hasAge(it.node(), it.word(0)));
        claims.add(
                "sign STATE",
                "(PAUSED|STOPPING).*",
                (it, truth) ->
                        truth.is(it.node(), NodeStatus.State.valueOf(it.word(1)))
                                && truth.hasAge(it.node(), it.word(0)));
        claims.add(
                "sign STATE",
                "closed|left",
                (it, truth) -> truth.history.has(it.client() + " (stopped|asked to stop)"));
        claims.add(
                "sign STATE",
                "crashed",
                (it, truth) ->
                        !truth.running().contains(it.client())
                                && truth.history.has(it.client() + " killed"));
        claims.add(
                "sign STATE",
                "failed|fenced",
                (it, truth) -> truth.history.has(it.client() + " failed"));
        claims.add("sign STATE", "paused", (it, truth) -> truth.isPaused(it.client()));
        claims.add(
                "sign STATE",
                "idle",
                (it, truth) ->
                        FindingClaims.owns(it.client(), truth.plan(it.client()).group(), 0, truth));
        claims.add(
                "sign STATE",
                "thrown out",
                (it, truth) ->
                        truth.members(truth.plan(it.client()).group()).stream()
                                .noneMatch(each -> each.clientId().equals(it.client())));
        claims.add("sign STATE", "(?i)rebalancing", (it, truth) -> truth.isRebalancing(it.group()));
        claims.add(
                "words",
                "rebalanced|took over|taken from @",
                (it, truth) ->
                        truth.history.count(
                                        it.group() + " (Stable|Reconciling|Empty)",
                                        truth.nowMs - 10_000)
                                > 0);
        claims.add(
                "sign COUNTDOWN",
                "thrown out .*",
                (it, truth) ->
                        truth.lately(it.client() + " killed")
                                || truth.hasOrphan(it.client())
                                || truth.lately(it.client() + " left .*"));
        claims.add(
                "sign METADATA",
                "not told yet|outdated",
                (it, truth) -> truth.history.has(".* gave up .*|" + it.client() + " joined .*"));
    }

    private static void ofClients(Claims claims) {
        claims.add(
                "sign COMMITTED",
                "(?:\\w+: )?fetches at #, no commit",
                (it, truth) ->
                        truth.committed(it.group(), it.partition()) < 0
                                && truth.history.fetchesAt(
                                        _ -> true, it.partition(), it.number(1)));

        claims.add(
                "sign ANSWER",
                "no answer.*|answer (?:held|lost)",
                (it, truth) ->
                        truth.produced(it.client()).pending() + truth.produced(it.client()).failed()
                                > 0);
        claims.add(
                "sign ANSWER",
                "had it already|2nd try: stored",
                (it, truth) ->
                        truth.produced(it.client()).acknowledged() > 0
                                && (truth.hadTrouble() || truth.lately(".* got .*")));
        claims.add("sign ANSWER", "refused.*|not the leader.*", ShapeClaims::isRefused);
        claims.add("sign ANSWER", "not confirmed.*", ShapeClaims::isUnconfirmed);
        claims.add(
                "sign SENT_AGAIN",
                "sent again",
                (_, truth) -> truth.hadTrouble() || truth.lately(".* got .*"));
        claims.add(
                "sign BARRIER",
                "never arrived|no answer.*|answer lost",
                (_, truth) -> truth.hadTrouble());
        claims.add("sign BARRIER", "(?:.* )?held", (_, truth) -> !truth.links().holds().isEmpty());

        claims.add(
                "words",
                "has read #",
                (it, truth) -> Math.abs(truth.consumed(it.client()).records() - it.number(1)) <= 2);
        claims.add(
                "words",
                "has done #",
                (it, truth) ->
                        Math.abs(
                                        truth.consumed(it.client()).records()
                                                - truth.consumed(it.client()).duplicates()
                                                - it.number(1))
                                <= 2);
        claims.add(
                "words",
                "has fetched #",
                (it, truth) -> hasFetched(it.client(), it.number(1), truth));
        claims.add(
                "words",
                "beyond the end",
                (it, truth) ->
                        truth.log(
                                it.partition(),
                                log ->
                                        log.logEndOffset()
                                                < truth.history.loadedStarts.getOrDefault(
                                                        it.group() + " " + it.partition(),
                                                        truth.committed(
                                                                it.group(), it.partition()))));
        claims.add(
                "sign POSITION",
                "fetches at #.*",
                (it, truth) ->
                        truth.committed(it.group(), it.partition()) < 0
                                && truth.history.fetchesAt(
                                        _ -> true, it.partition(), it.number(1)));
        claims.add(
                "sign BARRIER",
                "(?:cannot reach broker|cut from) #",
                (it, truth) -> truth.isCut(LinkEnd.ofClient(it.client()), it.number(1)));
        claims.add(
                "sign COMMITTED",
                "(?:\\w+: )?(?:committed )?#",
                (it, truth) -> truth.committed(it.group(), it.partition()) == it.number(1));
        claims.add(
                "sign COMMITTED",
                ".*(?:nothing committed|no commit)",
                (it, truth) -> truth.committed(it.group(), it.partition()) < 0);
        claims.add(
                "sign LAG",
                "(?:lag )?#[+]?",
                (it, truth) ->
                        it.statement().about().getLast() instanceof Subject.OfReplica
                                ? truth.isShared(it.group())
                                        || truth.log(
                                                it.partition(),
                                                log ->
                                                        Math.max(
                                                                        0,
                                                                        log.highWatermark()
                                                                                - truth.committed(
                                                                                        it.group(),
                                                                                        it
                                                                                                .partition()))
                                                                == it.number(1))
                                : truth.hasLag(it.group(), it.number(1)));
        claims.add(
                "sign NOBODY_READS",
                "nobody(?: reads)?",
                (it, truth) ->
                        truth.members(it.group()).stream()
                                .noneMatch(each ->
                                        RawHistory.ids(each.assignment())
                                                .contains(it.partition())));
        claims.add(
                "sign BARRIER",
                "no connection",
                (it, truth) ->
                        truth.nodes().stream()
                                .allMatch(each ->
                                        !truth.works(each)
                                                || truth.isCut(
                                                        LinkEnd.ofClient(it.client()), each)));
    }

    /// If free play draws one of these after all, that seed fails.
    private static void exempt(Claims claims) {
        exempt(
                claims,
                "it repeats a record, a name, a setting or the teacher's words, and infers nothing",
                """
                RECORDS VALUE PIN OFFSETS TIMES BATCH_SETTINGS COMMIT_RULE ON_FAILURE
                SIZE_LIMIT AGE_LIMIT NAME_TAG PORT RACK TOPIC_NAME AUTO_CREATE TOMBSTONE MARKER
                BOOTSTRAP_SERVER
                """);
        exempt(
                claims,
                "it needs a wrong listener, which the student does not set up",
                "ADVERTISED_ADDRESS");
        exempt(
                claims,
                "the same quantity is checked in the inspector",
                """
                COMMITTED_RECORDS UNCOMMITTED_RECORDS LEADER_EPOCH GENERATION LAG_CHART
                ONLY_REPLICA INTERNAL_TOPIC COORDINATOR MAJORITY STANDBY ADDRESSES NOTE
                """);
        exempt(
                claims,
                "it needs users, quotas, racks, tables, Kafka Streams or bad records, which the"
                        + " student does not set up; the facts of their lessons check it",
                """
                USER REFUSED QUOTA THROTTLED LOAD READS_FROM DATABASE REPARTITION_TOPIC
                STATE_STORE CHANGELOG FAILURE DEAD_LETTER
                """);
        exempt(
                claims,
                "a lesson has to ask for it; the facts of that step and a golden drawing check it",
                """
                HANDOVER ONLY_COPY CAUGHT_UP UNCLEAN_LEADER EPOCH_RECORDS CHANGED_LOG ACKS
                TOLD_OFFSET REQUESTS BATCH LINGERING BATCH_COSTS BATCH_BYTES RESET
                RESET_REFUSED START HOLDS REPEATED UNACKNOWLEDGED OVERTAKEN
                LATEST ORDER REMAINDER NOTHING_MOVED SHARE KEY_ORDER TABLE SEGMENT
                ACTIVE_SEGMENT SAME_PLACE READERS STOPPED GAVE_UP NEW_MEMBER WITHOUT_CONTROLLER
                NEW_TOPIC UNREAD_TOPIC
                """);
    }

    private static void exempt(Claims claims, String reason, String signs) {
        for (String name : signs.strip().split("\\s+")) {
            claims.exempt.put("sign " + name, reason);
        }
    }

    /// A card from outside counts from its program's start. A broker may have acknowledged a record
    /// whose answer got lost.
    static boolean hasWritten(String client, long records, Witness truth) {
        boolean isExact =
                !RandomStudent.isOutside(client)
                        || !truth.history.has("fault .*|.* (killed|stopped|paused|failed)");
        return isExact
                ? Math.abs(truth.produced(client).acknowledged() - records) <= 1
                : records
                        <= 1
                                + Math.max(
                                        truth.history.tallies.stored(
                                                NumberedName.clientIdOf(client)),
                                        truth.history.answered.getOrDefault(client, 0L));
    }

    /// A consumer fetches ahead of its work, and again after a rebalance.
    static boolean hasFetched(String client, long records, Witness truth) {
        return records <= truth.history.answered.getOrDefault(client, 0L)
                && (records + truth.history.unconfirmed(client) + 2
                                >= truth.consumed(client).records()
                        || truth.history.has("fault.*|.* (killed|stopped|paused|failed)"));
    }
}
