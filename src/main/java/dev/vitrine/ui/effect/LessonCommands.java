package dev.vitrine.ui.effect;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.AutoModel;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.command.Choice;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.Scope;
import dev.vitrine.ui.course.FreePlay;
import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.frame.RunTools;
import dev.vitrine.ui.lesson.LessonSidebar;
import dev.vitrine.ui.lesson.LessonTools;
import dev.vitrine.ui.page.Comparisons;
import dev.vitrine.ui.page.CourseSwitch;
import dev.vitrine.ui.page.EditorSwitch;
import dev.vitrine.ui.page.ExerciseSwitch;
import dev.vitrine.ui.run.CurrentSession;

import javafx.beans.property.BooleanProperty;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The effects of the commands that lead to a lesson, through it, and out of it.
public record LessonCommands(
        CommandSet commands,
        LessonModel model,
        Lessons lessons,
        LessonList list,
        LessonLayout layout,
        CourseSwitch course,
        ExerciseSwitch exercises,
        EditorSwitch editor) {

    public void bindPlaces(FreePlay freePlay, RunTools tools, FileOpener opener) {
        commands.on(Command.LESSONS).runs(this::showCourse).ticked(course::isShown);
        commands.on(Command.FIND)
                .runs(() -> {
                    showCourse();
                    course.page().focusSearch();
                });
        commands.on(Command.PUZZLES).offers(this::puzzles);
        commands.on(Command.COURSES).offers(() -> courses(opener));
        commands.on(Command.EXPLORE_FREELY)
                .runs(() -> explore(freePlay))
                .when(() -> commands.scope() == Scope.COURSE || !layout.hidesCluster())
                .ticked(() -> Scope.PANELS.contains(commands.scope()));
        commands.on(Command.BACK)
                .runs(this::goBack)
                .when(() -> course.isShown() || !tools.wayBack().isEmpty())
                .named(() ->
                        course.isShown() || tools.wayBack().isEmpty()
                                ? Command.BACK.text()
                                : tools.wayBack());
        commands.on(Command.HAND_IN)
                .runs(() -> {
                    showCourse();
                    course.page().showHandIn();
                });
    }

    private void showCourse() {
        leavePage();
        course.show();
    }

    /// Saves the edited lesson, or stops the tests of an exercise.
    private void leavePage() {
        if (commands.scope() == Scope.EDITOR) {
            editor.saveAndList();
        } else if (commands.scope() == Scope.EXERCISE) {
            exercises.page().stop();
        }
    }

    private void explore(FreePlay freePlay) {
        leavePage();
        switch (commands.scope()) {
            case COURSE, EDITOR -> freePlay.explore(course::hide);
            case LESSON, PUZZLE -> layout.view().actions().explore();
            case EXERCISE -> exercises.explore();
            case EXPLORE, WAITING, ASKING, LECTURE -> {}
        }
    }

    private void goBack() {
        if (!course.hide() && !editor.goBack()) {
            exercises.goBack();
        }
    }

    /// An item shows the puzzle's goal, because the puzzles' titles repeat the name of the menu.
    private List<Choice> puzzles() {
        return Stream.ofNullable(list.catalogueProperty().get())
                .flatMap(all -> all.puzzles().stream())
                .map(puzzle ->
                        Choice.of(
                                "puzzles-" + puzzle.id(),
                                (puzzle.progress().done() ? "✓ " : "") + puzzle.summary(),
                                () -> lessons.start(puzzle.file(), 1)))
                .toList();
    }

    private List<Choice> courses(FileOpener opener) {
        LessonLibrary now = list.library();
        List<Choice> choices = new ArrayList<>();
        choices.add(
                Choice.value(
                        "close-course",
                        say("Vitrine's course"),
                        now.courseId().isEmpty(),
                        () -> opener.listCourse(now.withoutCourse())));
        Stream.ofNullable(list.catalogueProperty().get())
                .flatMap(all -> all.plans().stream())
                .map(plan ->
                        Choice.value(
                                "plan-" + plan.course().courseId(),
                                say("Plan for teachers: %s", plan.title()),
                                plan.course().courseId().equals(now.courseId()),
                                () -> opener.listCourse(plan.course())))
                .forEach(choices::add);
        return choices;
    }

    public void bindSteps(LessonSidebar sidebar) {
        commands.on(Command.GO_ON)
                .runs(() -> {
                    if (layout.isShown()) {
                        layout.goOn();
                    } else if (isPrompted()) {
                        lessons.continueLesson();
                    }
                })
                .when(() -> layout.isShown() ? layout.canGoOn() : isPrompted())
                .explainsRefusal();
        commands.on(Command.ANSWER)
                .offers(() -> answers(sidebar))
                .onDigit(place -> answer(place, sidebar));
        commands.on(Command.STEP_BACK)
                .runs(lessons::goBack)
                .when(lessons::canGoBack)
                .explainsRefusal();
        commands.on(Command.REPLAY_STEP)
                .runs(() -> lessons.review().showAgain())
                .when(model::canReplayStep)
                .explainsRefusal();
        commands.on(Command.HINT)
                .runs(this::showHint)
                .when(() ->
                        commands.scope() == Scope.EXERCISE
                                ? exercises.page().hasHint()
                                : !LessonTools.nextHint(model).isEmpty());
        commands.on(Command.START_OVER)
                .runs(() -> lessons.goTo(1, 1))
                .when(() -> isPlayed() || model.isTask());
        commands.on(Command.SKIP).runs(lessons::startNext).when(lessons::hasNext);
        commands.on(Command.AUTO)
                .runs(model.auto()::toggle)
                .when(() -> isPlayed() || model.auto().stateProperty().get() != AutoModel.State.OFF)
                .ticked(model.auto()::isPlaying);
        BooleanProperty checks = layout.view().checksProperty();
        commands.on(Command.CHECKS)
                .runs(() -> checks.set(!checks.get()))
                .when(() -> isPlayed() && !model.isTask() && !model.diagnosis().isHidden())
                .ticked(checks::get);
        commands.on(Command.TASK)
                .runs(() -> exercises.page().toggleTask())
                .when(() -> exercises.page().hasTestPicture())
                .ticked(() -> commands.scope() == Scope.EXERCISE && exercises.page().showsTask());
    }

    private boolean isPrompted() {
        return model.promptProperty().get() != LessonModel.Prompt.NONE;
    }

    private boolean isPlayed() {
        return lessons.playing().isPresent();
    }

    private void showHint() {
        if (commands.scope() == Scope.EXERCISE) {
            exercises.page().showHint();
        } else if (model.puzzle().isShown()) {
            model.puzzle().showHint();
        } else {
            model.challenge().showHint();
        }
    }

    private List<Choice> answers(LessonSidebar sidebar) {
        ShownQuestion asked = model.questionProperty().get();
        if (asked == null || !asked.waits()) {
            return List.of();
        }
        return IntStream.rangeClosed(1, asked.choices().size())
                .mapToObj(place ->
                        Choice.of(
                                "choose-answer-" + place,
                                place + "  " + asked.choices().get(place - 1).text(),
                                () -> answer(place, sidebar)))
                .toList();
    }

    /// @return whether a question or a page of the lesson waits for a number
    private boolean answer(int place, LessonSidebar sidebar) {
        if (layout.isShown() && (model.trial().isShown() || model.code().isShown())) {
            return layout.view().select(place);
        }
        ShownQuestion asked = model.questionProperty().get();
        if (asked == null || !asked.waits()) {
            return false;
        }
        if (layout.isShown()) {
            layout.view().select(place);
        } else {
            sidebar.answer(place);
        }
        return true;
    }

    public void bindAuthoring(Comparisons comparisons, CurrentSession current) {
        commands.on(Command.EDIT_LESSON)
                .runs(() -> lessons.playing().ifPresent(editor::open))
                .when(() -> lessons.playing().filter(list::canEdit).isPresent());
        commands.on(Command.PLAY_EDITED).runs(editor::play);
        commands.on(Command.MEASURE).runs(comparisons::show).when(comparisons::isOffered);
        commands.on(Command.REDO)
                .runs(() -> editor.page().redo())
                .when(() -> editor.page().canRedo());
        commands.on(Command.UNDO)
                .runs(() -> {
                    if (isEditing()) {
                        editor.page().undo();
                    } else {
                        current.undo();
                    }
                })
                .when(() -> isEditing() ? editor.page().canUndo() : current.canUndo())
                .named(() ->
                        isEditing()
                                ? Command.UNDO.text()
                                : current.newestActionProperty().get().text())
                .explainsRefusal();
    }

    private boolean isEditing() {
        return commands.scope() == Scope.EDITOR;
    }
}
