package dev.vitrine.picture.frames.grid;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.List;

/// What a row of the grid stands for: one partition, or the empty partitions of a large topic.
record GridLine(TopicView topic, List<PartitionView> partitions) {

    /// A topic with more partitions may fold.
    private static final int UNFOLDED_MAX = 12;

    static List<GridLine> of(GridScene scene, boolean folds) {
        List<GridLine> lines = new ArrayList<>();
        for (TopicView topic : scene.topics()) {
            boolean isLarge = folds && topic.partitions().size() > UNFOLDED_MAX;
            List<PartitionView> folded = new ArrayList<>();
            for (PartitionView partition : topic.partitions()) {
                if (isLarge && isIdle(scene, partition)) {
                    folded.add(partition);
                } else {
                    lines.add(new GridLine(topic, List.of(partition)));
                }
            }
            if (!folded.isEmpty()) {
                lines.add(new GridLine(topic, folded));
            }
        }
        return lines;
    }

    /// A partition without a leader keeps its row, and so does the selected one.
    private static boolean isIdle(GridScene scene, PartitionView partition) {
        TopicPartition id = partition.id();
        return partition.logEnd() == 0
                && !partition.isOffline()
                && !scene.isSelected(new Subject.OfPartition(id.topic(), id.partition()));
    }

    boolean isFolded() {
        return partitions.size() > 1;
    }

    boolean isOfSameTopic(GridLine other) {
        return topic.name().equals(other.topic.name());
    }
}
