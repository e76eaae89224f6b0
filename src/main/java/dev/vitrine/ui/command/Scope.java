package dev.vitrine.ui.command;

import java.util.Collections;
import java.util.EnumSet;
import java.util.Set;

/// What the window shows. In one scope, a key has at most one meaning.
public enum Scope {
    /// The list of lessons.
    COURSE,
    /// The lesson view, also as the first screen.
    LESSON,
    /// The lesson view while the student makes the moves of a puzzle.
    PUZZLE,
    /// All panels.
    EXPLORE,
    /// All panels, while a lesson waits until the student goes on.
    WAITING,
    /// All panels, while a lesson waits for an answer.
    ASKING,
    EXERCISE,
    EDITOR,
    LECTURE;

    public static final Set<Scope> ALL = with(Set.of(), values());

    /// Wherever the window has its menu bar.
    public static final Set<Scope> WINDOW =
            with(Set.of(), COURSE, LESSON, PUZZLE, EXPLORE, WAITING, ASKING, EXERCISE, EDITOR);

    public static final Set<Scope> PANELS = with(Set.of(), EXPLORE, WAITING, ASKING);
    public static final Set<Scope> LESSON_VIEW = with(Set.of(), LESSON, PUZZLE);

    /// Wherever the stage shows the window's cluster.
    public static final Set<Scope> STAGE = with(PANELS, LESSON, PUZZLE);

    /// Wherever the user can select something on the stage, and act on it.
    static final Set<Scope> MOVES = with(PANELS, PUZZLE);

    static Set<Scope> with(Set<Scope> some, Scope... more) {
        Set<Scope> all = EnumSet.of(more[0], more);
        all.addAll(some);
        return Collections.unmodifiableSet(all);
    }
}
