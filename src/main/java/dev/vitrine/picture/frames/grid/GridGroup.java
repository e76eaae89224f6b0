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
import java.util.function.Supplier;

/// The content of one consumer column in the grid: a group, or consumers without a group that read
/// different partitions.
///
/// @param titles the longest first
/// @param element of its frame, without bounds yet
/// @param rank the higher it is, the longer the group keeps a column when the width is short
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

    /// The content of a consumer's card.
    ///
    /// @param element of its card, without bounds yet
    /// @param isHere whether the consumer runs
    /// @param isReferenced whether a text refers to the consumer
    /// @param notes the most important first
    /// @param parts of its card, for a given width. A part that fits replaces the note with the
    ///   same id
    /// @param names the consumer's name, or the names of all members that read the card's rows
    ///   together
    /// @param client the client id; empty for several consumers, and for one that has not started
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
            List<Handle> handles,
            Read read) {
        public String name() {
            return String.join(", ", names);
        }
    }

    /// What a consumer at rest has read, for the free height of its card.
    ///
    /// @param count as a label; empty if the card says nothing of it
    /// @param newest the names of its last records, the newest last
    public record Read(String count, List<String> newest) {
        static final Read NOTHING = new Read("", List.of());
    }

    /// The content of a group's column in the row of one partition. Its notes are made only for the
    /// rows in view.
    ///
    /// @param owner null if the partition is unowned
    /// @param unowned the note that nobody reads the partition
    /// @param notes the partition's lag, and its former owner
    public record Assignment(
            @Nullable Member owner, Supplier<Note> unowned, Supplier<List<Note>> notes) {}

    boolean reads(TopicView topic) {
        return topic.partitions().stream().anyMatch(each -> rows.containsKey(each.id()));
    }
}
