package dev.vitrine.lesson.edit;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.lesson.json.JsonFile;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.support.failure.UserFacingException;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;

/// A lesson file that is open in the editor, with its earlier versions. For one thread.
public final class EditedFile {
    /// The oldest versions are forgotten.
    private static final int VERSIONS_MAX = 200;

    private final Deque<String> earlier = new ArrayDeque<>();
    private final Deque<String> undone = new ArrayDeque<>();
    private LessonDocument document;

    /// What the file had when it was last read or written.
    private String stored;

    private String typedIn = "";

    /// @throws UserFacingException if it is no valid lesson
    public EditedFile(Path file) {
        stored = JsonFile.text(file, LessonReader.FILE_BYTES_MAX);
        document = LessonDocument.of(file, stored);
    }

    /// Writes a whole file or nothing.
    ///
    /// @throws UserFacingException with the cause
    public static void write(LessonDocument document) {
        write(document.file(), document.json().text());
    }

    private static void write(Path to, String text) {
        try {
            WholeFile.write(to, out -> out.write(text.getBytes(StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UserFacingException(
                    say("Cannot write to %s: %s", to, FileErrors.whyNotWritten(e)), e);
        }
    }

    public LessonDocument document() {
        return document;
    }

    /// @param field the place that is typed in, or empty. All typing in one place is undone at once
    public void change(LessonDocument next, String field) {
        if (next.json().text().equals(document.json().text())) {
            return;
        }
        if (field.isEmpty() || !field.equals(typedIn)) {
            remember(document.json().text());
        }
        undone.clear();
        typedIn = field;
        document = next;
    }

    private void remember(String version) {
        earlier.push(version);
        if (earlier.size() > VERSIONS_MAX) {
            earlier.removeLast();
        }
    }

    public boolean canUndo() {
        return !earlier.isEmpty();
    }

    public void undo() {
        move(earlier, undone);
    }

    public boolean canRedo() {
        return !undone.isEmpty();
    }

    public void redo() {
        move(undone, earlier);
    }

    private void move(Deque<String> from, Deque<String> to) {
        LessonDocument next = LessonDocument.of(document.file(), from.pop());
        to.push(document.json().text());
        typedIn = "";
        document = next;
    }

    public boolean isSaved() {
        return stored.equals(document.json().text());
    }

    /// A deleted file has nothing that could be lost.
    public boolean isChangedOutside() {
        try {
            return Files.exists(document.file()) && !read().equals(stored);
        } catch (LessonFileException e) {
            return true;
        }
    }

    private String read() {
        return JsonFile.text(document.file(), LessonReader.FILE_BYTES_MAX);
    }

    /// @return false if another program has changed the file. Then nothing is written
    public boolean save() {
        if (isChangedOutside()) {
            return false;
        }
        if (!isSaved() || Files.notExists(document.file())) {
            overwrite();
        }
        return true;
    }

    public void overwrite() {
        write(document);
        stored = document.json().text();
    }

    /// Takes the version in the file. [#undo] brings back the editor's.
    public void reload() {
        String text = read();
        change(LessonDocument.of(document.file(), text), "");
        stored = text;
    }

    /// Writes the editor's version to a new file beside the lesson, for when nobody can be asked.
    public Path saveBeside() {
        return writeCopy(document, document.file().resolveSibling(""));
    }

    /// Writes a version to a new file in a folder.
    ///
    /// @throws UserFacingException with the cause
    public static Path writeCopy(LessonDocument document, Path folder) {
        Path to = WholeFile.unusedName(folder, document.lesson().id() + "-unsaved", ".json");
        write(to, document.json().text());
        return to;
    }
}
