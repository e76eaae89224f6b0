package dev.vitrine.picture.gallery;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TransactionState;
import dev.vitrine.picture.details.transactions.TransactionsPicture;

import java.util.List;
import java.util.Map;

/// Transactional ids and their transactions.
final class TransactionExhibits {
    private static final double WIDTH = 440;
    private static final double HEIGHT = 420;
    private static final Map<String, List<Integer>> NONE = Map.of();

    private final ClusterScript script = new ClusterScript();

    private TransactionExhibits() {
        script.nodes(3);
        script.controller(1, 2);
    }

    static List<Exhibit> all() {
        return List.of(severalStates(), none());
    }

    private Exhibit exhibit(String name, String words) {
        return Exhibit.of(
                () -> new TransactionsPicture(() -> ClusterScript.START_MS),
                name,
                words,
                script,
                null,
                WIDTH,
                HEIGHT);
    }

    private static Exhibit none() {
        return new TransactionExhibits().exhibit("none", "no producer has a transactional id");
    }

    private void state(
            String id, int epoch, TransactionState state, Map<String, List<Integer>> partitions) {
        state(id, epoch, state, partitions, Reason.NONE);
    }

    private void state(
            String id,
            int epoch,
            TransactionState state,
            Map<String, List<Integer>> partitions,
            Reason why) {
        int coordinator = 1 + id.length() % 3;
        script.emit(
                new Event.TransactionChanged(
                        coordinator,
                        script.nowMs(),
                        id,
                        1_000L + id.length(),
                        epoch,
                        state,
                        partitions,
                        why));
    }

    /// One commits again and again, one stays open, one was too slow, and one was replaced.
    private static Exhibit severalStates() {
        TransactionExhibits those = new TransactionExhibits();
        ClusterScript script = those.script;
        Map<String, List<Integer>> orders = Map.of("orders", List.of(0));
        Map<String, List<Integer>> both = Map.of("orders", List.of(0, 2), "payments", List.of(1));
        those.state("shop", 0, TransactionState.EMPTY, NONE);
        those.state("slow-shop", 0, TransactionState.EMPTY, NONE);
        script.pass(1_000);
        those.state("slow-shop", 0, TransactionState.ONGOING, orders);
        for (int i = 0; i < 4; i++) {
            those.state("shop", 0, TransactionState.ONGOING, orders);
            script.pass(500);
            those.state("shop", 0, TransactionState.ONGOING, both);
            script.pass(2_500);
            those.state("shop", 0, TransactionState.PREPARE_COMMIT, both);
            script.pass(300);
            those.state("shop", 0, TransactionState.COMPLETE_COMMIT, NONE);
            script.pass(1_700);
            if (i == 1) {
                those.state(
                        "slow-shop",
                        1,
                        TransactionState.PREPARE_ABORT,
                        orders,
                        new Reason.TransactionTimedOut(10_000));
                script.pass(200);
                those.state("slow-shop", 1, TransactionState.COMPLETE_ABORT, NONE);
                those.state("billing", 3, TransactionState.EMPTY, NONE);
                script.pass(1_800);
                those.state("billing", 3, TransactionState.ONGOING, both);
            }
        }
        those.state("kitchen", 0, TransactionState.ONGOING, orders);
        script.pass(1_200);
        those.state(
                "kitchen",
                1,
                TransactionState.PREPARE_ABORT,
                orders,
                new Reason.ProducerReplaced());
        script.pass(400);
        return those.exhibit(
                "states", "one commits, one is open, one timed out, and one is being aborted");
    }
}
