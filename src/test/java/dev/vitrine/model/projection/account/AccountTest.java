package dev.vitrine.model.projection.account;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.Sender;
import dev.vitrine.engine.event.OffsetUse;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.EventsByHand;
import dev.vitrine.model.projection.finding.FindingLines;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/// What `why NAME` says about scripted clients. `AccountsTest` has real programs.
final class AccountTest extends EventsByHand {
    private static final String ID = "rdkafka";

    private long connections;

    private final class Connection {
        final long id = ++connections;
        final String client;
        int correlationId;

        Connection(String client) {
            this(client, "");
        }

        Connection(String client, String software) {
            this.client = client;
            emit(new Event.ClientConnected(1, now, id, Event.OUTSIDE, client, software, ""));
        }

        Connection send(String api, String group, Sender sender) {
            boolean hasRecords = api.equals("Fetch") || api.equals("Produce");
            emit(
                    new Event.RequestReceived(
                            1,
                            now,
                            id,
                            Event.OUTSIDE,
                            client,
                            api,
                            3,
                            ++correlationId,
                            10,
                            "",
                            hasRecords ? Map.of("orders", List.of(0)) : Map.of(),
                            group,
                            List.of(),
                            sender));
            return this;
        }

        Connection answer(String api, String error, OffsetUse... uses) {
            int records = uses.length == 0 ? 0 : uses[0].records();
            emit(
                    new Event.ResponseSent(
                            1,
                            now,
                            id,
                            Event.OUTSIDE,
                            client,
                            api,
                            correlationId,
                            10,
                            records,
                            records,
                            error,
                            false,
                            List.of(uses)));
            return this;
        }

        Connection ask(String api, String error) {
            return send(api, "", Sender.member("")).answer(api, error);
        }

        Connection declare(Map<String, String> settings) {
            emit(new Event.ClientDeclared(1, now, id, client, settings, List.of()));
            return this;
        }

        Connection askGroup(String api) {
            return send(api, "billing", Sender.member(client));
        }

        /// It gets orders-0.
        Connection join() {
            askGroup("SyncGroup").declare(Map.of("group.id", "billing"));
            emit(
                    new Event.GroupChanged(
                            1,
                            now,
                            "billing",
                            "classic",
                            "Stable",
                            1,
                            "range",
                            client,
                            List.of(
                                    new Event.GroupMember(
                                            client, client, "", Map.of("orders", List.of(0))))));
            return answer("SyncGroup", "NONE");
        }

        Connection fetch(int from, int to) {
            return send("Fetch", "", Sender.member(""))
                    .answer("Fetch", "NONE", use(OffsetUse.Kind.FETCHED, from, to));
        }

        Connection commit(long offset) {
            askGroup("OffsetCommit");
            emit(new Event.OffsetCommitted(1, now, "billing", "orders", 0, offset, now, false));
            return answer("OffsetCommit", "NONE");
        }

        Connection write(int at) {
            return send("Produce", "", new Sender("", "", Sender.NO_PRODUCER_ID, "all", 0, 1L))
                    .answer("Produce", "NONE", use(OffsetUse.Kind.ACKNOWLEDGED, at, at + 1));
        }

        void close() {
            emit(new Event.ClientDisconnected(1, now, id));
        }
    }

    private static OffsetUse use(OffsetUse.Kind kind, int from, int to) {
        return new OffsetUse(kind, "orders", 0, from, to, to - from);
    }

    private void pass(long ms) {
        now += ms;
        applied(Reason.NONE);
    }

    private void append(int node, long from, long last) {
        emit(new Event.RecordsAppended(node, now, "orders", 0, from, last, 0, 1, 100));
    }

    private String account(String name) {
        return Account.of(projector.snapshot(), name).stream()
                .map(line -> line.whole().toString())
                .collect(Collectors.joining("\n"));
    }

    private String why(String name) {
        Snapshot state = projector.snapshot();
        return String.join(
                "\n",
                FindingLines.why(state, FindingLines.named(state, name), _ -> Optional.empty()));
    }

    @Test
    void clientsWithOneIdHaveAnAccountEach() {
        new Connection(ID).write(0).write(1);
        new Connection(ID)
                .ask("Metadata", "UNKNOWN_TOPIC_OR_PARTITION")
                .join()
                .fetch(0, 2)
                .fetch(2, 2);
        assertThat(account(ID))
                .contains("It wrote 2 records", "It opened 1 connection", "metadata 0 times")
                .doesNotContain("fetched", "billing", "UNKNOWN_TOPIC");
        assertThat(account(ID + " #2"))
                .startsWith("rdkafka #2, with the group billing.")
                .contains("It fetched 2 records", "metadata 1 time", "1 × UNKNOWN_TOPIC")
                .doesNotContain("wrote");
    }

