package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.EpochStart;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.InvariantResult;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The scripted events could have happened in a cluster.
final class ClusterScriptTest {
    private static final TopicPartition ORDERS_0 = new TopicPartition("orders", 0);

    private final ClusterScript script = new ClusterScript();

    @BeforeEach
    void threeBrokersWithALogOfTenRecords() {
        script.nodes(3);
        script.controller(3, 2);
        script.foundTopic("orders", "orders-id", List.of(List.of(1, 2, 3)), 4);
        script.logs("orders", 0, 10, Map.of(1, 12L, 2, 10L, 3, 10L));
    }

    private static List<String> violated(Snapshot snapshot) {
        return snapshot.diagnostics().checks().stream()
                .filter(result -> !result.holds())
                .map(InvariantResult::id)
                .toList();
    }

    static Stream<Arguments> exhibits() {
        return Fx.on(() ->
                Exhibits.all().stream()
                        .map(each -> Arguments.of(each.fullName(), each.snapshot()))
                        .toList())
                .stream();
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("exhibits")
    void everyExhibitKeepsKafkasPromisesButTheOneThatIsMeantToBreakThem(
            String name, Snapshot snapshot) {
        if (name.equals("metrics-violated")) {
            assertThat(violated(snapshot))
                    .containsExactlyInAnyOrder("one-leader", "committed-everywhere");
        } else {
            assertThat(violated(snapshot)).isEmpty();
        }
    }

    private void assertRejected(Runnable telling, String because) {
        assertThatIllegalStateException()
                .isThrownBy(telling::run)
                .withMessageContaining("No cluster tells")
                .withMessageContaining(because);
    }

    @Test
    void impossibleEventsAreEmittedOnlyWhenMarkedAsImpossible() {
        Event past = new Event.HighWatermarkMoved(1, script.nowMs(), "orders", 0, 20);
        assertRejected(() -> script.emit(past), "its log ends at 12");
        assertThat(violated(script.snapshot())).isEmpty();
        script.impossible(past);
        assertThat(violated(script.snapshot())).contains("high-watermark");
    }

    @Test
    void aHighWatermarkIsWhereAllInSyncHaveCome() {
        assertRejected(() -> script.high(1, "orders", 0, 11), "broker 2, in sync");
        script.partition("orders", 0, List.of(1), 1);
        script.high(1, "orders", 0, 12);
        assertRejected(() -> script.high(1, "orders", 0, 11), "does not go back");
    }

    @Test
    void aLogGrowsAtItsEndAndAFollowersByWhatItsLeaderHas() {
        assertRejected(() -> script.append(1, "orders", 0, 11, 14, 4), "its log ends at 12");
        assertRejected(() -> script.append(1, "orders", 0, 12, 14, 3), "another epoch");
        assertRejected(() -> script.append(2, "orders", 0, 10, 12, 4), "no such records");
        script.append(2, "orders", 0, 10, 11, 4);
        script.append(3, "orders", 0, 10, 11, 4);
        script.high(1, "orders", 0, 12);
        script.grow("orders", 0, 5);
        assertThat(script.end(3, ORDERS_0)).isEqualTo(17);
    }

    @Test
    void nodeThatIsDownEmitsNothingAndFindsItsLogWhenItIsBack() {
        script.end(1, Event.Ending.KILLED);
        assertRejected(() -> script.append(1, "orders", 0, 12, 12, 4), "the node is down");
        script.partition("orders", 0, List.of(2, 3), 2);
        assertThat(script.leaderEpoch("orders", 0)).isEqualTo(5);
        script.append(2, "orders", 0, 10, 15, 5);
        script.append(3, "orders", 0, 10, 15, 5);
        script.high(2, "orders", 0, 16);
        script.start(1);
        assertRejected(
                () -> script.emit(new Event.LogTruncated(1, script.nowMs(), "orders", 0, 9, 12)),
                "only after an unclean election");
        script.emit(new Event.LogTruncated(1, script.nowMs(), "orders", 0, 10, 12));
        script.catchUp(1, ORDERS_0);
        assertThat(script.snapshot().partition("orders", 0).log(1).epochs())
                .containsExactly(new EpochStart(4, 0), new EpochStart(5, 10));
        assertThat(violated(script.snapshot())).isEmpty();
    }

    @Test
    void nobodyCommitsWhatHeCannotHaveRead() {
        script.commit("billing", ORDERS_0, 8);
        assertRejected(() -> script.commit("billing", ORDERS_0, 11), "nobody can have read");
        assertRejected(() -> script.commit("billing", ORDERS_0, 7), "nobody sought back");
    }
}
