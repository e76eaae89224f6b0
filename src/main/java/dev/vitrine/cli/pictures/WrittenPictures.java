package dev.vitrine.cli.pictures;

import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.still.Screenshot;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/// The folder of `play --shots`. It gets the pictures of one run, and what differs from them in a
/// second one. The two runs may have their own threads.
public final class WrittenPictures {
    private final Path folder;
    private final SortedMap<String, Variation> varies = new TreeMap<>();
    private final Set<String> names = new HashSet<>();
    private int count;
    private boolean hasFirstRunEnded;

    /// Makes the folder.
    ///
    /// @param kept the folder of `--compare`; null for none
    /// @throws CommandException if it is not writable, or has the pictures of `--compare`
    public WrittenPictures(Path folder, @Nullable Path kept) {
        this.folder = folder;
        try {
            Files.createDirectories(folder);
            if (kept != null && Files.exists(kept) && Files.isSameFile(folder, kept)) {
                throw new CommandException(
                        "--shots would overwrite the pictures of --compare; use another folder");
            }
        } catch (IOException e) {
            throw new CommandException(
                    "cannot write pictures to " + folder + ": " + FileErrors.reason(e));
        }
        if (!Files.isWritable(folder)) {
            throw new CommandException("cannot write pictures to " + folder);
        }
    }

    public void write(Screenshot taken) {
        PictureFiles files = new PictureFiles(folder, taken.name());
        OutputCheck.require(OutputKind.PNG, files.picture());
        PictureTextFile.write(taken.text(), files.text());
        PictureFiles.write(taken.picture(), files.picture());
        synchronized (this) {
            count++;
            names.add(taken.name());
            notifyAll();
        }
    }

    /// @param hasPassed false if the lesson has failed. Then it does not matter what varies
    public synchronized void endFirstRun(boolean hasPassed) {
        hasFirstRunEnded = true;
        if (!hasPassed) {
            names.clear();
            varies.clear();
        }
        notifyAll();
    }

    /// Takes a picture of the second run. Waits until the first run has come as far.
    public void compare(Screenshot again) {
        if (!awaitWritten(again.name())) {
            return;
        }
        PictureFiles files = new PictureFiles(folder, again.name());
        PictureTextFile.read(files.text())
                .map(text -> Variation.between(text, PictureFiles.read(files.picture()), again))
                .filter(each -> !each.isEmpty())
                .ifPresent(each -> note(again.name(), each));
    }

    private synchronized boolean awaitWritten(String name) {
        try {
            while (!names.contains(name) && !hasFirstRunEnded) {
                wait();
            }
        } catch (InterruptedException e) {
            // The next wait of the player ends the lesson.
            Thread.currentThread().interrupt();
        }
        return names.contains(name);
    }

    private synchronized void note(String name, Variation found) {
        if (names.contains(name)) {
            varies.put(name, Variation.NONE.and(found));
        }
    }

    /// Stores what varies beside the pictures, and returns it.
    public synchronized SortedMap<String, Variation> finish() {
        VariationsFile.write(varies, folder);
        return varies;
    }

    public synchronized int count() {
        return count;
    }
}
