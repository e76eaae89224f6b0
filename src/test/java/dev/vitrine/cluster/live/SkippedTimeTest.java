package dev.vitrine.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.time.TimeKeeper;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.Workload;
import dev.vitrine.engine.broker.Broker;
import dev.vitrine.engine.event.Event;

import org.apache.kafka.common.utils.internals.KafkaThread;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.ByteBuffer;
import java.nio.channels.Selector;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/// Time is skipped while all threads wait, and not past a thread that has not had its turn or a
/// frame that has not arrived.
class SkippedTimeTest extends WithToys {
    /// Enough attempts to skip a second in an idle cluster.
    private static final int ATTEMPTS = 200;

    private Runnable wakeClients = () -> {};
    private Workload workload;

    @AfterEach
    void stopClients() {
        if (workload != null) {
            workload.abort();
        }
    }

    private void attempt() {
        LockSupport.parkNanos(2 * TimeSkipper.QUIET_NANOS);
        cluster.skipIdleTime(wakeClients);
    }

    private void skipUntil(BooleanSupplier isDone) {
        while (!isDone.getAsBoolean()) {
            assertThat(Thread.interrupted()).as("the test's time is over").isFalse();
            attempt();
        }
    }

    private void skipAtLeast(long ms) {
        long wantedMs = cluster.clock().skippedMs() + ms;
        skipUntil(() -> cluster.clock().skippedMs() >= wantedMs);
    }

    /// @return how much time they have skipped
    private long attempts() {
        long beforeMs = cluster.clock().skippedMs();
        for (int i = 0; i < ATTEMPTS; i++) {
            attempt();
        }
        return cluster.clock().skippedMs() - beforeMs;
    }

    @Test
    void itIsSkippedAlsoBesideNodesThatArePausedOrDown() throws Exception {
        start(3, Toy::new);
        apply("pause 1");
        apply("kill 2");
        skipAtLeast(4 * TimeKeeper.LEAD_MS);
    }

    @Test
    void noSkipPassesTheDeadlineOfANode() throws Exception {
        start(1, Toy::new);
        Toy toy = toys.get(1);
        for (int i = 0; i < 20; i++) {
            long dueMs = cluster.clock().nowMs() + 2 * TimeSkipper.ROUND_MS + i;
            LiveNode.answer(cluster.running(1).ask(_ -> toy.deadlineMs = dueMs));
            while (!toy.notes().contains("due at " + dueMs)) {
                long beforeMs = cluster.clock().nowMs();
                long skippedMs = cluster.clock().skippedMs();
                attempt();
                if (!toy.notes().contains("due at " + dueMs)) {
                    // Both readings are rounded down.
                    assertThat(cluster.clock().skippedMs() - skippedMs)
                            .isLessThanOrEqualTo(Math.max(0, dueMs - beforeMs) + 1);
                }
            }
        }
    }

    @Test
    void nothingIsSkippedWhileANodeWorks() throws Exception {
        CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        start(
                2,
                (config, env, events) ->
                        new Toy(config, env, events) {
                            @Override
                            public void onFrame(long connection, ByteBuffer frame) {
                                note("works");
                                mayEnd.join();
                            }
                        });
        try (Plug plug = plug(1)) {
            plug.send("work");
            awaitNote(1, "works");
            assertThat(attempts()).isZero();
        } finally {
            mayEnd.complete(null);
        }
        skipAtLeast(TimeKeeper.LEAD_MS);
    }

    /// Node 2 has connected to node 1, and has got an answer.
    ///
    /// @return the client that tells node 2 what to do
    private Plug startTalkers() throws Exception {
        start(2, Talker::new);
        Plug hand = plug(2);
        hand.ask("connect");
        hand.ask("fetch");
        awaitNote(2, "answered 1");
        return hand;
    }

    /// Node 1 gets the request, and node 2 the answer.
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void nothingIsSkippedWhileAFrameIsInASocket(int receiver) throws Exception {
        try (Plug hand = startTalkers();
                LateSockets _ =
                        new LateSockets(cluster.running(receiver), each -> !each.isClients())) {
            hand.ask("fetch");

            assertThat(attempts()).isZero();
            assertThat(toys.get(2).notes()).doesNotContain("answered 2");
        }
        awaitNote(2, "answered 2");
        skipAtLeast(TimeKeeper.LEAD_MS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pause 1",
                "kill 1",
                "cut 1 2",
                "cut-one-way 1 2",
                "cut-one-way 2 1",
                "cut 1 2, kill 1",
                "cut 1 2, kill 1, restart 1",
                "hold FETCH 2->1"
            })
    void aFrameThatAFaultHoldsBackPreventsNoSkip(String faults) throws Exception {
        try (Plug hand = startTalkers()) {
            for (String each : faults.split(", ", -1)) {
                apply(each);
            }
            hand.ask("fetch");
            skipAtLeast(4 * TimeKeeper.LEAD_MS);

            hand.ask("connect");
            hand.ask("fetch");
            skipAtLeast(4 * TimeKeeper.LEAD_MS);
        }
    }