    @Test
    void aConnectionTakesItsCountsToItsTrueClient() {
        Connection first = new Connection(ID);
        Connection second = new Connection(ID).ask("Metadata", "NONE");
        first.write(0);
        second.join();
        assertThat(account(ID)).contains("It opened 1 connection", "metadata 0 times");
        assertThat(account(ID + " #2")).contains("It opened 1 connection", "metadata 1 time");
    }

    @Test
    void equalLinesOfTwoAccountsBothStay() {
        new Connection(ID).write(0);
        new Connection(ID).write(1);
        assertThat(why(ID).lines().filter(line -> line.contains("It wrote 1 record"))).hasSize(2);
    }

    @Test
    void aLaterClientWithTheSameNameHasItsOwnAccount() {
        new Connection(ID).write(0).close();
        pass(60_000);
        assertThat(account(ID)).contains("It wrote 1 record");
        new Connection(ID).join().fetch(0, 1).fetch(1, 1);
        assertThat(account(ID)).contains("It fetched 1 record").doesNotContain("wrote");
    }

    @Test
    void aRequestWithoutAGroupAddsNoGroup() {
        new Connection("till").ask("TxnOffsetCommit", "NONE");
        assertThat(account("till")).startsWith("till.");
    }

    @Test
    void aConsumerThatLeftAtOnceHasItsTimesAndHasTakenNothing() {
        Connection ann = new Connection("ann");
        now += 3_000;
        ann.join().fetch(0, 10).close();
        pass(5_000);
        assertThat(why("ann"))
                .contains(
                        "It connected 8 s ago. It got its first partitions after 3 s.",
                        "Its last connection closed 20 ms after its first fetch.",
                        "had 10 more, and no request shows that it took them",
                        "It fetched 0 records");
    }

    @Test
    void aConsumerThatTookRecordsAndLeftHasNoCommit() {
        Connection ann = new Connection("ann").join().fetch(0, 10).fetch(10, 10);
        pass(4_000);
        ann.close();
        assertThat(why("ann")).contains("has no commit for orders-0").doesNotContain("problem:");
    }

    @Test
    void theHistoryHasEachChangeWithBeforeAndAfter() {
        Connection ann = new Connection("ann").join().fetch(0, 10);
        for (long offset : new long[] {1, 2, 3, 4, 6, 7}) {
            ann.commit(offset);
        }
        ann.fetch(2, 10).commit(3);
        assertThat(account("ann"))
                .containsSubsequence(
                        "Its group gave it orders-0.",
                        "It began to fetch at these offsets: orders-0 at 0.",
                        "It committed orders-0 at 7 (in 6 steps). In its largest step, it committed"
                                + " 6 after 4 in orders-0. A commit covers all records before it.",
                        "It moved its fetch offset: orders-0 from 7 to 2.",
                        "It committed orders-0 from 7 to 3.");
    }

    @Test
    void theCommitOfAnotherMemberIsNotInTheAccount() {
        new Connection("ann").join().fetch(0, 10).commit(4);
        new Connection("ben").join().fetch(4, 10).commit(9);
        assertThat(account("ann")).contains("orders-0 at 4").doesNotContain("to 9");
        assertThat(account("ben")).contains("orders-0 from 4 to 9");
    }

    @Test
    void anAdministratorsChangesAreInItsAccount() {
        Connection admin = new Connection("admin").send("CreatePartitions", "", null);
        partition("orders", 1, ALL, 1, 0, Reason.NONE);
        partition("orders", 2, ALL, 1, 0, Reason.NONE);
        admin.answer("CreatePartitions", "NONE").send("IncrementalAlterConfigs", "", null);
        emit(new Event.ConfigChanged(1, now, "topic orders", "retention.ms", "1000"));
        admin.answer("IncrementalAlterConfigs", "NONE");
        partition("orders", 3, ALL, 1, 0, Reason.NONE);
        assertThat(account("admin"))
                .containsSubsequence(
                        "partitions: orders from 1 to 3.",
                        "orders retention.ms from nothing to 1000.");
    }

    @Test
    void theTimesAreThoseOfTheNewestStart() {
        new Connection("shop").write(0).close();
        pass(5_000);
        new Connection("shop").write(1);
        pass(2_000);
        assertThat(account("shop"))
                .contains("It has come back 1 time, last 2 s ago.", "It wrote 2 records")
                .doesNotContain("closed");
    }

    @Test
    void aRequestWaitsUntilItsAnswerOrUntilItsClientHangsUp() {
        Connection ann = new Connection("ann").askGroup("JoinGroup");
        Connection ben = new Connection("ben").askGroup("JoinGroup");
        pass(20_000);
        assertThat(account("ann"))
                .contains("Its JoinGroup request has waited at broker 1 for 20 s.");
        ann.answer("JoinGroup", "NONE");
        emit(new Event.ClientHungUp(1, now, ben.id, "ben", true));
        assertThat(account("ann") + account("ben")).doesNotContain("waited");
    }

