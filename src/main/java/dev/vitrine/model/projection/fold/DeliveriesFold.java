package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.SentRecord;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Batching;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Delivery;
import dev.vitrine.model.projection.snapshot.Delivery.Attempt;
import dev.vitrine.model.projection.snapshot.Delivery.Result;
import dev.vitrine.model.projection.snapshot.FrameTraffic.Held;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.UnknownOutcome;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Follows the Produce requests of the app's producers, see [Delivery].
///
/// A producer reports its totals a little later than a broker reports the request. So each of the
/// two events can begin a send.
public final class DeliveriesFold implements Copyable {
    /// The maximum number of a producer's newest records whose keys and contents are kept.
    private static final int RECORDS_MAX = 16;

    /// A producer repeats its request to the same broker until this error ends.
    private static final String TOO_FEW_REPLICAS = "NOT_ENOUGH_REPLICAS";

    /// The error while the previous transaction is still ending. It passes quickly, and does not
    /// count as a failure.
    private static final String NOT_READY = "CONCURRENT_TRANSACTIONS";

    private final TopicsFold topics;
    private final Map<String, Producer> producers = new TreeMap<>();
    private final Set<Integer> paused = new TreeSet<>();

    public DeliveriesFold(TopicsFold topics) {
        this.topics = topics;
    }

    public void started(Event.ClientStarted event) {
        Producer before = producers.remove(event.client());
        if (event.kind() == Event.ClientKind.PRODUCER
                && producers.size() < SnapshotLimits.CLIENTS_MAX) {
            Producer producer = new Producer(event.topics(), event.settings().containsKey("rate"));
            if (before != null) {
                // A producer that starts again continues its totals.
                producer.sent = before.sent;
                producer.done = before.sent;
                producer.failed = before.failed;
                producer.batching.continueAfter(before.batching);
            }
            producers.put(event.client(), producer);
        }
    }

    public void progressed(Event.ProducerProgressed event) {
        Producer producer = producers.get(event.client());
        if (producer != null) {
            producer.progressed(event);
        }
    }

    public void requested(Event.RequestReceived event, List<TopicPartition> about) {
        Producer producer = producer(event.clientId(), RequestApi.of(event.api()));
        if (producer != null) {
            producer.batching.requested(event);
            producer.requested(event.node(), event.connection(), about.stream().sorted().toList());
        }
    }

    public void answered(Event.ResponseSent event) {
        Producer producer = producer(event.clientId(), RequestApi.of(event.api()));
        if (producer != null && !producer.usesAnother(event.node(), event.connection())) {
            producer.answered(event);
            Attempt last = producer.current(event.node());
            if (last != null && last.result() == Result.REFUSED) {
                producer.put(last.ledBy(otherLeader(last)));
            }
        }
    }

    private int otherLeader(Attempt refused) {
        List<Integer> leaders =
                topics.view().stream()
                        .flatMap(topic -> topic.partitions().stream())
                        .filter(each -> refused.partitions().contains(each.id()))
                        .map(PartitionView::leader)
                        .distinct()
                        .toList();
        return leaders.size() == 1 && leaders.getFirst() != refused.node()
                ? leaders.getFirst()
                : Attempt.UNKNOWN;
    }

    /// Records the offset of a duplicate batch in the retry that sent it. The event names no
    /// producer, so it is ignored unless exactly one producer matches.
    public void duplicateReceived(Event.DuplicateBatchReceived event) {
        List<TopicPartition> about = List.of(new TopicPartition(event.topic(), event.partition()));
        Map<Producer, Attempt> waiting = new HashMap<>();
        for (Producer producer : producers.values()) {
            Attempt last = producer.current(event.node());
            if (last != null
                    && last.result() == Result.WAITING
                    && last.isRepeat()
                    && last.partitions().equals(about)) {
                waiting.put(producer, last);
            }
        }
        if (waiting.size() == 1) {
            waiting.forEach((producer, last) -> producer.put(last.knownAt(event.baseOffset())));
        }
    }