    @Test
    void framesThatWereLostWithANodePreventNoSkip() throws Exception {
        try (Plug hand = startTalkers()) {
            apply("pause 1");
            hand.ask("fetch");
            hand.ask("connect");
            hand.ask("fetch");
            apply("pause 2");
            apply("kill 1");
            apply("restart 1");
            skipAtLeast(4 * TimeKeeper.LEAD_MS);

            apply("resume 2");
            skipAtLeast(4 * TimeKeeper.LEAD_MS);
        }
    }

    @Test
    void aConnectionThatClosedBeforeItWasAcceptedPreventsNoSkip() throws Exception {
        try (Plug hand = startTalkers()) {
            apply("pause 1");
            hand.ask("connect");
            hand.ask("fetch");
            hand.ask("close");
            apply("resume 1");
            skipAtLeast(4 * TimeKeeper.LEAD_MS);
        }
    }

    /// Starts a broker and one of Kafka's clients, `app`, which does not give up a request. Returns
    /// when the broker has got its first request for records.
    private void startApp(String kind) throws InterruptedException {
        ClusterConfig config =
                ClusterConfig.ofBrokers(1)
                        .withSettings(Map.of("group.initial.rebalance.delay.ms", "0"));
        cluster = Cluster.start(config, hub, Broker::new);
        cluster.awaitReady(Duration.ofMinutes(1));
        workload =
                new Workload(cluster::bootstrap, cluster.clientClock(), cluster::publishOfClient);
        wakeClients = workload::wakeClients;
        workload.administrator().createTopic("orders", 1, 1, Map.of());
        ConsumerPlan consumer =
                ConsumerPlan.of("app", "kitchen", "orders").with("request.timeout.ms", "100000");
        switch (kind) {
            case "producer" -> {
                workload.startProducer(
                        ProducerPlan.of("app", "orders")
                                .with("request.timeout.ms", "100000")
                                .with("delivery.timeout.ms", "200000"));
                workload.send("app", 1);
            }
            case "share" -> workload.startConsumer(consumer.with(ConsumerPlan.Share.AUTOMATIC));
            default -> workload.startConsumer(consumer.with("group.protocol", kind));
        }
        heard.await(
                Event.RequestReceived.class,
                each ->
                        each.clientId().equals("app")
                                && each.api().matches("Produce|(Share)?Fetch"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"producer", "classic", "consumer", "share"})
    @Tag("slow")
    void nothingIsSkippedWhileTheRequestOfAClientIsInASocket(String kind) throws Exception {
        startApp(kind);
        try (LateSockets late =
                new LateSockets(cluster.running(1), each -> each.client().equals("app"))) {
            if (kind.equals("producer")) {
                workload.send("app", 1);
            }
            while (!late.holdsBytes()) {
                assertThat(Thread.interrupted()).as("the test's time is over").isFalse();
                attempt();
            }

            assertThat(attempts()).isZero();
        }
        skipAtLeast(4 * TimeKeeper.LEAD_MS);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "pause 1",
                "cut app 1",
                "cut-one-way 1 app",
                "cut-one-way app 1",
                "hold PRODUCE app->1"
            })
    @Tag("slow")
    void aRequestOfAClientThatAFaultHoldsBackPreventsNoSkip(String fault) throws Exception {
        startApp("producer");
        apply(fault);
        workload.send("app", 1);

        skipAtLeast(40 * TimeKeeper.LEAD_MS);
    }

    @Test
    void nothingIsSkippedWhileAClientComputes() throws Exception {
        start(1, Toy::new);
        AtomicBoolean mayEnd = new AtomicBoolean();
        startClient(() -> {
            while (!mayEnd.get()) {
                Thread.onSpinWait();
            }
            return true;
        });
        try {
            assertThat(attempts()).isZero();
        } finally {
            mayEnd.set(true);
        }
        skipAtLeast(TimeKeeper.LEAD_MS);
    }

    /// A client that gets no processor looks like one that is not woken up.
    @Test
    void clientAtItsSocketsMustHaveATurnInEachRound() throws Exception {
        start(1, Toy::new);
        try (Selector sockets = Selector.open()) {
            startClient(() -> {
                while (sockets.isOpen()) {
                    sockets.select();
                    cluster.clientClock().nowMs();
                }
                return true;
            });
            assertThat(attempts()).isLessThanOrEqualTo(TimeSkipper.ROUND_MS);
            wakeClients = sockets::wakeup;
            skipAtLeast(4 * TimeKeeper.LEAD_MS);
        }
    }

    @Test
    void skipsStayCloseToAClientWithATimerInRealTime() throws Exception {
        start(1, Toy::new);
        CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        startClient(() -> mayEnd.get(1, TimeUnit.HOURS));
        try {
            assertThat(attempts()).isLessThanOrEqualTo(TimeKeeper.LEAD_MS);
        } finally {
            mayEnd.complete(null);
        }
    }

    /// Returns when the client has read the clock.
    private void startClient(Callable<?> work) throws Exception {
        CompletableFuture<Long> began = new CompletableFuture<>();
        FutureTask<?> task =
                new FutureTask<>(() -> {
                    began.complete(cluster.clientClock().nowMs());
                    return work.call();
                });
        KafkaThread.daemon("client", task).start();
        began.get();
    }
}
