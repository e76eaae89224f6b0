package dev.vitrine.picture.scene;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.logs.MarkNames;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;

/// How much height the signs of the readers get above and below a row of named cells. The stage
/// takes the first one that leaves the cells high enough.
public enum ReaderRoom {
    /// Like [#FLAGS], with a spare line for the words that do not fit into the line of their group.
    ROOMY(24, 22, 18, ReaderRoom.CELL_MAX),
    /// A line for flags above the cells, and a line for each group below them.
    FLAGS(21, 19, 0, 22),
    /// Only a low line for each group.
    TIGHT(0, MarkNames.LINE, 0, 0);

    /// The height of a cell on a stage with enough room, and none to spare.
    public static final double CELL_MAX = 28;

    /// The lines of a share group in their whole form.
    public static final int SHARE_LINES = 4;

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
    public double cellMin() {
        return cellMin;
    }

    /// The height of a group's line.
    public double line() {
        return line;
    }

    /// The height above the cells.
    public double above(StageContent content) {
        return flags > 0
                        && content.willExplain(Term.COMMITTED_OFFSET)
                        && hasFlags(content)
                        && isRead(content)
                ? flags
                : 0;
    }

    /// The height of the spare line.
    public double spare(StageContent content) {
        return spare > 0 && isRead(content) ? spare : 0;
    }

    /// The height below the offsets and epochs.
    public double below(StageContent content) {
        return lines(content) * line + spare(content);
    }

    /// The lines of the groups, and one for the last stable offset. There is always one, for the
    /// words at aborted records and duplicates.
    public int lines(StageContent content) {
        int lines = 1;
        for (PartitionView partition : content.partitions()) {
            boolean hasStable =
                    content.willExplain(Term.LAST_STABLE_OFFSET)
                            && (content.chapterNames(Sign.LAST_STABLE_OFFSET)
                                    || (!content.isFocused()
                                            && Reader.isHeldBack(
                                                    partition.log(partition.leader()))));
            lines =
                    Math.max(
                            lines,
                            (hasStable ? 1 : 0)
                                    + Math.max(
                                            1,
                                            content.readingGroups()
                                                    .lines(partition.id(), linesOfShareGroup())));
        }
        return lines + (hasAclLine(content) ? 1 : 0);
    }

    private int linesOfShareGroup() {
        return this == ROOMY ? SHARE_LINES : 1;
    }

    public int linesOf(GroupView group) {
        return group.isShared() ? linesOfShareGroup() : 1;
    }

    private static boolean isRead(StageContent content) {
        return content.partitions().stream()
                .anyMatch(each -> content.readingGroups().lines(each.id(), 1) > 0);
    }

    /// Whether the chapter is about something that the committed offset explains.
    public static boolean hasFlags(StageContent content) {
        return content.chapterWants(
                Sign.COMMITTED,
                Sign.LAG,
                Sign.UNREAD,
                Sign.CONTINUED,
                Sign.RESET,
                Sign.RESET_REFUSED,
                Sign.COMMIT_RULE,
                Sign.START,
                Sign.SKIPPED,
                Sign.FAILURE,
                Sign.MISSED);
    }

    /// Whether the rows have a line for the ACLs of their topics.
    public static boolean hasAclLine(StageContent content) {
        return (content.outlook().hasRights() || !content.snapshot().rights().acls().isEmpty())
                && content.willExplain(Term.ACL);
    }
}
