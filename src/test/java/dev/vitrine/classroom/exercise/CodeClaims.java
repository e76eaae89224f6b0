package dev.vitrine.classroom.exercise;

import static org.apache.kafka.common.IsolationLevel.READ_COMMITTED;
import static org.apache.kafka.common.IsolationLevel.READ_UNCOMMITTED;
import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;

import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.utils.Utils;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/// What each lesson says, as a check of its program in one language.
final class CodeClaims {
    /// A printed record: its offset and its value.
    private static final String RECORD = "(Offset:)?\\d+ .*";

    private static final String PLACED = "\\S+ is in partition \\d";
    private static final String STORED = "stored at offset \\d+";

    private final LessonEnd cluster;
    private final CodeRun code;

    CodeClaims(LessonEnd cluster, CodeRun code) {
        this.cluster = cluster;
        this.code = code;
    }

    void check(String lesson) throws Exception {
        switch (lesson) {
            case "first-record" -> readsWhatWasSent();
            case "same-key" -> keysChooseThePartitionsOfJava();
            case "four-cooks" -> oneMoreCookIsIdleUntilAnotherLeaves();
            case "commit-before-or-after" -> crashBeforeTheCommitRepeats();
            case "poll-loop" -> bakesAndCommits();
            case "no-records" -> beginsAtTheOldestOnlyWithoutACommit();
            case "connecting" -> findsTheLeadersWithoutTheFirstBroker();
            case "bad-record" -> copiesUnreadableOrders();
            case "records-are-bytes" -> sendsOnlyTheAddress();
            case "kill-the-leader", "acks-side-by-side" -> survivesTheLeader();
            case "acks-zero" -> getsNoAnswer();
            case "lost-answer" -> lostAnswerStoresADuplicate();
            case "numbered-batches" -> lostAnswerStoresNoDuplicate();
            case "stale-metadata" -> followsTheLeader();
            case "no-key" -> staysWithOnePartition();
            case "batching" -> sendsFewSmallBatches();
            case "hot-key" -> saltFillsAllPartitions();
            case "lag-grows" -> printsTheLag();
            case "more-partitions" -> addsAnEmptyPartition();
            case "rebalance" -> givesUpOnlyWhatMoves();
            case "members-that-stay" -> restartsWithoutARebalance();
            case "read-again" -> beginsAtTenOClock();
            case "try-again-later" -> waitsAndThenBakesOrGivesUp();
            case "share-group" -> acceptsOrReleases();
            case "open-transaction" -> skipsWhatWasAborted();
            case "fenced-producer" -> oldProducerIsFenced();
            case "exactly-once", "once-side-by-side" -> billsOnceInSpiteOfACrash();
            case "streams-count" -> keepsItsCounts();
            case "repeatable-work" -> repeatsWithoutMoreRows();
            case "outbox" -> sendsAtLeastOnce();
            default -> throw new AssertionError("nothing checks the programs of " + lesson);
        }
    }

    // ---- first steps and common problems -------------------------------------------------------

    private void readsWhatWasSent() throws Exception {
        int all = (int) cluster.end("orders") + (code.isCommand() ? 0 : 1);
        RunningCode program = code.start();
        List<String> read = program.awaitLines(all, RECORD);
        program.stop();
        assertThat(read.getFirst()).matches("(Offset:)?0 .*Ann: 2 pizzas");
        assertThat(read.getLast())
                .contains((all - 1) + " ")
                .endsWith(code.isCommand() ? "Ben: 1 salad" : "Zoe: 1 cake");
        assertThat(cluster.committed("my-kitchen", "orders", 0)).isEqualTo(all);
    }

