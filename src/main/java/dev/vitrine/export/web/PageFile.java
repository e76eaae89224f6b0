package dev.vitrine.export.web;

import dev.vitrine.cluster.live.files.WholeFile;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/// Writes the file of a page.
public final class PageFile {
    private PageFile() {}

    /// The title of a run's page: the file name without its extension.
    public static String titleOf(Path file) {
        return String.valueOf(file.getFileName()).replaceFirst("(?<=.)\\.[^.]*$", "");
    }

    /// Creates missing folders. Half of a surrogate pair, which a shortened text may end with,
    /// becomes a question mark.
    public static void write(String page, Path to) throws IOException {
        Path folder = to.toAbsolutePath().getParent();
        if (folder != null) {
            Files.createDirectories(folder);
        }
        byte[] bytes = page.getBytes(StandardCharsets.UTF_8);

        WholeFile.write(to, out -> out.write(bytes));
    }
}
