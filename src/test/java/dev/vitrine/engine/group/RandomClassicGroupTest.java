package dev.vitrine.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.group.GroupFixture.Member;
import dev.vitrine.engine.group.record.GroupRecord;
import dev.vitrine.engine.group.request.JoinGroupResult;
import dev.vitrine.engine.group.request.OffsetCommitResult;
import dev.vitrine.engine.group.request.OffsetFetchResult;

import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;

/// Random consumers join, leave, crash and restart, while coordinators change and writes fail. The
/// invariants must always be true. After the faults the group must recover.
@Tag("slow")
@Tag("computes")
final class RandomClassicGroupTest {
    private static final int PARTITIONS = 6;
    private static final int STEPS = 300;
    private static final int CONSUMERS_MAX = 5;

    private final GroupFixture fixture = new GroupFixture();
    private final List<TestConsumer> consumers = new ArrayList<>();
    private SplittableRandom random = new SplittableRandom();
    private long nextOffset;
    private long acknowledged = OffsetFetchResult.NO_OFFSET;
    private int checkedEvents;

    static IntStream seeds() {
        return IntStream.range(0, 150);
    }

    @ParameterizedTest
    @MethodSource("seeds")
    void groupRecoversFromRandomFaults(int seed) {
        random = new SplittableRandom(seed);
        fixture.with("group.initial.rebalance.delay.ms", Integer.toString(random.nextInt(3_000)));
        fixture.start();
        for (int step = 0; step < STEPS; step++) {
            injectFault();
            runConsumers();
            check();
        }
        fixture.commit();
        consumers.removeIf(consumer -> !consumer.alive);
        if (consumers.isEmpty()) {
            consumers.add(new TestConsumer(null));
        }
        for (int second = 0; second < 200; second++) {
            fixture.advance(1_000);
            consumers.forEach(TestConsumer::act);
            check();
        }
        assertSettled();
    }

    private void injectFault() {
        switch (random.nextInt(40)) {
            case 0, 1, 2 -> {
                if (consumers.stream().filter(a -> a.alive).count() < CONSUMERS_MAX) {
                    consumers.add(
                            new TestConsumer(
                                    random.nextBoolean() ? "i" + random.nextInt(3) : null));
                }
            }
            case 3 -> withRandomConsumer(consumer -> consumer.alive = false);
            case 4 ->
                    withRandomConsumer(consumer -> {
                        if (consumer.isStable()) {
                            consumer.member.sendLeave();
                            consumer.alive = false;
                        }
                    });
            case 5, 6 -> fixture.hold();
            case 7 -> fixture.fail(Errors.NOT_ENOUGH_REPLICAS);
            case 8 -> fixture.failOver(random.nextBoolean());
            case 9 -> fixture.advance(random.nextInt(GroupFixture.SESSION_MS + 1_000));
            case 10 ->
                    withRandomConsumer(
                            consumer -> consumer.member.assignors = List.of("range", "roundrobin"));
            case 11, 12, 13 -> fixture.commit();
            default -> fixture.advance(random.nextInt(1_000));
        }
    }

    private void withRandomConsumer(Consumer<TestConsumer> then) {
        if (!consumers.isEmpty()) {
            then.accept(consumers.get(random.nextInt(consumers.size())));
        }
    }

    private void runConsumers() {
        for (TestConsumer consumer : consumers) {
            if (consumer.alive && random.nextInt(4) > 0) {
                consumer.act();
            }
        }
    }

    // ---- invariants -----------------------------------------------------------------------------

    private void check() {
        for (; checkedEvents < fixture.events.size(); checkedEvents++) {
            if (fixture.events.get(checkedEvents) instanceof Event.GroupChanged group
                    && group.state().equals("Stable")) {
                List<Integer> owned =
                        group.members().stream()
                                .flatMap(m ->
                                        m.assignment().getOrDefault("orders", List.of()).stream())
                                .toList();
                assertThat(owned)
                        .as("one owner in each generation: %s", group)
                        .doesNotHaveDuplicates();
            }
        }
        int generation = 0;
        for (GroupRecord record : fixture.log) {
            if (record instanceof GroupRecord.GroupStored stored) {
                assertThat(stored.generation()).isGreaterThanOrEqualTo(generation);
                generation = stored.generation();
            }
        }
        assertThat(fixture.offset("g", "orders"))
                .as("no acknowledged offset is lost")
                .isGreaterThanOrEqualTo(acknowledged);
    }

