package dev.vitrine.ui.still;

import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.run.player.Audience;

/// Shows the [LessonMoments] in a [StillWindow], and lets a subclass inspect the window.
public abstract class StillLesson extends LessonMoments implements AutoCloseable {
    private final StillWindow window;

    /// @param next the audience to which all calls are forwarded
    /// @param library in the language of the lesson
    StillLesson(
            Audience next,
            PlayedLesson played,
            LessonLibrary library,
            LessonScreenshots.Format format) {
        this(next, played, HeadlessDrawing.of(() -> new StillWindow(played, library, format)));
    }

    private StillLesson(Audience next, PlayedLesson played, StillWindow window) {
        super(next, played, window.model());
        this.window = window;
    }

    /// Called on the player's thread when the window shows the moment with this name.
    abstract void lookAt(String name, StillWindow shownIn);

    @Override
    final void lookAt(String name) {
        lookAt(name, window);
    }

    final StillWindow window() {
        return window;
    }

    @Override
    final void follow(ViewDirective.Resolved directive) {
        window.follow(directive);
    }

    @Override
    void show(PlayedLesson.State state) {
        HeadlessDrawing.run(() -> {
            window.showRight(state.right());
            window.show(state.left(), state.varies());
        });
    }

    @Override
    public void onStep(String number, Step begun) {
        super.onStep(number, begun);
        window.beginStep(begun.guidance());
    }

    @Override
    public void close() {
        HeadlessDrawing.run(window::close);
    }
}
