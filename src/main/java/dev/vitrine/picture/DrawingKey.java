package dev.vitrine.picture;

import dev.vitrine.model.projection.snapshot.FrameTraffic;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.clients.StaleBadge;
import dev.vitrine.picture.frames.parts.Countdowns;
import dev.vitrine.picture.logs.Truncation;
import dev.vitrine.picture.playback.VisibleState;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.support.text.Texts;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/// The cache key of a stage drawing: all its inputs except the time. The drawing can be reused
/// while two keys are equal and little time has passed.
///
/// @param parts of the snapshot; unchanged parts are the same objects, so comparing is cheap
/// @param requests of the snapshot; they change more often than its other parts
record DrawingKey(
        List<Object> parts,
        List<Message> requests,
        double width,
        double height,
        double travelMs,
        @Nullable Subject selection,
        RecordHighlight highlight,
        List<Subject> pointedOut,
        Palette palette,
        @Nullable ZoomLevel chosen,
        Locale language) {
    /// How long a drawing stays valid at rest. Tooltips show ages in whole seconds.
    private static final long RESTING_MS = 1_000;

    /// How long a drawing stays valid while it changes with time. Cards show ages in tenths of a
    /// second, and ghosts and stale badges expire.
    private static final long AGEING_MS = 100;

    /// How long a matrix drawing is reused while only values change that the matrix does not show.
    static final long MATRIX_REUSE_MS = 100;

    static DrawingKey of(DrawingInput input, @Nullable ZoomLevel chosen) {
        return of(input, chosen, VisibleState.parts(input.snapshot()), input.snapshot().messages());
    }

    /// A key with only the values that a matrix shows: nodes, clients, groups and the state of the
    /// replicas.
    static DrawingKey ofMatrix(DrawingInput input, @Nullable ZoomLevel chosen) {
        Snapshot now = input.snapshot();
        List<Object> parts = new ArrayList<>();
        parts.add(now.nodes());
        parts.add(now.controller());
        parts.add(now.traffic());
        for (TopicView topic : now.topics()) {
            parts.add(topic.name());
            for (PartitionView partition : topic.partitions()) {
                parts.add(partition.leader());
                parts.add(partition.isr());
                parts.add(partition.replicas());
            }
        }
        for (ClientView client : now.clients()) {
            parts.add(client.name());
            parts.add(client.isHere());
        }
        for (GroupView group : now.groups()) {
            parts.add(group.name());
            parts.add(group.state());
            parts.add(group.members());
        }
        return of(input, chosen, parts, List.of());
    }

    private static DrawingKey of(
            DrawingInput input,
            @Nullable ZoomLevel chosen,
            List<Object> parts,
            List<Message> requests) {
        return new DrawingKey(
                parts,
                requests,
                input.width(),
                input.height(),
                input.travelMs(),
                input.selection(),
                input.highlight(),
                input.pointedOut(),
                input.palette(),
                chosen,
                Texts.locale());
    }

    /// Whether size, selection, zoom and colours are the same, whatever the content.
    boolean hasSameViewAs(DrawingKey other) {
        return equals(
                new DrawingKey(
                        parts,
                        requests,
                        other.width,
                        other.height,
                        other.travelMs,
                        other.selection,
                        other.highlight,
                        other.pointedOut,
                        other.palette,
                        other.chosen,
                        other.language));
    }

    /// How long a drawing of this moment is valid when nothing happens; 0 while something moves.
    static long freshMs(DrawingInput input) {
        Snapshot now = input.snapshot();
        for (FrameTraffic.Held parked : now.traffic().waiting()) {
            if (parked.untilMs() > input.nowMs()) {
                return 0;
            }
        }
        return textsFreshMs(input);
    }

    /// How long the texts and other static parts of a drawing stay valid when nothing happens.
    static long textsFreshMs(DrawingInput input) {
        Snapshot now = input.snapshot();
        boolean ages =
                now.nodes().stream().anyMatch(DrawingKey::isDown)
                        || Countdowns.mayRun(now)
                        || now.clients().stream().anyMatch(DrawingKey::lingers)
                        || now.clients().stream().anyMatch(client -> isStale(client, input))
                        || now.partitions().stream()
                                .flatMap(partition -> partition.logs().stream())
                                .anyMatch(log -> hasGhost(log, input.nowMs()));
        return ages ? AGEING_MS : RESTING_MS;
    }

    private static boolean isStale(ClientView client, DrawingInput input) {
        return StaleBadge.of(input.snapshot(), client.name(), input.nowMs()) != null;
    }

    private static boolean lingers(ClientView client) {
        return !client.delivery().batching().lingering().isEmpty();
    }

    private static boolean isDown(NodeView node) {
        return !node.isUp();
    }

    private static boolean hasGhost(ReplicaView log, long nowMs) {
        return log.ghosts().stream().anyMatch(ghost -> Truncation.isFresh(ghost, nowMs));
    }
}