    private void assertSettled() {
        Event.GroupChanged state = fixture.lastState("g");
        assertThat(state.state()).isEqualTo("Stable");
        TreeSet<String> instances = new TreeSet<>();
        TreeSet<Integer> owned = new TreeSet<>();
        List<TestConsumer> working = consumers.stream().filter(a -> a.alive).toList();
        for (TestConsumer consumer : working) {
            assertThat(consumer.isStable()).as("%s is stable", consumer.member.id).isTrue();
            assertThat(consumer.member.generation).isEqualTo(state.generation());
            owned.addAll(consumer.member.assigned());
            if (consumer.member.instanceId != null) {
                assertThat(instances.add(consumer.member.instanceId)).isTrue();
            }
        }
        assertThat(state.members()).hasSameSizeAs(working);
        assertThat(owned).hasSize(PARTITIONS);
    }

    // ---- a consumer -----------------------------------------------------------------------------

    /// Behaves like a Java consumer: it sends one request at a time and handles all errors.
    private final class TestConsumer {
        final Member member;
        boolean alive = true;
        private Step step = Step.JOIN;
        private long beatAtMs;

        /// The answer to its open heartbeat; null without one.
        private GroupFixture.Reply<Errors> beat;

        private enum Step {
            JOIN,
            JOINING,
            SYNCING,
            STABLE
        }

        TestConsumer(String instanceId) {
            member = fixture.member("g", instanceId);
        }

        boolean isStable() {
            return step == Step.STABLE;
        }

        void act() {
            switch (step) {
                case JOIN -> {
                    member.joinReply = fixture.send(member.request());
                    step = Step.JOINING;
                }
                case JOINING -> {
                    if (member.joinReply.isDone()) {
                        onJoined(member.joinReply.get());
                    }
                }
                case SYNCING -> {
                    if (member.syncReply.isDone()) {
                        Errors error = member.syncReply.get().error();
                        step = error == Errors.NONE ? Step.STABLE : Step.JOIN;
                        onError(error);
                    }
                }
                case STABLE -> {
                    if (beat == null && fixture.nowMs >= beatAtMs) {
                        beatAtMs = fixture.nowMs + 3_000;
                        beat = member.sendHeartbeat();
                    }
                    if (beat != null && beat.isDone()) {
                        onError(beat.get());
                        beat = null;
                    }
                    if (isStable() && random.nextInt(3) == 0) {
                        commit();
                    }
                }
            }
        }

        private void onJoined(JoinGroupResult joined) {
            step = Step.JOIN;
            if (joined.error() == Errors.MEMBER_ID_REQUIRED) {
                member.id = joined.memberId();
            } else if (joined.error() != Errors.NONE) {
                onError(joined.error());
            } else {
                member.acceptGeneration();
                step = Step.SYNCING;
                if (member.isLeader() && !joined.skipAssignment()) {
                    member.assign(plan(joined.members()));
                } else {
                    member.sync();
                }
            }
        }

        private Map<String, List<Integer>> plan(List<JoinGroupResult.Member> members) {
            Map<String, List<Integer>> plan = new LinkedHashMap<>();
            for (int p = 0; p < PARTITIONS; p++) {
                plan.computeIfAbsent(
                                members.get(p % members.size()).memberId(), _ -> new ArrayList<>())
                        .add(p);
            }
            return plan;
        }

        private void onError(Errors error) {
            switch (error) {
                case NONE, NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE -> {}
                case REBALANCE_IN_PROGRESS -> step = Step.JOIN;
                case UNKNOWN_MEMBER_ID, ILLEGAL_GENERATION -> {
                    member.id = "";
                    step = Step.JOIN;
                }
                case FENCED_INSTANCE_ID -> alive = false;
                default -> throw new AssertionError("a consumer does not expect " + error);
            }
        }

        private void commit() {
            long offset = ++nextOffset;
            GroupFixture.Reply<OffsetCommitResult> reply =
                    fixture.send(
                            GroupFixture.commitOf(
                                    "g", member.generation, member.id, "orders", offset, ""));
            if (reply.isDone()) {
                Errors error = reply.get().topics().getFirst().partitions().getFirst().error();
                if (error == Errors.NONE) {
                    acknowledged = offset;
                }
            }
        }
    }
}