    /// Handles a request or response that will never arrive.
    public void lost(Held frame) {
        Producer producer = producer(frame.client(), RequestApi.of(frame.apiKey()));
        if (producer == null) {
            return;
        }
        if (frame.isAnswer()) {
            producer.answerLost(frame.from());
        } else {
            producer.requestLost(frame.to(), ledBy(frame.to(), producer.topics));
        }
    }

    public void disconnected(int node, long connection) {
        for (Producer producer : producers.values()) {
            Long used = producer.connections.get(node);
            if (used != null && used == connection) {
                producer.unanswered(node);
            }
        }
    }

    public void nodePaused(Event.NodePaused event) {
        if (event.paused()) {
            paused.add(event.node());
        } else {
            paused.remove(event.node());
        }
    }

    public void nodeEnded(int node) {
        boolean wasPaused = paused.remove(node);
        for (Producer producer : producers.values()) {
            producer.unanswered(node);
            // A paused broker reports no requests.
            if (wasPaused && producer.waitsOnlyFor(node)) {
                List<TopicPartition> about = ledBy(node, producer.topics);
                producer.end(new Attempt(node, about, Result.UNANSWERED, "", 1));
            }
        }
    }

    public void nodeStarted(int node) {
        producers.values().forEach(producer -> producer.nodeStarted(node));
    }

    Delivery of(String client) {
        Producer producer = producers.get(client);
        return producer == null ? Delivery.NONE : producer.view();
    }

    private @Nullable Producer producer(String client, RequestApi api) {
        return api == RequestApi.PRODUCE ? producers.get(client) : null;
    }

    /// The partitions of the named topics that the node leads. They stand in for the partitions of
    /// a lost request, which no broker has read.
    private List<TopicPartition> ledBy(int node, List<String> names) {
        return topics.view().stream()
                .filter(topic -> names.contains(topic.name()))
                .flatMap(topic -> topic.partitions().stream())
                .filter(each -> each.leader() == node)
                .map(PartitionView::id)
                .toList();
    }

    private static final class Producer implements Copyable {
        final List<String> topics;

        /// Whether the producer sends continuously. Then a send may never end, so a success clears
        /// the earlier failures.
        final boolean hasRate;

        final List<Attempt> attempts = new ArrayList<>();

        /// The connection of the newest request, by broker.
        final Map<Integer, Long> connections = new TreeMap<>();

        /// The newest records, keyed by record number. The numbers start at 1.
        final TreeMap<Long, SentRecord> newest = new TreeMap<>();

        final Batching.Fold batching = new Batching.Fold();

        List<Event.PendingRecords> piles = List.of();
        boolean isPaused;
        long sent;
        long done;
        long failed;

        /// `before` counts the records that precede those of the [Delivery]. `failedBefore` counts
        /// the records that failed before this send.
        long before;

        long failedBefore;
        boolean isOver = true;
        @Nullable Delivery view;

        Producer(List<String> topics, boolean hasRate) {
            this.topics = topics;
            this.hasRate = hasRate;
        }

        private void begin() {
            if (isOver) {
                isOver = false;
                attempts.clear();
                before = done;
                failedBefore = failed;
            }
            view = null;
        }

        void progressed(Event.ProducerProgressed event) {
            if (event.sent() > sent) {
                begin();
            }
            batching.progressed(event);
            piles = event.piles();
            isPaused = event.paused();
            sent = event.sent();
            done = event.acknowledged() + event.failed();
            failed = event.failed();
            isOver = event.pending() == 0;
            if (!isOver && attempts.stream().noneMatch(each -> each.result().isFailure())) {
                before = attempts.stream().anyMatch(Attempt::isRepeat) ? before : done;
            }
            event.newest().forEach(each -> newest.put(each.number(), each));
            while (newest.size() > RECORDS_MAX) {
                newest.pollFirstEntry();
            }
            view = null;
        }

        void requested(int node, long connection, List<TopicPartition> about) {
            begin();
            if (usesAnother(node, connection)) {
                // A broker reads nothing while a response is due, so it may not have noticed that
                // the old connection closed.
                unanswered(node);
            }
            connections.put(node, connection);
            Attempt last = current(node);
            boolean hasError = last != null && last.result().isError();
            if (last != null && hasError && last.error().startsWith(TOO_FEW_REPLICAS)) {
                put(last.asTry(Attempt.MANY));
            } else if (!hasError) {
                int number = Math.max(numberAt(node, about), last == null ? 1 : last.number());
                put(new Attempt(node, about, Result.WAITING, "", number));
            }
        }

