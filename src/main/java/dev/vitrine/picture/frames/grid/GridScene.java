package dev.vitrine.picture.frames.grid;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogDrawing;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.logs.OffsetWindow;
import dev.vitrine.picture.logs.Signs;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Snapshot.Range;
import dev.vitrine.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.stream.IntStream;

/// What the grid shows, without pixels.
public interface GridScene {

    List<NodeView> brokers();

    /// Whether all brokers share one column, which has only the leaders' logs.
    boolean joinsBrokers();

    /// In the order of their rows.
    List<TopicView> topics();

    /// The groups, and the consumers without one.
    List<Readers> readers();

    /// How many columns stay free for groups that are not there yet.
    int readersAhead();

    /// How many rows stay free for partitions that are not there yet.
    int rowsAhead();

    /// How many topics will come with them.
    int topicsAhead();

    /// The width that the longest key of the chapter takes on a cell; 0 if that is unknown.
    double keyWidth();

    /// The same for the values of the chapter.
    double valueWidth();

    /// The keys that the chapter's producers send to a topic.
    List<String> keys(String topic);

    /// How many records the fullest partition will have; 0 if that is unknown.
    long expectedRecords();

    /// Marks the places of a leader's log that a question offers as answers.
    void offerAnswers(LogDrawing log, TakenPlaces taken);

    /// Whether the user can click rows and records.
    boolean isExplored();

    boolean isUp(int node);

    int hue(TopicPartition id);

    /// Whether deleted records keep their places at the start of a log.
    boolean showsDeleted();

    /// Labels of other terms are left out.
    boolean explains(Term term);

    /// Whether a text of the lesson refers to a sign.
    boolean isNamed(SignMeaning meaning);

    /// The records of a partition that a text refers to; null for none.
    @Nullable Range namedOffsets(TopicPartition id);

    boolean isSelected(Subject thing);

    /// Records that the user asked to see.
    RecordHighlight wantedRecords();

    /// One past the last column that the logs of a partition need.
    ///
    /// @param truncatedMax how many truncated records may take columns
    long reach(PartitionView partition, int truncatedMax);

    LogRow row(NodeView node, PartitionView partition, ReplicaView log, OffsetWindow window);

    /// What is worth saying about a replica, the most important first.
    ///
    /// @param row null if no records are shown
    /// @param cells those that are shown
    List<Note> notes(
            NodeView node, PartitionView partition, @Nullable LogRow row, List<Cell> cells);

    /// What is worth saying about a partition, below its name.
    List<Note> notes(PartitionView partition);

    /// The element of a broker's column.
    DrawnElement element(NodeView node, Box column);

    /// The element of a replica.
    ///
    /// @param signs what its cell shows
    DrawnElement element(NodeView node, PartitionView partition, Signs signs, Box box);

    /// Whether a broker's replica is drawn: it is assigned one, or still has its log.
    default boolean shows(int node, PartitionView partition) {
        if (joinsBrokers()) {
            return node
                    == (partition.isOffline() ? partition.preferredLeader() : partition.leader());
        }
        return partition.replicas().contains(node) || partition.log(node) != null;
    }

    /// The brokers that no longer lead a partition, and still get its records.
    IntStream formerLeaders(PartitionView partition);
}
