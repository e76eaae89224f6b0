package dev.vitrine.picture.signs.rules;

import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.scene.CellRun;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.signs.Note;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/// Collects the notes of the rules, and marks the notes that a text refers to.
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
        return scene.explains(term);
    }

    /// Adds a note if the scene shows its sign.
    void add(Note note) {
        if (scene.shows(note.meaning())) {
            addAnyway(note);
        }
    }

    /// Adds a note even if the scene does not show its sign. For a rule with its own reason, such
    /// as a recent change.
    void addAnyway(Note note) {
        for (int i = 0; i < all.size(); i++) {
            Note other = all.get(i);
            if (note.meaning().sign() == Sign.ANSWER
                    && other.meaning().sign() == Sign.ANSWER
                    && other.forms().equals(note.forms())) {
                // Equal answers of several leaders are one note.
                all.set(i, scene.marked(other.alsoAbout(note.meaning().about())));
                return;
            }
        }
        all.add(scene.marked(note));
    }

    /// Adds a note only if a text refers to it. For an extra label of a sign that is also shown in
    /// another form.
    void addIfReferenced(Note note) {
        if (scene.refersTo(note.meaning())) {
            addAnyway(note);
        }
    }

    /// Adds a note without marking it as referenced, so that it has no priority in the layout. For
    /// a note that repeats another sign.
    void addIfRoom(Note note) {
        all.add(note);
    }

    /// One note for each run of neighbouring cells with equal notes.
    ///
    /// @param noteOf returns null for a cell without a note
    static Stream<Note> runs(List<Cell> cells, Function<Cell, @Nullable Note> noteOf) {
        return CellRun.of(cells, noteOf).stream()
                .map(run -> run.value().over(run.from(), run.to()));
    }

    List<Note> all() {
        return all;
    }
}
