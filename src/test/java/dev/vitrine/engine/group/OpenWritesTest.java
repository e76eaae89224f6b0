package dev.vitrine.engine.group;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.group.GroupFixture.Member;
import dev.vitrine.engine.group.GroupFixture.Reply;
import dev.vitrine.engine.group.request.ConsumerGroupHeartbeat;
import dev.vitrine.engine.group.request.DescribedConsumerGroup;
import dev.vitrine.engine.group.request.JoinGroupResult;
import dev.vitrine.engine.group.request.LeaveGroupResult;

import org.apache.kafka.common.protocol.Errors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

/// The answers of a coordinator whose writes are not committed, as below `min.insync.replicas`.
final class OpenWritesTest {
    private final GroupFixture fixture = new GroupFixture();

    @BeforeEach
    void start() {
        fixture.topics.put("orders", 4);
        fixture.start();
    }

    private void holdWriteOfAnotherGroup() {
        fixture.hold();
        fixture.member("other").join();
        assertThat(fixture.inFlight()).isEqualTo(1);
    }

    @Test
    void heartbeatWaitsForTheCommit() {
        Member member = fixture.stableGroup("g", 1).getFirst();
        holdWriteOfAnotherGroup();
        Reply<Errors> reply = member.sendHeartbeat();
        assertThat(reply.isDone()).isFalse();
        fixture.commit();
        assertThat(reply.get()).isEqualTo(Errors.NONE);
    }

    @Test
    void heartbeatAndLeaveFailAtTheDeadline() {
        List<Member> members = fixture.stableGroup("g", 2);
        holdWriteOfAnotherGroup();
        Reply<Errors> heartbeat = members.getFirst().sendHeartbeat();
        Reply<LeaveGroupResult> leave = members.getLast().sendLeave();
        fixture.advance(GroupFixture.WRITE_MS - 1);
        assertThat(heartbeat.isDone() || leave.isDone()).isFalse();
        fixture.advance(1);
        fixture.commit();
        assertThat(heartbeat.get()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        assertThat(leave.get().error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void firstJoinSucceedsAndItsSyncFails() {
        fixture.hold();
        Member member = fixture.member("g");
        member.join();
        fixture.advance(GroupFixture.INITIAL_DELAY_MS);
        member.acceptGeneration();
        member.assign(Map.of(member.id, List.of(0)));
        fixture.advance(GroupFixture.WRITE_MS);
        assertThat(member.syncReply.get().error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void joinThatWaitsForOtherMembersFailsAtTheDeadline() {
        fixture.stableGroup("g", 1);
        holdWriteOfAnotherGroup();
        Reply<JoinGroupResult> join = fixture.member("g").join();
        fixture.advance(GroupFixture.WRITE_MS);
        assertThat(join.get().error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
        fixture.advance(GroupFixture.REBALANCE_MS);
    }

    @Test
    void heartbeatOfTheConsumerProtocolFailsAtTheDeadline() {
        ConsumerClient member = new ConsumerClient(fixture, "g", "a", null);
        assertThat(member.join().error()).isEqualTo(Errors.NONE);
        holdWriteOfAnotherGroup();
        Reply<ConsumerGroupHeartbeat.Result> reply = fixture.send(member.heartbeatRequest());
        fixture.advance(GroupFixture.WRITE_MS);
        assertThat(reply.get().error()).isEqualTo(Errors.COORDINATOR_NOT_AVAILABLE);
    }

    @Test
    void heartbeatsBehindAnUncommittedDecisionKeepTheSession() {
        ConsumerClient member = new ConsumerClient(fixture, "g", "a", null);
        assertThat(member.join().error()).isEqualTo(Errors.NONE);
        fixture.hold();
        fixture.send(new ConsumerClient(fixture, "g", "b", null).joinRequest());
        for (int i = 0; i < 20; i++) {
            fixture.send(member.heartbeatRequest());
            fixture.advance(GroupFixture.WRITE_MS);
        }
        fixture.commit();
        assertThat(fixture.describeConsumers("g").members())
                .extracting(DescribedConsumerGroup.Member::memberId)
                .contains("a");
    }
}