    private void keysChooseThePartitionsOfJava() throws Exception {
        RunningCode program = code.start("Ann:hello", "Ann:again").end();
        if (code.isCommand()) {
            assertThat(cluster.records("letters", partitionOf("Ann"), 0, READ_UNCOMMITTED))
                    .filteredOn(each -> "Ann".equals(each.key()))
                    .extracting(ConsumerRecord::value)
                    .containsExactly("hello", "again");
        } else {
            assertThat(program.lines(PLACED))
                    .containsExactlyInAnyOrderElementsOf(
                            placed(Stream.of("Ann", "Ben", "Gil", "Ann")));
        }
    }

    /// Of three partitions.
    private static int partitionOf(String key) {
        return Utils.toPositive(Utils.murmur2(key.getBytes(StandardCharsets.UTF_8))) % 3;
    }

    private static List<String> placed(Stream<String> keys) {
        return keys.map(key -> key + " is in partition " + partitionOf(key)).toList();
    }

    private void oneMoreCookIsIdleUntilAnotherLeaves() throws Exception {
        RunningCode program = code.start();
        if (code.isCommand()) {
            assertThat(program.end().lines("kitchen orders .*cook[234]")).hasSize(3);
            return;
        }
        assertThat(program.awaitLines(1, "got .*")).containsExactly("got partitions []");
        assertThat(cluster.group("kitchen").members()).hasSize(4);
        Action restart = cluster.stopConsumer("cook2");
        program.awaitLines(1, "got partitions \\[2]");
        cluster.act(new Action.Send("shop", 6, LessonProducer.AS_PLANNED));
        program.awaitLines(1, "cooked .*");
        program.stop();
        cluster.act(restart);
        cluster.await(
                "three cooks",
                () ->
                        cluster.group("kitchen").members().size() == 3
                                && !cluster.group("kitchen").state().isRebalancing());
    }

    /// Kills a consumer while its first commit is on the way. The commit is then refused.
    private RunningCode crashAtCommit(String group) throws Exception {
        cluster.fault(
                "hold OFFSET_COMMIT "
                        + (code.isJava() ? "consumer-" + group + "-1" : "rdkafka")
                        + "->any");
        RunningCode program = code.start();
        cluster.awaitHeld(1);
        program.close();
        cluster.removeMembers(group);
        cluster.fault("release");
        return program;
    }

    private void crashBeforeTheCommitRepeats() throws Exception {
        List<String> first = crashAtCommit("my-bar").lines("cooked .*");
        assertThat(first).isNotEmpty();
        assertThat(code.start().awaitLines(10, "cooked .*")).hasSize(10).containsAll(first);
        cluster.await("the commit", () -> cluster.committed("my-bar", "snacks", 0) == 10);
    }

    private void beginsAtTheOldestOnlyWithoutACommit() throws Exception {
        long end = cluster.end("orders");
        RunningCode first = code.start();
        assertThat(first.awaitLines((int) end, RECORD).getFirst()).endsWith("Ann: pizza");
        first.stop();
        cluster.send("orders", "Zoe: cake");
        assertThat(code.start().awaitLines(1, RECORD))
                .singleElement()
                .asString()
                .endsWith(end + " Zoe: cake");
    }

    private void findsTheLeadersWithoutTheFirstBroker() throws Exception {
        assertThat(Objects.requireNonNull(cluster.now().node(1)).isUp()).isFalse();
        long before = sum(cluster.ends("orders"));
        RunningCode program = code.start().end();
        if (code.isCommand()) {
            assertThat(program.lines(".*(Partition: 0 Leader: 2|Partition: 1 Leader: 3) .*"))
                    .hasSize(2);
        } else {
            List<String> brokers = List.of(cluster.brokers().split(","));
            assertThat(program.output())
                    .contains("orders-0: " + brokers.get(1), "orders-1: " + brokers.get(2));
            assertThat(sum(cluster.ends("orders"))).isEqualTo(before + 1);
        }
    }

    private static long sum(List<Long> numbers) {
        return numbers.stream().mapToLong(each -> each).sum();
    }

