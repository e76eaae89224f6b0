package dev.vitrine.picture.signs.rules;

import dev.vitrine.lesson.Term;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.scene.CellRun;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageContent;
import dev.vitrine.picture.signs.Note;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/// Collects the notes of the rules, and knows which of them a text refers to.
final class Notes {
    private final StageContent content;
    private final RecordContents contents;
    private final List<Note> all = new ArrayList<>();

    Notes(StageContent content, RecordContents contents) {
        this.content = content;
        this.contents = contents;
    }

    StageContent content() {
        return content;
    }

    RecordContents contents() {
        return contents;
    }

    boolean explains(Term term) {
        return content.options().explains(term);
    }

    /// For news, which each step shows.
    void add(Note note) {
        all.add(content.marked(note));
    }

    /// For what a step with references shows only if one of them is to a sign of this kind.
    void addIfWanted(Note note) {
        if (content.wants(Objects.requireNonNull(note.meaning().sign()))) {
            add(note);
        }
    }

    /// For what is true in many steps. It is shown only while a text refers to it, or the step
    /// implies it.
    void addIfNamed(Note note) {
        if (content.options().refersTo(note.meaning())
                || content.implies(Objects.requireNonNull(note.meaning().sign()))) {
            add(note);
        }
    }

    /// For what another sign says too. It takes only a place that is left.
    void addIfRoom(Note note) {
        all.add(note);
    }

    /// One note for each run of neighbouring cells that have the same one.
    ///
    /// @param noteOf null for a cell without a note
    static Stream<Note> runs(List<Cell> cells, Function<Cell, @Nullable Note> noteOf) {
        return CellRun.of(cells, noteOf).stream()
                .map(run -> run.value().over(run.from(), run.to()));
    }

    List<Note> all() {
        return all;
    }
}
