package dev.vitrine.cli.pictures;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.RetriedFiles;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.support.failure.CommandException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/// Renames and deletes several files of a folder, either all or none. It first moves them to a
/// subfolder such as `before-accept-1`, so a killed process loses no file.
final class FolderChange {
    private record Move(Path from, Path to) {}

    private final Path folder;

    /// The files that lose their name.
    private final Set<Path> leaving = new LinkedHashSet<>();

    private final List<Move> renames = new ArrayList<>();

    FolderChange(Path folder) {
        this.folder = folder;
    }

    void delete(Path file) {
        leaving.add(file);
    }

    /// @param to must be free, or be deleted or renamed in this change
    void rename(Path from, Path to) {
        leaving.add(from);
        renames.add(new Move(from, to));
    }

    /// @param last runs after the files have their new names. If it throws, they get back the old
    /// @throws CommandException if the change fails
    void apply(Runnable last) {
        for (Move each : renames) {
            if (Files.exists(each.to, LinkOption.NOFOLLOW_LINKS) && !leaving.contains(each.to)) {
                throw new CommandException(
                        each.to + " is not a file of Vitrine's, so it is not replaced; move it");
            }
        }
        if (leaving.isEmpty()) {
            last.run();
            return;
        }
        Path aside = WholeFile.unusedName(folder, "before-accept", "");
        List<Move> done = new ArrayList<>();
        try {
            Files.createDirectory(aside);
            for (Path each : leaving) {
                move(new Move(each, aside.resolve(each.getFileName())), done);
            }
            for (Move each : renames) {
                move(new Move(aside.resolve(each.from.getFileName()), each.to), done);
            }
            last.run();
        } catch (IOException e) {
            throw undo(done, aside, "cannot change " + folder + ": " + FileErrors.reason(e));
        } catch (CommandException e) {
            throw undo(done, aside, String.valueOf(e.getMessage()));
        }
        try {
            RetriedFiles.deleteAll(aside);
        } catch (IOException e) {
            throw new CommandException(
                    "the old files in " + aside + " cannot be deleted: " + FileErrors.reason(e));
        }
    }

    private static void move(Move move, List<Move> done) throws IOException {
        RetriedFiles.move(move.from, move.to);
        done.add(move);
    }

    private static CommandException undo(List<Move> done, Path aside, String problem) {
        try {
            for (Move each : done.reversed()) {
                RetriedFiles.move(each.to, each.from);
            }
            RetriedFiles.delete(aside);
            return new CommandException(problem);
        } catch (IOException e) {
            return new CommandException(problem + "; some of the kept files are now in " + aside);
        }
    }
}
