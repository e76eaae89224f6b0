package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.RequestOutcome;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Timeline;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;

/// Tracks requests and their outcomes. A connection has one request in flight, because Kafka mutes
/// it until the response. So a new request shows that the previous request needed no response.
public final class MessagesFold implements Copyable {
    private static final long STILL_WAITING = -1;

    /// The combined capacity of the two lanes.
    private static final int FRESH_BEATS_MAX = 2 * SnapshotLimits.MESSAGES_MAX;

    private final Lane ofClients = new Lane();
    private final Lane ofNodes = new Lane();
    private final SequencedMap<ClientsFold.Wire, Cell> waiting = new LinkedHashMap<>();
    private final Deque<Cell> freshBeats = new ArrayDeque<>();
    private final HeartbeatFold beats = new HeartbeatFold();
    private final RequestRateFold flow = new RequestRateFold();
    private Timeline timeline = Timeline.EMPTY;
    private long nextSeq;

    public void requested(Event.RequestReceived event, List<TopicPartition> about) {
        boolean ofNode = event.fromNode() != Event.OUTSIDE;
        if (!ofNode && ClientsFold.isHidden(event.clientId())) {
            return;
        }
        flow.requested(event.node(), ofNode, event.atMs());
        ClientsFold.Wire wire = new ClientsFold.Wire(event.node(), event.connection());
        end(wire, event.atMs(), RequestOutcome.UNANSWERED, null);
        Cell cell =
                new Cell(
                        ofNode ? ofNodes : ofClients,
                        new Message(
                                nextSeq++,
                                ofNode ? "broker " + event.fromNode() : event.clientId(),
                                event.fromNode(),
                                event.node(),
                                event.api(),
                                event.version(),
                                event.connection(),
                                event.correlationId(),
                                event.subject(),
                                about,
                                event.bytes(),
                                0,
                                0,
                                event.atMs(),
                                RequestOutcome.WAITING,
                                STILL_WAITING,
                                "",
                                false));
        cell.lane.add(cell, event.atMs());
        if (waiting.size() < SnapshotLimits.CONNECTIONS_MAX) {
            waiting.put(wire, cell);
        }
    }

    public void answered(Event.ResponseSent event) {
        ClientsFold.Wire wire = new ClientsFold.Wire(event.node(), event.connection());
        end(
                wire,
                event.atMs(),
                event.bytes() == 0 ? RequestOutcome.UNANSWERED : RequestOutcome.ANSWERED,
                event);
    }

    public void disconnected(int node, long connection, long atMs) {
        end(new ClientsFold.Wire(node, connection), atMs, RequestOutcome.CUT, null);
    }

    public void nodeEnded(int node, long atMs) {
        List<ClientsFold.Wire> cut =
                waiting.keySet().stream().filter(wire -> wire.node() == node).toList();
        for (ClientsFold.Wire wire : cut) {
            end(wire, atMs, RequestOutcome.CUT, null);
        }
    }

    /// Moves older heartbeats out of the lanes, and merges them in `HeartbeatFold`.
    public void timePassed(long atMs) {
        for (Cell cell = freshBeats.peekFirst();
                cell != null && cell.message.endedAtMs() <= atMs - SnapshotLimits.BEAT_FRESH_MS;
                cell = freshBeats.peekFirst()) {
            freshBeats.removeFirst();
            if (cell.lane.remove(cell)) {
                beats.add(cell.message);
            }
        }
    }

    private void end(
            ClientsFold.Wire wire,
            long atMs,
            RequestOutcome outcome,
            Event.@Nullable ResponseSent answer) {
        Cell cell = waiting.remove(wire);
        if (cell == null) {
            return;
        }
        Message was = cell.message;
        Message ended =
                new Message(
                        was.seq(),
                        was.from(),
                        was.fromNode(),
                        was.to(),
                        was.api(),
                        was.version(),
                        was.connection(),
                        was.correlationId(),
                        was.subject(),
                        was.about(),
                        was.requestBytes(),
                        answer == null ? 0 : answer.bytes(),
                        answer == null ? 0 : answer.recordBytes(),
                        was.atMs(),
                        outcome,
                        atMs,
                        answer == null ? "" : answer.error(),
                        answer != null && answer.injected());
        cell.message = ended;
        cell.lane.view = null;
        if (ended.isError()) {
            flow.failed(ended.to(), atMs);
        } else if (ended.isBeat()) {
            freshBeats.addLast(cell);
            if (freshBeats.size() > FRESH_BEATS_MAX) {
                freshBeats.removeFirst();
            }
        }
    }

    public List<Message> ofClients() {
        return ofClients.view();
    }

    public List<Message> ofNodes() {
        return ofNodes.view();
    }

    @SuppressWarnings("ReferenceEquality") // An unchanged part is the same object.
    public Timeline timeline(List<Timeline.LifeChange> lives) {
        List<Timeline.Beats> runs = beats.view();
        List<Timeline.Flow> flows = flow.view();
        if (runs != timeline.beats() || flows != timeline.flow() || lives != timeline.lives()) {
            timeline = new Timeline(runs, flows, lives);
        }
        return timeline;
    }

    /// Marks the client requests as sampled for one second, because the event reader lagged and
    /// missed requests.
    public void someAreMissing(long nowMs) {
        ofClients.sampledUntilMs = nowMs + Lane.SECOND_MS;
    }

    /// Whether client requests were missed within the last second, or dropped before they were a
    /// second old.
    public boolean isSampled(long nowMs) {
        return nowMs <= ofClients.sampledUntilMs;
    }

    private static final class Cell implements Copyable {
        final Lane lane;
        Message message;

        Cell(Lane lane, Message message) {
            this.lane = lane;
            this.message = message;
        }
    }

    private static final class Lane implements Copyable {
        private static final long SECOND_MS = 1_000;

        /// The messages by sequence number, which is also the order of arrival.
        final Map<Long, Cell> cells = new LinkedHashMap<>();

        @Nullable List<Message> view = List.of();
        long sampledUntilMs = Long.MIN_VALUE;

        void add(Cell cell, long nowMs) {
            cells.put(cell.message.seq(), cell);
            view = null;
            if (cells.size() > SnapshotLimits.MESSAGES_MAX) {
                Iterator<Cell> all = cells.values().iterator();
                Cell oldest = all.next();
                all.remove();
                if (nowMs - oldest.message.atMs() < SECOND_MS) {
                    sampledUntilMs = nowMs + SECOND_MS;
                }
            }
        }

        /// @return whether the lane still contained the cell
        boolean remove(Cell cell) {
            boolean was = cells.remove(cell.message.seq()) != null;
            if (was) {
                view = null;
            }
            return was;
        }

        List<Message> view() {
            List<Message> made = view;
            if (made == null) {
                made = cells.values().stream().map(cell -> cell.message).toList();
                view = made;
            }
            return made;
        }
    }
}
