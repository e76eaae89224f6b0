package dev.vitrine.cluster.live.files;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ThreadLocalRandom;
import java.util.stream.IntStream;

/// Writes a file so that it has its old or its new content, whenever the process ends or the disk
/// is full.
public final class WholeFile {
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    /// Of a file's name, in the name of its unfinished copy. A name has at most 255 bytes.
    private static final int NAME_CHARS_MAX = 40;

    private WholeFile() {}

    /// The first of `name-1.ending`, `name-2.ending`, … that the folder does not have.
    public static Path unusedName(Path folder, String name, String ending) {
        return IntStream.iterate(1, i -> i + 1)
                .mapToObj(i -> folder.resolve(name + "-" + i + ending))
                .filter(each -> !Files.exists(each))
                .findFirst()
                .orElseThrow();
    }

    /// A killed process leaves this file behind, so its name says what it is.
    private static Path unfinishedCopyOf(Path file) {
        int[] name =
                String.valueOf(file.getFileName()).codePoints().limit(NAME_CHARS_MAX).toArray();
        return file.resolveSibling(
                "unfinished-copy-of-%s-%08x.tmp"
                        .formatted(
                                new String(name, 0, name.length),
                                ThreadLocalRandom.current().nextInt()));
    }

    /// The file keeps its permissions, and a read-only file is refused. A link stays, and its
    /// target gets the content. A device or a pipe gets the content directly.
    public static void write(Path file, Content content) throws IOException {
        write(file, FilePermissions.ofWritable(file), content);
    }

    /// @param permissions those of an earlier file with this name
    public static void write(Path file, FilePermissions permissions, Content content)
            throws IOException {
        if (Files.exists(file, LinkOption.NOFOLLOW_LINKS) && !Files.isRegularFile(file)) {
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(file))) {
                content.writeTo(out);
            }
            return;
        }
        Path to = Files.exists(file) ? file.toRealPath() : file;
        Path unfinished = unfinishedCopyOf(to);
        try {
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(unfinished))) {
                permissions.applyTo(unfinished);
                content.writeTo(out);
            }
            try (FileChannel written = RetriedFiles.open(unfinished, StandardOpenOption.WRITE)) {
                written.force(true);
            }
            RetriedFiles.move(unfinished, to);
        } finally {
            if (Files.exists(unfinished)) {
                RetriedFiles.delete(unfinished);
            }
        }
    }
}
