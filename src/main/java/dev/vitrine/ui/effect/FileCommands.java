package dev.vitrine.ui.effect;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.command.Choice;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.Scope;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.course.MyClusters;
import dev.vitrine.ui.course.UserLessons;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.edit.Sharing;
import dev.vitrine.ui.frame.RunTools;
import dev.vitrine.ui.page.EditorSwitch;
import dev.vitrine.ui.panel.FilmBar;
import dev.vitrine.ui.run.CurrentSession;
import dev.vitrine.ui.run.RunFiles;
import dev.vitrine.ui.run.RunView;
import dev.vitrine.ui.run.Session;

import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/// The effects of the commands that open, save and export files, and of those for the clipboard.
public record FileCommands(
        CommandSet commands,
        FileOpener opener,
        UserLessons own,
        MyClusters clusters,
        RunFiles runs,
        FilmBar films,
        Sharing sharing,
        EditorSwitch editor,
        LessonModel lesson,
        RunView view,
        CurrentSession current,
        Notifications notifications) {

    /// @param quit closes the window, after the questions about unsaved work
    public void bind(Runnable savePicture, Runnable quit) {
        commands.on(Command.OPEN).runs(opener::ask);
        commands.on(Command.OPEN_RECENT).offers(opener::recent);
        commands.on(Command.NEW_LESSON).runs(own::create);
        commands.on(Command.SAVE_CLUSTER)
                .runs(clusters::save)
                .when(() ->
                        current.isReady() && current.controls().flatMap(Session::plan).isPresent());
        commands.on(Command.SAVE_ACTIONS)
                .runs(this::saveActions)
                .when(() -> view.travel().branches().shown().script() != null);
        commands.on(Command.SAVE_PICTURE).runs(savePicture);
        commands.on(Command.SAVE_RUN).runs(runs::save).when(this::hasEvents);
        commands.on(Command.EXPORT_PAGE).runs(films::openForPage).when(this::hasEvents);
        commands.on(Command.EXPORT_FILM).runs(films::open).when(this::hasEvents);
        commands.on(Command.EXPORT_EVENTS).runs(runs::exportEvents).when(this::hasEvents);
        commands.on(Command.EXPORT_LESSON).lists(this::exportsOfLesson).when(sharing::isIdle);
        commands.on(Command.QUIT).runs(quit);
    }

    private boolean hasEvents() {
        return view.travel().recording().size() > 0;
    }

    private void saveActions() {
        // The inspector would cover the messages.
        view.model().selectionProperty().set(null);
        own.saveActions();
    }

    private List<Choice> exportsOfLesson() {
        if (commands.scope() == Scope.EDITOR) {
            return editor.page().exports(sharing);
        }
        return Scope.STAGE.contains(commands.scope()) ? sharing.slides(lesson) : List.of();
    }

    /// @param sentence gives the sentence below the stage that is shown
    /// @param stage gives that stage; empty if the lesson hides it
    public void bindCopying(
            Supplier<String> sentence, Supplier<Optional<DrawingView>> stage, RunTools tools) {
        commands.on(Command.COPY_SENTENCE)
                .runs(() -> copy(sentence.get()))
                .when(() -> !sentence.get().isEmpty());
        commands.on(Command.COPY_PICTURE)
                .runs(() -> stage.get().orElseThrow().describeTo(this::copy))
                .when(() -> stage.get().isPresent());
        commands.on(Command.COPY_ADDRESS).runs(tools::copyAddress).when(tools::hasAddress);
    }

    private void copy(String text) {
        Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, text));
        notifications.info(say("Copied to the clipboard."));
    }
}
