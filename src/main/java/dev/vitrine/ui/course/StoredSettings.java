package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.support.failure.UserFacingException;
import dev.vitrine.ui.common.UnsavedWork;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.run.Session;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;

/// Represents the window's settings, with the student's answers and progress, as a source of
/// unsaved work.
public record StoredSettings(
        WindowPreferences preferences, LessonList list, StudentProgress progress)
        implements UnsavedWork.Source {

    @Override
    public Optional<String> failure() {
        return preferences
                .whyNotSaved()
                .map(why ->
                        say(
                                "Your answers, progress and settings are lost when you close the"
                                        + " window. %s",
                                Session.sentence(why)));
    }

    @Override
    public void save() {
        preferences.save();
    }

    /// The copy consists of a file that can replace the usual settings file, and the answer sheet
    /// for the teacher.
    @Override
    public UnsavedWork.Copy copy() {
        String settings = preferences.text();
        OffsetDateTime now = OffsetDateTime.now(ZoneId.systemDefault()).withNano(0);
        AnswerSheet sheet = progress.sheet().signed(list.work().name(), now);
        return folder -> {
            Path first =
                    write(WholeFile.unusedName(folder, "window-unsaved", ".properties"), settings);
            return sheet.isEmpty()
                    ? List.of(first)
                    : List.of(
                            first,
                            write(
                                    WholeFile.unusedName(folder, "answers-unsaved", ".json"),
                                    sheet.write()));
        };
    }

    private static Path write(Path to, String text) {
        try {
            WholeFile.write(to, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
            return to;
        } catch (IOException e) {
            throw new UserFacingException(
                    say("Cannot write to %s: %s", to, FileErrors.whyNotWritten(e)), e);
        }
    }
}
