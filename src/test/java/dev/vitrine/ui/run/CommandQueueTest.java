package dev.vitrine.ui.run;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.ui.run.CommandQueue.Order;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

final class CommandQueueTest {
    private final List<Runnable> timers = new ArrayList<>();
    private final Map<String, CompletableFuture<String>> begun = new LinkedHashMap<>();
    private int heldUp;
    private final CommandQueue queue = new CommandQueue(timers::add, () -> heldUp++);

    private CompletableFuture<String> add(Order order, String name) {
        return queue.add(order, () -> begun.computeIfAbsent(name, _ -> new CompletableFuture<>()));
    }

    private void letASecondPass() {
        List<Runnable> due = List.copyOf(timers);
        timers.clear();
        due.forEach(Runnable::run);
    }

    @Test
    void eachCommandBeginsWhenTheOneBeforeHasEndedOrFailed() {
        CompletableFuture<String> first = add(Order.STRICT, "first");
        add(Order.PASSES_SLOW, "kill");
        add(Order.STRICT, "last");
        assertThat(begun.keySet()).containsExactly("first");

        begun.get("first").completeExceptionally(new IllegalStateException("No."));
        assertThat(first).isCompletedExceptionally();
        assertThat(begun.keySet()).containsExactly("first", "kill");

        begun.get("kill").complete("");
        assertThat(begun.keySet()).containsExactly("first", "kill", "last");
        assertThat(heldUp).isZero();
    }

    @Test
    void onlyTimeAndFaultsPassASlowCommandAndTheyKeepTheirOrder() {
        add(Order.STRICT, "topic");
        add(Order.STRICT, "undo");
        add(Order.PASSES_SLOW, "resume");
        add(Order.PASSES_SLOW, "restart");

        letASecondPass();
        assertThat(begun.keySet()).containsExactly("topic", "resume");
        begun.get("resume").complete("");
        begun.get("restart").complete("");
        assertThat(begun.keySet()).containsExactly("topic", "resume", "restart");
        assertThat(heldUp).isOne();

        begun.get("topic").complete("");
        assertThat(begun).containsKey("undo");
    }

    @Test
    void theCommandsOfAClusterThatEndsNeverBeginAndHoldUpNoOthers() {
        CompletableFuture<String> running = add(Order.STRICT, "running");
        CompletableFuture<String> waiting = add(Order.STRICT, "waiting");

        queue.cancel();
        add(Order.STRICT, "new");
        add(Order.STRICT, "newer");
        begun.get("running").complete("");

        assertThat(running).isCancelled();
        assertThat(waiting).isCancelled();
        assertThat(begun.keySet()).containsExactly("running", "new");
    }

    @Test
    void aFullQueueRefusesWithASentence() {
        for (int i = 0; i <= CommandQueue.WAITING_MAX; i++) {
            assertThat(add(Order.STRICT, "command " + i)).isNotDone();
        }

        assertThatThrownBy(add(Order.STRICT, "one more")::join).hasMessageContaining("still busy");
    }
}
