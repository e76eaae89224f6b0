package dev.vitrine.ui.edit;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.slide.PlayedSteps;
import dev.vitrine.lesson.edit.EditedFile;
import dev.vitrine.lesson.edit.LessonDocument;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.support.failure.UserFacingException;

import javafx.animation.PauseTransition;
import javafx.util.Duration;

import org.jspecify.annotations.Nullable;

import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The state of the lesson in the editor. Saves each change after a short delay, and checks the
/// lesson again if the change can affect a run. All methods are for the JavaFX thread.
final class EditorModel implements AutoCloseable {
    private static final Duration SAVE_AFTER = Duration.millis(400);

    private final EditedFile file;
    private final Runnable onChange;
    private final PauseTransition saving = new PauseTransition(SAVE_AFTER);
    private BackgroundCheck check;

    /// An earlier check, which supplies pictures for the steps that the newest check has not
    /// reached yet; null for none.
    private @Nullable BackgroundCheck earlier;

    private String errorMessage = "";
    private boolean hasConflict;

    /// Why the last try to write the file has failed; empty if it has not.
    private String writeFailure = "";

    EditorModel(EditedFile file, Runnable onChange) {
        this.file = file;
        this.onChange = onChange;
        this.check = new BackgroundCheck(file.document(), null, onChange);
        saving.setOnFinished(_ -> save());
    }

    LessonDocument document() {
        return file.document();
    }

    BackgroundCheck check() {
        return check;
    }

    /// Returns the newest run that has finished this step; empty for none.
    Optional<PlayedSteps> played(int step) {
        return Stream.concat(Stream.of(check), Stream.ofNullable(earlier))
                .map(BackgroundCheck::played)
                .filter(each ->
                        each.results().size() > step
                                && each.lesson().steps() == document().lesson().steps())
                .findFirst();
    }

    /// Why the last change was not made or not saved; empty if it was.
    String errorMessage() {
        return errorMessage;
    }

    /// Whether another program has changed the file, so that the user must choose between the two
    /// versions.
    boolean hasConflict() {
        return hasConflict;
    }

    boolean isSaved() {
        return file.isSaved() && !hasConflict;
    }

    boolean canRedo() {
        return file.canRedo();
    }

    boolean canUndo() {
        return file.canUndo();
    }

    /// @param field as in [EditedFile#change]
    /// @return false if the lesson would be invalid
    boolean change(String field, UnaryOperator<LessonDocument> change) {
        return edit(() -> file.change(change.apply(document()), field));
    }

    /// Merges a step with the next one. Drops the facts that the next step makes false.
    void join(int step) {
        change(
                "",
                document ->
                        document.joined(
                                step,
                                fact ->
                                        played(step + 1)
                                                .filter(run ->
                                                        run.results()
                                                                .get(step + 1)
                                                                .after()
                                                                .names()
                                                                .isFalse(
                                                                        fact.condition()
                                                                                .expression()))
                                                .isEmpty()));
    }

    void undo() {
        edit(file::undo);
    }

    void redo() {
        edit(file::redo);
    }

    /// Resolves a conflict: overwrites the file if `keepsOwn`, and otherwise reloads it.
    void choose(boolean keepsOwn) {
        edit(() -> {
            if (keepsOwn) {
                file.overwrite();
            } else {
                file.reload();
            }
            hasConflict = false;
        });
    }

    private boolean edit(Runnable edit) {
        errorMessage = "";
        return attempt(() -> {
            edit.run();
            saving.playFromStart();
            if (!document().playsLike(check.document())) {
                checkAgain();
            }
        });
    }

    private boolean attempt(Runnable work) {
        try {
            work.run();
            return true;
        } catch (UserFacingException e) {
            errorMessage =
                    e instanceof LessonFileException mistake
                            ? say(
                                    "The lesson would have a mistake, so it stays as it was: %s.",
                                    mistake.sentence())
                            : String.valueOf(e.getMessage());
            return false;
        } finally {
            onChange.run();
        }
    }

    private void checkAgain() {
        BackgroundCheck last = check;
        last.stop();
        check = new BackgroundCheck(document(), last, onChange);
        if (earlier == null || last.outcome().isPresent()) {
            Optional.ofNullable(earlier).ifPresent(BackgroundCheck::close);
            earlier = last;
        } else {
            last.close();
        }
    }

    /// @return whether the file has this version now
    boolean save() {
        saving.stop();
        boolean hasWorked = attempt(() -> hasConflict = !file.save());
        if (hasWorked && errorMessage.equals(writeFailure)) {
            errorMessage = "";
            onChange.run();
        }
        writeFailure = hasWorked ? "" : errorMessage;
        return hasWorked && isSaved();
    }

    Optional<String> whyNotSaved() {
        return Optional.of(writeFailure).filter(why -> !why.isEmpty());
    }

    /// Saves for the last time. If the lesson's file cannot be written, saves a copy beside it.
    ///
    /// @return a message for the user; empty for none
    String finish() {
        try {
            return file.isSaved() || save() ? "" : say("Saved: %s", file.saveBeside());
        } catch (UserFacingException e) {
            return String.valueOf(e.getMessage());
        }
    }

    @Override
    public void close() {
        saving.stop();
        check.close();
        Optional.ofNullable(earlier).ifPresent(BackgroundCheck::close);
        check.awaitEnd();
    }
}
