package dev.vitrine.picture.frames.grid;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The content of one row of the grid: one partition, or the empty partitions of a large topic
/// folded together.
record GridLine(TopicView topic, int topicIndex, List<PartitionView> partitions) {

    /// A topic with more partitions may fold.
    private static final int UNFOLDED_MAX = 12;

    static List<GridLine> of(GridModel model, Predicate<TopicPartition> mayFold) {
        List<GridLine> lines = new ArrayList<>();
        for (int i = 0; i < model.topics().size(); i++) {
            TopicView topic = model.topics().get(i);
            boolean isLarge = topic.partitions().size() > UNFOLDED_MAX;
            List<PartitionView> folded = new ArrayList<>();
            for (PartitionView partition : topic.partitions()) {
                if (isLarge
                        && partition.logEnd() == 0
                        && !partition.isOffline()
                        && mayFold.test(partition.id())) {
                    folded.add(partition);
                } else {
                    lines.add(new GridLine(topic, i, List.of(partition)));
                }
            }
            if (!folded.isEmpty()) {
                lines.add(new GridLine(topic, i, folded));
            }
        }
        return lines;
    }

    boolean isFolded() {
        return partitions.size() > 1;
    }
}
