package dev.vitrine.cluster.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.engine.broker.Broker;
import dev.vitrine.engine.broker.NodeConfig;
import dev.vitrine.engine.broker.NodeState;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.event.Event;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/// A node that waits for something takes neither time of the processor nor memory.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
class IdleNodeTest extends WithToys {
    /// Takes one frame and no more, and counts how often it is asked for its deadline until that
    /// comes.
    private static final class Counting extends Toy {
        private int asked;

        Counting(NodeConfig config, Environment env, Consumer<Event> events) {
            super(config, env, events);
        }

        @Override
        public void onFrame(long connection, ByteBuffer frame) {
            env.transport().mute(connection);
            deadlineMs = env.clock().nowMs() + 300;
        }

        @Override
        public long onTime() {
            asked++;
            if (env.clock().nowMs() >= deadlineMs) {
                deadlineMs = NEVER;
                note(asked < 50 ? "rested" : "was asked " + asked + " times");
            }
            return deadlineMs;
        }
    }

    @Test
    void itRestsWhileAFrameMayComeInThatItDoesNotWant() throws Exception {
        start(1, Counting::new);
        apply("hold FETCH clients->1");
        try (Plug plug = plug(1)) {
            plug.send("one");
            plug.send("two");
            awaitNote(1, "rested");
        }
    }

    @Test
    void itRestsWhileItsDiskIsAtWork() throws Exception {
        start(
                1,
                (config, env, events) ->
                        new Toy(config, env, events) {
                            @Override
                            public void onFrame(long connection, ByteBuffer frame) {
                                env.storage().replace("it", frame.duplicate());
                                env.transport().send(connection, frame);
                            }
                        });
        apply("slow-disk 1 1000");
        try (Plug plug = plug(1)) {
            long beforeMs = ProcessorTime.ofNode(1).toMillis();
            assertThat(plug.ask("one")).isEqualTo("one");
            assertThat(ProcessorTime.ofNode(1).toMillis() - beforeMs).isLessThan(100);
        }
    }

    @Test
    void itRestsWhileTheTimeStandsStillThoughASocketHasRoomAgain() throws Exception {
        start(
                1,
                (config, env, events) ->
                        new Toy(config, env, events) {
                            @Override
                            public void onFrame(long connection, ByteBuffer frame) {
                                boolean wantsMuch = text(frame).equals("much");
                                env.transport()
                                        .send(
                                                connection,
                                                wantsMuch ? ByteBuffer.allocate(64 << 20) : frame);
                            }
                        });
        try (Plug greedy = plug(1);
                Plug other = plug(1);
                Subscription told = hub.open(100)) {
            greedy.send("much");
            for (int i = 0; i < 50; i++) {
                other.ask("until the socket of the other takes no more");
            }
            cluster.clock().pause();
            greedy.readWhatIsThere();
            told.drain(_ -> {});
            long beforeMs = ProcessorTime.ofNode(1).toMillis();
            assertThat(told.await(Duration.ofMillis(500))).isFalse();
            assertThat(ProcessorTime.ofNode(1).toMillis() - beforeMs).isLessThan(50);
        }
    }

    @Test
    void whatItWasAskedIsNotKept() throws Exception {
        cluster = Cluster.start(ClusterConfig.ofBrokers(1), hub);
        WeakReference<NodeState> answer =
                new WeakReference<>(
                        cluster.running(1)
                                .ask(node -> ((Broker) node).inspect())
                                .get(20, TimeUnit.SECONDS));
        // Its thread has the answer in hand until it turns to something else.
        apply("skew 1 0");
        for (int i = 0; i < 20 && answer.get() != null; i++) {
            System.gc();
        }
        assertThat(answer.get()).isNull();
    }
}
