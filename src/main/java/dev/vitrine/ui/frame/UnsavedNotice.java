package dev.vitrine.ui.frame;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.UnsavedWork;
import dev.vitrine.ui.panel.UnsavedSheet;

import javafx.scene.layout.StackPane;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// Shows one notice for all work that is not saved, and asks before such work is lost. On the
/// JavaFX thread.
public final class UnsavedNotice {

    private final StackPane root;
    private final Overlays overlays;
    private final FilePrompt files;
    private final Commands commands;
    private final Notifications notifications;
    private UnsavedWork all = new UnsavedWork(List.of());

    /// The failures at the last [#update].
    private List<String> known = List.of();

    private @Nullable UnsavedSheet notice;

    public UnsavedNotice(
            StackPane root,
            Overlays overlays,
            FilePrompt files,
            Commands commands,
            Notifications notifications) {
        this.root = root;
        this.overlays = overlays;
        this.files = files;
        this.commands = commands;
        this.notifications = notifications;
    }

    public void follow(UnsavedWork work) {
        all = work;
    }

    /// Shows the notice when a new failure occurs, and hides it when no failure is left. A notice
    /// that the user has closed stays hidden until another failure occurs.
    public void update() {
        List<String> now = all.failures();
        if (now.equals(known)) {
            return;
        }
        boolean shows = !now.isEmpty() && (notice != null || !known.containsAll(now));
        known = now;
        hide();
        if (shows) {
            notice =
                    UnsavedSheet.notice(
                            now, this::retry, () -> saveElsewhere(all, this::hide), this::hide);
            root.getChildren().add(notice);
        }
    }

    private void hide() {
        root.getChildren().remove(notice);
        notice = null;
    }

    private void retry() {
        all.save();
        update();
        if (known.isEmpty()) {
            notifications.info(say("Everything is saved now."));
        } else {
            notifications.error(known.getFirst());
        }
    }

    /// Saves the work, and asks the user if that fails.
    ///
    /// @param then runs if the work is saved, or the user gives it up
    public void askBeforeLosing(UnsavedWork work, Runnable then) {
        work.save();
        update();
        List<String> failures = work.failures();
        if (failures.isEmpty()) {
            then.run();
            return;
        }
        hide();
        Runnable goOn =
                () -> {
                    overlays.hide();
                    then.run();
                };
        overlays.ask(
                UnsavedSheet.question(
                        failures, overlays::hide, () -> saveElsewhere(work, goOn), goOn));
    }

    private void saveElsewhere(UnsavedWork work, Runnable then) {
        Path folder = files.folder(say("Save in another folder"), null);
        if (folder != null) {
            UnsavedWork.Copy copy = work.copy();
            commands.ask(
                    () -> copy.writeTo(folder),
                    written -> {
                        String names =
                                written.stream()
                                        .map(Path::toString)
                                        .collect(Collectors.joining(", "));
                        notifications.report(say("Saved: %s", names));
                        then.run();
                    });
        }
    }
}
