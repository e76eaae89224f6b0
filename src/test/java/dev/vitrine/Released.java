package dev.vitrine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.GZIPInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/// The files that released versions wrote or shipped.
public final class Released {
    /// The commits, oldest first. Each has a folder.
    public static final List<String> VERSIONS =
            List.of(
                    "b2f4017",
                    "29b7f2f5",
                    "4dede6e0",
                    "fd9cc765",
                    "f9d43900",
                    "d68d7dee",
                    "de1588d1",
                    "4d1f9089");

    private Released() {}

    public static Path file(String name) {
        return Path.of("src/test/resources/released", name);
    }

    /// Unpacks `NAME.zip.gz`. Many similar files are smaller when they are compressed together.
    ///
    /// @return the folder
    public static Path unpack(String name, Path folder) throws IOException {
        try (ZipInputStream files =
                new ZipInputStream(
                        new GZIPInputStream(Files.newInputStream(file(name + ".zip.gz"))))) {
            for (ZipEntry each = files.getNextEntry(); each != null; each = files.getNextEntry()) {
                Path file = folder.resolve(each.getName());
                if (each.isDirectory()) {
                    Files.createDirectories(file);
                } else {
                    Files.createDirectories(file.resolveSibling(""));
                    Files.write(file, files.readAllBytes());
                }
            }
        }
        return folder;
    }
}
