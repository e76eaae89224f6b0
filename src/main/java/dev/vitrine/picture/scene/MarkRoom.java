package dev.vitrine.picture.scene;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.picture.logs.MarkNames;
import dev.vitrine.picture.signs.LogLines;

/// The choices for the height of the consumers' signs above and below a row of named cells. The
/// stage takes the first choice that leaves the cells high enough.
public enum MarkRoom {
    /// Like [#FLAGS], with a spare line for notes that do not fit into the line of their group.
    ROOMY(24, 22, 18, MarkRoom.CELL_MAX),
    /// A line for flags above the cells, and a line for each group below them.
    FLAGS(21, 19, 0, 22),
    /// Only a low line for each group.
    TIGHT(0, MarkNames.LINE, 0, 0);

    /// The height of a cell on a stage with enough room, and none to spare.
    public static final double CELL_MAX = 28;

    /// The number of lines that a share group needs in full.
    public static final int SHARE_LINES = 4;

    private final double flags;
    private final double line;
    private final double spare;
    private final double cellMin;

    MarkRoom(double flags, double line, double spare, double cellMin) {
        this.flags = flags;
        this.line = line;
        this.spare = spare;
        this.cellMin = cellMin;
    }

    /// The minimum height of the cells for this choice.
    public double cellMin() {
        return cellMin;
    }

    public LogLines of(StageScene scene) {
        boolean hasEpochs =
                scene.willColourEpochs()
                        && scene.partitions().stream().anyMatch(each -> each.replicas().size() > 1);
        return new LogLines(
                above(scene),
                LogLines.OFFSETS,
                hasEpochs ? MarkNames.LINE : 0,
                scene.chapterRefersTo(Sign.TIMES) ? LogLines.TIMES : 0,
                line,
                lines(scene),
                isRead(scene) ? spare : 0,
                linesOfShareGroup(),
                false,
                false);
    }

    /// The height above the cells.
    public double above(StageScene scene) {
        return flags > 0 && scene.willShow(Sign.COMMITTED) && isRead(scene) ? flags : 0;
    }

    /// The number of lines below the cells: for the groups, the last stable offset and the ACLs. At
    /// least one, for the notes at aborted records and duplicates.
    public int lines(StageScene scene) {
        int lines = 1;
        for (PartitionView partition : scene.partitions()) {
            boolean hasStable =
                    scene.willExplain(Term.LAST_STABLE_OFFSET)
                            && (scene.chapterRefersTo(Sign.LAST_STABLE_OFFSET)
                                    || (!scene.isFocused()
                                            && (scene.options().isLesson()
                                                    || scene.partitions().size() == 1)
                                            && GroupProgress.isHeldBack(
                                                    partition.log(partition.leader()))));
            lines =
                    Math.max(
                            lines,
                            (hasStable ? 1 : 0)
                                    + Math.max(
                                            1,
                                            scene.shownGroups()
                                                    .lines(partition.id(), linesOfShareGroup())));
        }
        return lines + (hasAclLine(scene) ? 1 : 0);
    }

    private int linesOfShareGroup() {
        return this == ROOMY ? SHARE_LINES : 1;
    }

    private static boolean isRead(StageScene scene) {
        return scene.partitions().stream()
                .anyMatch(each -> scene.shownGroups().lines(each.id(), 1) > 0);
    }

    /// Whether the rows have a line for the ACLs of their topics.
    public static boolean hasAclLine(StageScene scene) {
        return (scene.chapterNeeds().hasRights() || !scene.snapshot().rights().acls().isEmpty())
                && scene.willShow(Sign.ACL);
    }
}
