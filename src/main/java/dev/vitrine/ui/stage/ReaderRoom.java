package dev.vitrine.ui.stage;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.ui.log.MarkNames;

/// How much height the signs of the readers get above and below a row of named cells. The stage
/// takes the first one that leaves the cells high enough.
enum ReaderRoom {
    /// Like [#FLAGS], with a spare line for the words that do not fit into the line of their group.
    ROOMY(24, 22, 18, RecordMeasures.CELL_MAX),
    /// A line for flags above the cells, and a line for each group below them.
    FLAGS(21, 19, 0, 22),
    /// Only a low line for each group.
    TIGHT(0, MarkNames.LINE, 0, 0);

    /// More groups on one partition have no signs.
    static final int GROUPS_MAX = 3;

    private final double flags;
    private final double line;
    private final double spare;
    private final double cellMin;

    ReaderRoom(double flags, double line, double spare, double cellMin) {
        this.flags = flags;
        this.line = line;
        this.spare = spare;
        this.cellMin = cellMin;
    }

    /// The lowest cells for which the signs may take so much room.
    double cellMin() {
        return cellMin;
    }

    /// The height of a group's line.
    double line() {
        return line;
    }

    /// The height above the cells.
    double above(StageContent content) {
        return flags > 0 && content.options().explains(Term.COMMITTED_OFFSET) && isRead(content)
                ? flags
                : 0;
    }

    /// The height of the spare line.
    double spare(StageContent content) {
        return spare > 0 && isRead(content) ? spare : 0;
    }

    /// The height below the offsets and epochs.
    double below(StageContent content) {
        return lines(content) * line + spare(content);
    }

    /// The lines of the groups, and one for the last stable offset. There is always one, for the
    /// words at aborted records and duplicates.
    int lines(StageContent content) {
        int lines = 1;
        for (PartitionView partition : content.partitions()) {
            int held = ReaderMarks.isHeldBack(partition.log(partition.leader())) ? 1 : 0;
            lines =
                    Math.max(
                            lines,
                            held
                                    + Math.max(
                                            1,
                                            content.readingGroups().shown(partition.id()).stream()
                                                    .mapToInt(this::linesOf)
                                                    .sum()));
        }
        return lines + (RightsWords.needsLine(content) ? 1 : 0);
    }

    int linesOf(GroupView group) {
        return group.isShared() && this == ROOMY ? ShareMarks.LINES : 1;
    }

    private static boolean isRead(StageContent content) {
        return content.partitions().stream().anyMatch(each -> groups(content, each.id()) > 0);
    }

    private static int groups(StageContent content, TopicPartition id) {
        return Math.min(GROUPS_MAX, content.readingGroups().of(id).size());
    }
}
