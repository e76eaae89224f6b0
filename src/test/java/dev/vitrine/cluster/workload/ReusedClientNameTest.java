package dev.vitrine.cluster.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

/// A client starts under the name of one that is still stopping. The end of the old client must be
/// reported first, or the window shows the new one as stopped.
final class ReusedClientNameTest {
    private static final String NAME = "shop";
    private static final long LOOK_MS = 5;

    /// The states of a thread that has ended, or that waits for another thread.
    private static final Set<Thread.State> AT_REST =
            Set.of(Thread.State.TERMINATED, Thread.State.WAITING, Thread.State.TIMED_WAITING);

    private final List<Class<?>> reported = new CopyOnWriteArrayList<>();
    private final CompletableFuture<Void> endBegan = new CompletableFuture<>();
    private final CompletableFuture<Void> endMayFinish = new CompletableFuture<>();

    enum Case {
        STOPPED_PRODUCER,
        CRASHED_PRODUCER,
        PRODUCER_THAT_ENDS_BY_ITSELF,
        STOPPED_CONSUMER,
        CRASHED_CONSUMER,
        CONSUMER_THAT_ENDS_BY_ITSELF
    }

    @ParameterizedTest
    @EnumSource
    void oldClientEndsBeforeTheNewOneStarts(Case tried) throws IOException, InterruptedException {
        try (ServerSocket silent = new ServerSocket(0, 0, InetAddress.ofLiteral("127.0.0.1"));
                Workload workload =
                        new Workload(
                                () -> "127.0.0.1:" + silent.getLocalPort(),
                                System::currentTimeMillis,
                                this::report)) {
            Thread ending = Thread.ofPlatform().start(startOldClient(tried, workload));
            endBegan.join();

            Thread starting =
                    Thread.ofPlatform()
                            .start(() -> workload.startProducer(ProducerPlan.of(NAME, "orders")));
            while (!AT_REST.contains(starting.getState())) {
                starting.join(LOOK_MS);
            }
            endMayFinish.complete(null);
            starting.join();
            ending.join();

            assertThat(reported)
                    .containsExactly(
                            Event.ClientStarted.class,
                            Event.ClientStopped.class,
                            Event.ClientStarted.class);
            assertThat(workload.clients()).containsExactly(NAME);
        }
    }

    /// Returns the action that ends the client. Its own `stop` bypasses the workload, like an
    /// error.
    private static Runnable startOldClient(Case tried, Workload workload) {
        Runnable ownEnd =
                switch (tried) {
                    case STOPPED_PRODUCER, CRASHED_PRODUCER, PRODUCER_THAT_ENDS_BY_ITSELF ->
                            workload.startProducer(ProducerPlan.of(NAME, "orders"))::stop;
                    case STOPPED_CONSUMER, CRASHED_CONSUMER, CONSUMER_THAT_ENDS_BY_ITSELF ->
                            workload.startConsumer(ConsumerPlan.of(NAME, "billing", "orders"))
                                    ::stop;
                };
        return switch (tried) {
            case STOPPED_PRODUCER, STOPPED_CONSUMER -> () -> workload.stop(NAME);
            case CRASHED_PRODUCER, CRASHED_CONSUMER -> () -> workload.crash(NAME);
            case PRODUCER_THAT_ENDS_BY_ITSELF, CONSUMER_THAT_ENDS_BY_ITSELF -> ownEnd;
        };
    }

    /// Holds back the report of the first client's end.
    private void report(Event event) {
        if (event instanceof Event.ClientStopped) {
            endBegan.complete(null);
            endMayFinish.join();
        }
        if (event instanceof Event.ClientStarted || event instanceof Event.ClientStopped) {
            reported.add(event.getClass());
        }
    }
}
