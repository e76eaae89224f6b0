package dev.vitrine.picture.signs.rules;

import dev.vitrine.lesson.Term;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.scene.CellRun;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.signs.Note;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;

/// Collects the notes of the rules, and knows which of them a text refers to.
final class Notes {
    private final StageScene scene;
    private final RecordContents contents;
    private final List<Note> all = new ArrayList<>();

    Notes(StageScene scene, RecordContents contents) {
        this.scene = scene;
        this.contents = contents;
    }

    StageScene scene() {
        return scene;
    }

    RecordContents contents() {
        return contents;
    }

    boolean explains(Term term) {
        return scene.options().explains(term);
    }

    /// For news, which each step shows.
    void add(Note note) {
        all.add(scene.marked(note));
    }

    /// For what a step with references shows only if one of them is to a sign of this kind.
    void addIfWanted(Note note) {
        if (scene.wants(Objects.requireNonNull(note.meaning().sign()))) {
            add(note);
        }
    }

    /// For what is true in many steps. It is shown only while a text refers to it.
    void addIfNamed(Note note) {
        if (scene.options().refersTo(note.meaning())) {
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