    private void copiesUnreadableOrders() throws Exception {
        long before = cluster.end("unreadable");
        RunningCode program = code.start();
        if (code.isCommand()) {
            assertThat(program.awaitLines(1, ".*\\?{3}")).hasSize(1);
            return;
        }
        program.awaitLines(6, "cooked .*");
        // The lesson's own cook would copy the new order, too.
        cluster.stopAll("cook4");
        cluster.send("orders", "Zoe", "Zoe: ???");
        long all = cluster.end("orders");
        cluster.await("the commit", () -> cluster.committed("my-kitchen", "orders", 0) == all);
        assertThat(withKeys("unreadable", before))
                .hasSize((int) all - 6)
                .isEqualTo(
                        withKeys("orders", 0).stream()
                                .filter(order -> order.endsWith("???"))
                                .toList());
    }

    /// The committed records from an offset on, each as `key=value`.
    private List<String> withKeys(String topic, long from) throws Exception {
        return cluster.records(topic, 0, from, READ_COMMITTED).stream()
                .map(each -> each.key() + "=" + each.value())
                .toList();
    }

    private void sendsOnlyTheAddress() throws Exception {
        long before = cluster.end("photos");
        assertThat(code.start().end().lines("refused: .*(RecordTooLarge|MSG_SIZE_TOO_LARGE).*"))
                .hasSize(1);
        assertThat(cluster.values("photos", before))
                .containsExactly("{\"file\": \"files/18.jpg\"}");
    }

    // ---- producers -----------------------------------------------------------------------------

    /// The leader dies while only it has the order. With acks=1 the order would be lost.
    private void survivesTheLeader() throws Exception {
        cluster.await("all replicas", () -> cluster.log("orders").isr().size() == 3);
        cluster.fault("release");
        PartitionView log = cluster.log("orders");
        long before = cluster.end("orders");
        log.replicas().stream()
                .filter(each -> each != log.leader())
                .forEach(each -> cluster.fault("hold FETCH " + each + "->" + log.leader()));
        cluster.awaitHeld(2);
        RunningCode program = code.start("Zoe: 1 cake");
        cluster.await("the order at the leader", () -> cluster.end("orders") > before);
        cluster.fault("kill " + log.leader());
        cluster.fault("release");
        program.end();
        assertThat(cluster.values("orders", before)).containsExactly("Zoe: 1 cake");
        cluster.fault("restart " + log.leader());
    }

    /// It ends although the broker has not seen its record.
    private void getsNoAnswer() throws Exception {
        long before = cluster.end("temperatures");
        cluster.fault("drop PRODUCE clients->any");
        RunningCode program = code.start("11am -18").end();
        assertThat(cluster.end("temperatures")).isEqualTo(before);
        if (!code.isCommand()) {
            assertThat(program.output())
                    .contains("sent, offset " + (code.isJava() ? "-1" : "None"));
        }
        cluster.fault("heal");
        code.start("11am -18").end();
        cluster.await("the reading", () -> cluster.end("temperatures") > before);
        assertThat(cluster.values("temperatures", before)).containsOnly("11am -18");
    }

    private void lostAnswerStoresADuplicate() throws Exception {
        long before = cluster.end("payments");
        cluster.fault("drop PRODUCE any->clients");
        RunningCode program = code.start();
        cluster.await("the second try", () -> cluster.end("payments") > before + 1);
        cluster.fault("heal");
        assertThat(program.end().lines(STORED)).hasSize(1);
        assertThat(cluster.values("payments", before)).hasSizeGreaterThan(1).containsOnly("Zoe 8");
    }

    private void lostAnswerStoresNoDuplicate() throws Exception {
        long before = cluster.end("orders");
        long repeated = cluster.log("orders").suppressedBatches();
        cluster.fault("drop PRODUCE any->clients");
        RunningCode program = code.start();
        cluster.await("the second try", () -> cluster.log("orders").suppressedBatches() > repeated);
        cluster.fault("heal");
        program.end();
        assertThat(cluster.values("orders", before))
                .containsExactly("Kim 1 tea", "Leo 1 soup", "Mia 1 cake", "Zoe 1 tea");
    }

