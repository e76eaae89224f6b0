package dev.vitrine.cli.output;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.FilePermissions;
import dev.vitrine.cluster.live.files.RetriedFiles;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;

/// Checks the file that a command will write, before the work begins.
public final class OutputCheck {
    private OutputCheck() {}

    /// As [#require], and deletes the file of an earlier run. Otherwise an old report would still
    /// say "passed" after a run that ends early.
    ///
    /// @return the permissions for the new file
    public static FilePermissions removeOld(OutputKind kind, Path file) {
        require(kind, file);
        try {
            FilePermissions permissions = FilePermissions.ofWritable(file);
            if (Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS) && Files.size(file) > 0) {
                RetriedFiles.delete(file);
            }
            return permissions;
        } catch (IOException e) {
            throw new CommandException(file + " cannot be replaced: " + FileErrors.reason(e));
        }
    }

    /// @throws CommandException if a folder or a file of another kind has this name
    public static void require(OutputKind kind, Path to) {
        if (Files.isDirectory(to)) {
            throw new CommandException(to + " cannot be written: it is a folder");
        }
        if (!kind.mayReplace(to)) {
            throw new CommandException(
                    Files.isReadable(to)
                            ? "%s is not %s, so it is not replaced; choose another name, or move it"
                                    .formatted(to, kind.words())
                            : to + " cannot be read, so it is not replaced");
        }
    }
}
