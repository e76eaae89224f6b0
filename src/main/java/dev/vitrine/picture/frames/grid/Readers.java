package dev.vitrine.picture.frames.grid;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Ink;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.projection.snapshot.Snapshot.TopicView;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;

/// A group, or a consumer without one.
///
/// @param titles the longest first
/// @param element of its frame, at any place
/// @param rank the higher it is, the longer it keeps a column on a narrow stage
/// @param notes beside its title
/// @param clients the names of its consumers
/// @param rows for each partition that it reads
/// @param spare its consumers without a partition, the most important first
public record Readers(
        String name,
        List<String> titles,
        Ink ink,
        DrawnElement element,
        int rank,
        boolean isSelected,
        List<Note> notes,
        List<String> clients,
        Map<TopicPartition, Reading> rows,
        List<Member> spare) {

    /// @param element of its card, at any place
    /// @param isHere whether it runs
    /// @param isNamed whether a text refers to it
    /// @param notes the most important first
    /// @param button kills it while it runs, and else starts it; at any place; null for none
    public record Member(
            String name,
            DrawnElement element,
            boolean isHere,
            boolean isNamed,
            boolean isSelected,
            List<Note> notes,
            @Nullable DrawnElement button) {}

    /// How far a partition is read.
    ///
    /// @param owner null for nobody
    /// @param lag below zero if it is unknown
    /// @param committed null if it is not shown, like `waiting`
    /// @param unowned says that nobody reads it
    /// @param notes what else is worth saying
    /// @param besideLog those of the notes that a tall row does not have at its records
    public record Reading(
            @Nullable Member owner,
            long lag,
            @Nullable Note committed,
            @Nullable Note waiting,
            Note unowned,
            List<Note> notes,
            List<Note> besideLog) {}

    boolean reads(TopicView topic) {
        return topic.partitions().stream().anyMatch(each -> rows.containsKey(each.id()));
    }
}