    private void followsTheLeader() throws Exception {
        long before = cluster.end("orders");
        RunningCode program = code.start();
        program.awaitLines(1, STORED);
        PartitionView log = cluster.log("orders");
        int next =
                log.isr().stream().filter(each -> each != log.leader()).findFirst().orElseThrow();
        List<Integer> replicas =
                Stream.concat(Stream.of(next), log.replicas().stream()).distinct().toList();
        cluster.act(new Action.Reassign(new TopicPartition("orders", 0), replicas));
        cluster.act(new Action.Elect(new TopicPartition("orders", 0), false));
        cluster.await("the new leader", () -> cluster.log("orders").leader() == next);
        program.awaitLines(program.lines(STORED).size() + 2, STORED);
        assertThat(cluster.values("orders", before))
                .startsWith("order 1", "order 2", "order 3")
                .doesNotHaveDuplicates();
    }

    private void staysWithOnePartition() throws Exception {
        List<String> placed = code.start().end().lines(PLACED);
        assertThat(placed).hasSize(6);
        int partition = Integer.parseInt(placed.getFirst().replaceFirst(".* ", ""));
        assertThat(placed).allMatch(line -> line.endsWith(" " + partition));
        assertThat(cluster.records("photos", partition, 0, READ_UNCOMMITTED))
                .filteredOn(each -> each.key() == null)
                .extracting(ConsumerRecord::value)
                .containsSubsequence("cat", "dog", "fox", "owl", "bee", "hen");
    }

    private void sendsFewSmallBatches() throws Exception {
        cluster.stopAll("shop");
        PartitionView before = cluster.log("orders");
        code.start().end();
        PartitionView after = cluster.log("orders");
        assertThat(after.appendedRecords() - before.appendedRecords()).isEqualTo(100);
        assertThat(after.batches() - before.batches()).isLessThanOrEqualTo(5);
        // The values alone have more bytes.
        assertThat(after.appendedBytes() - before.appendedBytes())
                .isLessThan(code.isCommand() ? 20_000 : 4_000);
    }

    private void saltFillsAllPartitions() throws Exception {
        List<Long> before = cluster.ends("salted");
        assertThat(code.start().end().lines(PLACED))
                .containsExactlyInAnyOrderElementsOf(
                        placed(Stream.iterate(0, n -> n + 1).limit(12).map(n -> "Ann-" + n % 6)));
        assertThat(cluster.ends("salted"))
                .zipSatisfy(before, (now, earlier) -> assertThat(now).isGreaterThan(earlier));
    }

    // ---- consumers -----------------------------------------------------------------------------

    private void printsTheLag() throws Exception {
        cluster.stopAll("cook5", "cook4", "cook3", "cook2", "cook1", "shop", "app");
        List<String> printed = code.start().end().output();
        List<Long> lags = new ArrayList<>();
        for (int partition = 0; partition < 4; partition++) {
            long end = cluster.ends("orders").get(partition);
            long committed = cluster.committed("kitchen", "orders", partition);
            lags.add(end - committed);
            assertThat(printed)
                    .contains(
                            code.isCommand()
                                    ? "kitchen orders %d %d %d %d - - -"
                                            .formatted(partition, committed, end, end - committed)
                                    : "orders-%d has the lag %d"
                                            .formatted(partition, end - committed));
        }
        assertThat(sum(lags)).isPositive();
    }

    private void addsAnEmptyPartition() throws Exception {
        List<Long> ends = new ArrayList<>(cluster.ends("orders"));
        code.start().end();
        ends.add(0L);
        cluster.await("one more partition", () -> cluster.ends("orders").size() == ends.size());
        assertThat(cluster.ends("orders")).isEqualTo(ends);
    }