        /// Whether the producer's newest request to the broker used a different connection.
        boolean usesAnother(int node, long connection) {
            return connections.getOrDefault(node, connection) != connection;
        }

        private int numberAt(int node, List<TopicPartition> about) {
            long failures =
                    attempts.stream()
                            .filter(each -> each.result().isFailure())
                            .filter(each -> each.node() != node || each.result().isBroken())
                            .filter(each -> !Collections.disjoint(each.partitions(), about))
                            .mapToInt(Attempt::number)
                            .max()
                            .orElse(0);
            return (int) Math.min(Attempt.MANY, failures + 1);
        }

        void answered(Event.ResponseSent event) {
            Attempt last = current(event.node());
            if (last == null || (event.error().equals(NOT_READY) && !event.injected())) {
                return;
            }
            if (event.bytes() == 0) {
                // With acks=0 no answer is due.
                attempts.remove(last);
                view = null;
            } else if (event.hasError()) {
                Result result =
                        UnknownOutcome.isUnknownAfter(event.error())
                                ? Result.UNCONFIRMED
                                : Result.REFUSED;
                put(last.with(result, "").withError(event.error(), event.injected()));
            } else if (hasRate) {
                attempts.removeIf(
                        each -> !Collections.disjoint(each.partitions(), last.partitions()));
                put(last.with(Result.STORED, "").asTry(1));
            } else {
                put(last.with(Result.STORED, ""));
            }
        }

        void requestLost(int node, List<TopicPartition> about) {
            begin();
            if (attempts.stream().anyMatch(each -> isBrokenAt(each, node))) {
                attempts.remove(current(node));
            } else {
                end(new Attempt(node, about, Result.REQUEST_LOST, "", numberAt(node, about)));
            }
        }

        void answerLost(int node) {
            Attempt last = current(node);
            if (last != null) {
                end(last.with(Result.ANSWER_LOST, last.error()));
            }
        }

        void unanswered(int node) {
            Attempt last = current(node);
            if (last != null && last.result() == Result.WAITING) {
                end(last.with(Result.UNANSWERED, ""));
            }
        }

        /// Whether the producer has pending records but no attempt, and has only ever written to
        /// this broker.
        boolean waitsOnlyFor(int node) {
            return !isOver && attempts.isEmpty() && connections.keySet().equals(Set.of(node));
        }

        /// Drops the broken attempts at a restarted broker if the send is over, because they no
        /// longer explain anything.
        void nodeStarted(int node) {
            if (isOver && attempts.removeIf(each -> isBrokenAt(each, node))) {
                attempts.replaceAll(each -> each.asTry(1));
                view = null;
            }
        }

        private static boolean isBrokenAt(Attempt attempt, int node) {
            return attempt.node() == node && attempt.result().isBroken();
        }

        /// The attempt on the open connection to a broker, or null if there is none.
        private @Nullable Attempt current(int node) {
            for (Attempt each : attempts) {
                if (each.node() == node && !each.result().isBroken()) {
                    return each;
                }
            }
            return null;
        }

        private void put(Attempt next) {
            attempts.remove(current(next.node()));
            attempts.add(next);
            view = null;
        }

        private void end(Attempt broken) {
            attempts.removeIf(each -> each.node() == broken.node());
            attempts.add(broken);
            view = null;
        }

        Delivery view() {
            Delivery made = view;
            if (made == null) {
                List<SentRecord> first = new ArrayList<>();
                for (long number = before + 1; newest.containsKey(number); number++) {
                    first.add(newest.get(number));
                }
                made =
                        new Delivery(
                                AttemptOrder.of(attempts),
                                Math.max(0, sent - before),
                                List.copyOf(first),
                                List.copyOf(newest.values()),
                                failed > failedBefore,
                                batching.view(),
                                piles,
                                isPaused);
                view = made;
            }
            return made;
        }
    }
}
