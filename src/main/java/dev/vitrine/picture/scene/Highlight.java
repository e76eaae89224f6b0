package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The highlighted subjects of the stage: the selection, or for a selected request its sender, its
/// broker and its partitions.
///
/// @param request the selected request, as long as the snapshot has it
public record Highlight(List<Subject> subjects, @Nullable Message request) {
    public static Highlight of(Snapshot snapshot, @Nullable Subject selection) {
        if (selection == null) {
            return new Highlight(List.of(), null);
        }
        Message request =
                selection instanceof Subject.OfMessage(long seq) ? snapshot.message(seq) : null;
        if (request == null) {
            return new Highlight(List.of(selection), null);
        }
        List<Subject> subjects = new ArrayList<>();
        subjects.add(
                request.fromNode() == Event.OUTSIDE
                        ? new Subject.OfClient(request.from())
                        : new Subject.OfNode(request.fromNode()));
        subjects.add(new Subject.OfNode(request.to()));
        for (TopicPartition id : request.about()) {
            subjects.add(new Subject.OfPartition(id.topic(), id.partition()));
        }
        return new Highlight(List.copyOf(subjects), request);
    }

    public boolean has(Subject subject) {
        return subjects.contains(subject);
    }

    /// Whether a replica, its partition or its topic is highlighted.
    public boolean hasPart(Subject.OfReplica replica) {
        return !subjects.isEmpty()
                && (has(replica)
                        || has(new Subject.OfPartition(replica.topic(), replica.partition()))
                        || has(new Subject.OfTopic(replica.topic())));
    }
}