    private void givesUpOnlyWhatMoves() throws Exception {
        RunningCode first = code.start();
        if (code.isCommand()) {
            cluster.await("a fourth cook", () -> cluster.group("modern").members().size() == 4);
            assertThat(cluster.group("modern").protocol()).isEqualTo(GroupProtocol.CONSUMER);
            first.stop();
            return;
        }
        first.awaitLines(1, "got partitions \\[0, 1, 2, 3, 4, 5]");
        String moved = code.start().awaitLines(1, "got partitions \\[\\d, \\d, \\d]").getFirst();
        assertThat(first.lines("gave up .*\\d.*")).containsExactly(moved.replace("got", "gave up"));
    }

    private void restartsWithoutARebalance() throws Exception {
        RunningCode first = code.start();
        first.awaitLines(1, "got partitions \\[0, 1]");
        int generation = cluster.group("my-kitchen").generation();
        first.stop();
        assertThat(cluster.group("my-kitchen").members()).hasSize(1);
        code.start().awaitLines(1, "got partitions \\[0, 1]");
        assertThat(cluster.group("my-kitchen").generation()).isEqualTo(generation);
    }

    private void beginsAtTenOClock() throws Exception {
        RunningCode program = code.start();
        if (code.isCommand()) {
            program.end();
            assertThat(cluster.committed("my-billing", "orders", 0)).isEqualTo(3);
            return;
        }
        List<String> read = program.awaitLines(3, RECORD);
        assertThat(read).hasSize(3).first().asString().matches("3 .*Dora: pizza");
        program.stop();
        assertThat(code.start().awaitLines(3, RECORD)).isEqualTo(read);
    }

    private void waitsAndThenBakesOrGivesUp() throws Exception {
        cluster.stopAll("baker");

        long failed = cluster.end("failed");
        RunningCode program = code.start();
        program.awaitLines(1, "gave up .*");
        long sentMs = cluster.send("retry", "Zoe", "cake ???: Zoe");
        long all = cluster.end("retry");
        cluster.await("the commit", () -> cluster.committed("my-bakery", "retry", 0) == all);
        ConsumerRecord<String, String> last =
                cluster.records("failed", 0, failed, READ_UNCOMMITTED).getLast();
        assertThat(last.key()).isEqualTo("Zoe");
        assertThat(last.value()).isEqualTo("cake ???: Zoe");
        // The times are whole milliseconds.
        assertThat(last.timestamp() - sentMs).isGreaterThanOrEqualTo(3_000 - 1);
        assertThat(cluster.values("failed", failed))
                .isEqualTo(
                        cluster.values("retry", 0).stream()
                                .filter(value -> value.contains("???"))
                                .toList());
        program.awaitLines(1, "baked .*");
    }

    private void acceptsOrReleases() throws Exception {
        if (code.isCommand()) {
            RunningCode command = code.start();
            command.awaitLines(1, ".*Gil: 1 salad");
            command.stop();
            return;
        }
        cluster.send("orders", "Kim: ???");
        cluster.send("orders", "Zoe: 1 tea");
        RunningCode program = code.start();
        program.awaitLines(2, "cannot cook Kim.*");
        cluster.send("orders", "Max: 1 tea");
        program.awaitLines(1, "cooked Max.*");
        program.stop();
        // The lesson's cluster allows two deliveries.
        assertThat(program.lines(".*Kim.*")).hasSize(2);
        assertThat(program.lines("cooked Zoe.*")).hasSize(1);
    }

    // ---- transactions and databases ------------------------------------------------------------

    private List<String> stored(String topic, long from) throws Exception {
        return cluster.records(topic, 0, from, READ_UNCOMMITTED).stream()
                .map(ConsumerRecord::value)
                .toList();
    }