    @Test
    void aMemberThatOnlySendsHeartbeatsShowsThat() {
        Connection ann = new Connection("ann").join().fetch(0, 1);
        pass(20_000);
        assertThat(account("ann")).contains("It has not fetched for 20 s.");
        ann.askGroup("Heartbeat").answer("Heartbeat", "NONE");
        assertThat(account("ann")).contains("It sends heartbeats, but has not fetched for 20 s.");
        ann.fetch(1, 1);
        assertThat(account("ann")).doesNotContain("has not fetched");
    }

    @Test
    void requestsThatFailAgainAndAgainShowUntilOneSucceeds() {
        Connection shop = new Connection("shop");
        for (int i = 0; i < 5; i++) {
            shop.ask("InitProducerId", "COORDINATOR_LOAD_IN_PROGRESS");
            pass(1_000);
        }
        assertThat(account("shop"))
                .contains(
                        "It asked for a producer id 5 times, and got none.",
                        "Its last 5 InitProducerId requests got an error, the first one 5 s ago.",
                        "COORDINATOR_LOAD_IN_PROGRESS");
        shop.ask("InitProducerId", "NONE");
        assertThat(account("shop")).doesNotContain("got none", "got an error");
    }

    @Test
    void recordsLieInTheLogFromTheLeadersAppend() {
        append(1, 0, 4);
        pass(4_000);
        append(2, 0, 4);
        append(1, 5, 9);
        pass(2_000);
        new Connection("ann").fetch(0, 5).fetch(5, 10).fetch(10, 10);
        assertThat(account("ann")).contains("in the log for 4 s on average, and at most 6 s.");
    }

    @Test
    void theAgeOfARecordIsStillKnownAfterManyAppends() {
        for (int i = 0; i < 10_000; i++) {
            append(1, i, i);
        }
        new Connection("ann").fetch(5_000, 5_001);
        assertThat(account("ann")).containsPattern("in the log for (4[4-9]|50)[.0-9]* s");
    }

    @Test
    void linesThatAreLeftOutAreCounted() {
        new Connection("ann").join();
        for (int i = 0; i < 16; i++) {
            emit(new Event.GroupMemberJoined(1, now, "billing", "ann", "ann", ""));
            emit(
                    new Event.GroupMemberLeft(
                            1, now, "billing", "ann", new Reason.MemberRequested("reason " + i)));
        }
        assertThat(account("ann"))
                .contains("10 earlier changes are left out.", "reason 15")
                .doesNotContain("reason 8");
    }

    @Test
    void aiokafkaHasItsOwnNames() {
        new Connection("aiokafka-0.12.0")
                .join()
                .declare(Map.of("max.poll.interval.ms", "10000"))
                .fetch(0, 1);
        new Connection("aiokafka-producer-1").write(0);
        assertThat(why("aiokafka-0.12.0"))
                .contains("rebalance_timeout_ms=10000", "getmany()", "stop()")
                .doesNotContain("max_poll_interval_ms=", "poll()", "close()");
        assertThat(why("aiokafka-producer-1")).contains("max_batch_size");
    }

    @Test
    void aSettingThatTheLibraryLacksIsLeftOut() {
        new Connection("kafka-python-producer-1").write(0).declare(Map.of("acks", "1"));
        new Connection("kafkajs").fetch(0, 1);
        assertThat(why("kafka-python-producer-1")).contains("Its requests have acks=1.");
        assertThat(why("kafkajs")).contains("[eachMessage]").doesNotContain("poll()");
    }

    @Test
    void aProducerHasTheLibraryThatTheConsumerWithItsIdShows() {
        new Connection("shop")
                .join()
                .declare(Map.of("partition.assignment.strategy", "RoundRobinAssigner"));
        new Connection("shop").write(0);
        assertThat(account("shop #2")).contains("createPartitioner");
    }

    @Test
    void findingsHaveTheNamesOfTheLibrary() {
        emit(new Event.ReplicaOpened(1, now, "orders", 0, 0, 5, 5, List.of()));
        new Connection("kafkajs")
                .join()
                .send("ListOffsets", "", Sender.member(""))
                .answer("ListOffsets", "NONE", use(OffsetUse.Kind.LISTED_END, 5, 5))
                .fetch(5, 5);
        new Connection("shop", "@platformatic/kafka 1.35.0").ask("InitProducerId", "NONE").close();
        pass(2_000);
        assertThat(why("kafkajs")).contains("[fromBeginning]").doesNotContain("auto.offset.reset");
        assertThat(why("shop")).contains("left without sending").doesNotContain("flush()");
    }
}
