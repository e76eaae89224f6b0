package dev.vitrine.ui.page;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.edit.EditedFile;
import dev.vitrine.lesson.edit.LessonDocument;
import dev.vitrine.support.failure.UserFacingException;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.UnsavedWork;
import dev.vitrine.ui.course.Mode;
import dev.vitrine.ui.course.UserLessons;
import dev.vitrine.ui.edit.EditorPage;
import dev.vitrine.ui.frame.UnsavedNotice;
import dev.vitrine.ui.run.Session;
import dev.vitrine.ui.theme.LiveText;

import javafx.scene.control.Labeled;
import javafx.scene.control.MenuButton;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/// Opens the lesson editor, and switches between the editor and playing the lesson or recording
/// more steps. On the JavaFX thread.
public final class EditorSwitch implements UnsavedWork.Source {
    private final FullPage.Parts parts;
    private final FullPage fullPage;
    private final UserLessons own;
    private final List<Labeled> buttons;
    private final Notifications notifications;
    private final UnsavedNotice unsaved;
    private Appearance.@Nullable Style style;

    /// The editor's page; null for none. It is kept while its lesson is played, so that changes can
    /// still be undone.
    private @Nullable EditorPage page;

    /// The version of the edited lesson that the course lists.
    private @Nullable Lesson listed;

    /// The action of the button back to the editor while more steps are recorded; otherwise null.
    private @Nullable Runnable back;

    public EditorSwitch(
            FullPage.Parts parts,
            FullPage place,
            UserLessons own,
            CommandSet commands,
            Notifications notifications,
            UnsavedNotice unsaved) {
        this.parts = parts;
        this.fullPage = place;
        this.own = own;
        MenuButton share = commands.attach(Command.EXPORT_LESSON, new MenuButton());
        share.setId("edit-share");
        LiveText.keep(share.textProperty(), Command.EXPORT_LESSON::text);
        buttons =
                List.of(
                        commands.button(Command.UNDO),
                        commands.button(Command.REDO),
                        share,
                        commands.button(Command.PLAY_EDITED));
        this.notifications = notifications;
        this.unsaved = unsaved;
    }

    public void applyTheme(Appearance.Style now) {
        style = now;
        if (page != null) {
            page.applyTheme(now);
        }
    }

    public void open(Path file) {
        if (page != null && page.file().equals(file)) {
            parts.modes()
                    .askBeforeEnd(() -> {
                        notifications.begin("");
                        enter(file);
                    });
        } else {
            openNew(file);
        }
    }

    /// Reads the file, even if it is open already, and replaces the editor's page.
    public void openNew(Path file) {
        unsaved.askBeforeLosing(
                new UnsavedWork(List.of(this)), () -> parts.modes().askBeforeEnd(() -> read(file)));
    }

    private void read(Path file) {
        try {
            EditedFile read = new EditedFile(file);
            // Clear the notification, which would cover the fields. The page itself says that its
            // file is saved.
            notifications.begin("");
            close();
            EditorPage created = new EditorPage(read, this::recordMore);
            Optional.ofNullable(style).ifPresent(created::applyTheme);
            page = created;
            listed = created.lesson();
            enter(file);
        } catch (UserFacingException e) {
            notifications.failed(e);
        }
    }

    private void enter(Path file) {
        parts.modes().enterNow(new Mode.Editor(file), () -> {});
    }

    /// Shows the editor's page when the editor mode begins.
    public void show() {
        EditorPage shown = Objects.requireNonNull(page);
        var _ = fullPage.show(shown, shown.tools(buttons));
        shown.enter();
    }

    /// The page of the editor mode.
    public EditorPage page() {
        return Objects.requireNonNull(page);
    }

    /// Saves the lesson before the user leaves its page.
    public void saveAndList() {
        page().saveNow();
        listIfChanged();
    }

    public void play() {
        if (page().saveNow()) {
            listIfChanged();
            parts.lessons().start(page().file(), 1);
        }
    }

    private void recordMore(Lesson lesson) {
        EditorPage edited = Objects.requireNonNull(page);
        fullPage.showPanels(say("Back to the editor"));
        back = () -> enter(edited.file());
        parts.sessions()
                .playFreelyAfter(
                        lesson,
                        start -> {
                            parts.bar().backToLesson(say("Add my actions to the lesson"));
                            notifications.report(
                                    say(
                                            "The lesson ends here. What you do now becomes its next"
                                                    + " steps."));
                            back =
                                    () ->
                                            own.extend(
                                                    lesson,
                                                    start,
                                                    longer -> addSteps(edited, lesson, longer));
                        });
    }

    /// Appends the recorded steps to the edited lesson. Trying them takes a while, so the user may
    /// have left the editor meanwhile.
    @SuppressWarnings("ReferenceEquality") // A page has no value to compare.
    private void addSteps(EditorPage edited, Lesson lesson, Lesson longer) {
        if (edited != page) {
            notifications.report(say("The editor has another lesson now, so no steps are added."));
            return;
        }
        if (longer.steps() > lesson.steps()) {
            edited.addStepsOf(longer);
        }
        if (parts.modes().current() instanceof Mode.Editor) {
            enter(edited.file());
        }
    }

    /// @return false unless more steps are being recorded
    public boolean goBack() {
        Runnable now = back;
        if (now != null) {
            now.run();
        }
        return now != null;
    }

    /// Hides the editor's page when the editor mode ends.
    void leave() {
        back = null;
        fullPage.hide();
    }

    public void close() {
        String remark = page == null ? "" : page.close();
        page = null;
        if (!remark.isEmpty()) {
            notifications.report(remark);
        }
    }

    @Override
    public Optional<String> failure() {
        return Optional.ofNullable(page)
                .flatMap(EditorPage::whyNotSaved)
                .map(why ->
                        say(
                                "Your changes to the lesson are only in the editor. %s",
                                Session.sentence(why)));
    }

    @Override
    public void save() {
        if (page != null) {
            page.save();
        }
    }

    @Override
    public UnsavedWork.Copy copy() {
        LessonDocument document = Objects.requireNonNull(page).document();
        return folder -> List.of(EditedFile.writeCopy(document, folder));
    }

    /// Reloads the lesson list only if the lesson has changed, because a reload replaces the cards
    /// and closes their menus.
    private void listIfChanged() {
        if (page != null && !page.lesson().equals(listed)) {
            listed = page.lesson();
            parts.list().list();
        }
    }
}