    private void skipsWhatWasAborted() throws Exception {
        long before = cluster.end("payments");
        RunningCode program = code.start();
        program.awaitLines(1, code.isCommand() ? ".*Ida 4.*" : (before + 2) + " Kim 7");
        assertThat(program.lines(".*(Fay|Zoe) 50.*")).isEmpty();
        if (!code.isCommand()) {
            assertThat(stored("payments", before)).containsExactly("Zoe 50", "Kim 7");
        }
    }

    private void oldProducerIsFenced() throws Exception {
        long before = cluster.end("payments");
        assertThat(code.start().end().lines("refused: .*(ProducerFencedException|FATAL.*FENCED).*"))
                .hasSize(1);
        assertThat(stored("payments", before)).containsExactly("Zoe 4");
        assertThat(cluster.values("payments", before)).isEmpty();
    }

    private void billsOnceInSpiteOfACrash() throws Exception {
        List<String> orders = cluster.values("orders", 0);
        if (code.isCommand()) {
            assertThat(code.start().awaitLines(orders.size(), ".*: (pizza|soup|salad)"))
                    .zipSatisfy(
                            orders,
                            (bill, order) ->
                                    assertThat(bill).endsWith(order.substring(order.indexOf(' '))));
            return;
        }
        cluster.stopAll("billing");
        long before = cluster.end("bills");
        cluster.fault("hold END_TXN clients->any");
        RunningCode first = code.start();
        cluster.awaitHeld(1);
        first.close();
        cluster.removeMembers("my-billing");
        long open = cluster.end("bills");
        code.start();
        cluster.await("the marker of the abort", () -> cluster.end("bills") > open);
        cluster.fault("release");
        cluster.await(
                "the commit", () -> cluster.committed("my-billing", "orders", 0) == orders.size());
        assertThat(cluster.values("bills", before)).isEqualTo(orders);
        assertThat(stored("bills", before)).hasSizeGreaterThan(orders.size());
        cluster.send("orders", "Zoe", "Zoe: soup");
        cluster.await(
                "one more commit",
                () -> cluster.committed("my-billing", "orders", 0) > orders.size());
        assertThat(withKeys("bills", before)).isEqualTo(withKeys("orders", 0));
    }

    private void keepsItsCounts() throws Exception {
        RunningCode first = code.start();
        first.awaitLines(2, "Pizza: 5|Taco: 2");
        first.stop();
        cluster.act(new Action.Send("shop", 1, LessonProducer.AS_PLANNED, "Zoe", "Pizza"));
        assertThat(code.start().awaitLines(1, "Pizza: .*")).containsExactly("Pizza: 6");
        assertThat(Stream.of("by-dish-repartition", "counts-changelog"))
                .allMatch(name -> cluster.now().topic("my-counter-" + name) != null);
    }

    private void repeatsWithoutMoreRows() throws Exception {
        assertThat(crashAtCommit("my-office").output()).contains("A1 is billed; rows: 1");
        List<String> again = code.start().awaitLines(4, "A\\d is billed.*");
        assertThat(again.getFirst()).startsWith("A1 ");
        assertThat(again.getLast()).isEqualTo("A4 is billed; rows: 4");
    }

    /// It crashes between the send and the mark. Each start stores one more sale.
    private void sendsAtLeastOnce() throws Exception {
        long before = cluster.end("dinners");
        cluster.fault("drop PRODUCE any->clients");
        RunningCode first = code.start();
        cluster.await("the first row", () -> cluster.end("dinners") > before);
        first.close();
        cluster.fault("heal");
        code.start().end();
        code.start().end();
        assertThat(cluster.records("dinners", 0, before, READ_UNCOMMITTED))
                .extracting(ConsumerRecord::key)
                .containsExactly("1", "1", "2", "3");
    }

    private void bakesAndCommits() throws Exception {
        assertThat(code.start().awaitLines(3, "baked .*")).hasSize(3);
        cluster.await("the commit", () -> cluster.committed("my-bakery", "cakes", 0) == 3);
    }
}
