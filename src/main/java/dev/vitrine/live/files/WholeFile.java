package dev.vitrine.live.files;

import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.UUID;

/// Writes a file so that it has its old or its new content, whenever the process ends or the disk
/// is full.
public final class WholeFile {
    public interface Content {
        void writeTo(OutputStream out) throws IOException;
    }

    private WholeFile() {}

    /// A link stays, and its target gets the content.
    public static void write(Path file, Content content) throws IOException {
        Path to = Files.exists(file) ? file.toRealPath() : file;
        Path unfinished = to.resolveSibling(UUID.randomUUID() + ".tmp");
        try {
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(unfinished))) {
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
