package dev.vitrine.picture.frames.grid;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.frames.parts.Handle;
import dev.vitrine.picture.scene.PartState;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.signs.Note;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.function.DoubleFunction;

/// A group, or consumers without one that read different partitions.
///
/// @param titles the longest first
/// @param element of its frame, at any place
/// @param rank the higher it is, the longer it keeps a column on a narrow stage
/// @param notes beside its title
/// @param clients the names of its consumers
/// @param rows for each partition that it reads
/// @param spare its consumers without a partition, the most important first
public record GridGroup(
        String name,
        List<String> titles,
        Colour colour,
        DrawnElement element,
        int rank,
        boolean isSelected,
        List<Note> notes,
        List<String> clients,
        Map<TopicPartition, Assignment> rows,
        List<Member> spare) {

    /// @param element of its card, at any place
    /// @param isHere whether it runs
    /// @param isReferenced whether a text refers to it
    /// @param notes the most important first
    /// @param parts of its card, by its width. One that has room replaces the note with its id
    /// @param names one, or those of all members that read its rows together
    /// @param client its id; empty for several, and for one that has not started
    public record Member(
            List<String> names,
            String client,
            DrawnElement element,
            boolean isHere,
            PartState look,
            boolean isReferenced,
            boolean isSelected,
            List<Note> notes,
            DoubleFunction<List<CardPart>> parts,
            List<Handle> handles) {
        public String name() {
            return String.join(", ", names);
        }
    }

    /// What a group says in the row of a partition.
    ///
    /// @param owner null for nobody
    /// @param unowned says that nobody reads it
    /// @param notes its lag, and where it came from
    public record Assignment(@Nullable Member owner, Note unowned, List<Note> notes) {}

    boolean reads(TopicView topic) {
        return topic.partitions().stream().anyMatch(each -> rows.containsKey(each.id()));
    }
}
