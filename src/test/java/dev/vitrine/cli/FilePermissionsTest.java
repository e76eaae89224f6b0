package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.vitrine.Released;
import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.export.web.PageFile;
import dev.vitrine.paint.Picture;
import dev.vitrine.support.output.OutputKind;

import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;

/// Each writer that replaces a file keeps its permissions, and refuses a read-only one.
final class FilePermissionsTest {
    @TempDir Path folder;

    static List<Named<ThrowingConsumer<Path>>> writers() {
        return List.of(
                Named.of("lesson or cluster", to -> WholeFile.write(to, out -> out.write('x'))),
                Named.of("page", to -> PageFile.write("x", to)),
                Named.of(
                        "picture",
                        to ->
                                Picture.write(
                                        new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB), to)),
                Named.of(
                        "report",
                        to ->
                                WholeFile.write(
                                        to,
                                        OutputCheck.removeOld(OutputKind.JSON_REPORT, to),
                                        out -> out.write('x'))),
                Named.of(
                        "recording",
                        to -> {
                            try (Recording run =
                                    RecordingFile.open(Released.file("run-5.vitrine"), _ -> {})) {
                                RecordingFile.save(run, "", to);
                            }
                        }));
    }

    @ParameterizedTest
    @MethodSource("writers")
    void permissionsStay(ThrowingConsumer<Path> writer) throws Throwable {
        assumeTrue(
                folder.getFileSystem().supportedFileAttributeViews().contains("posix"),
                "This system has no POSIX permissions");
        for (String mode : List.of("rw-------", "rw-rw-r--")) {
            Path file = Files.writeString(folder.resolve(mode), " ");
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString(mode));
            writer.accept(file);
            assertThat(Files.readAllBytes(file)).isNotEqualTo(new byte[] {' '});
            assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                    .isEqualTo(mode);
        }
    }

    @ParameterizedTest
    @MethodSource("writers")
    void aReadOnlyFileIsRefused(ThrowingConsumer<Path> writer) throws IOException {
        Path file = Files.writeString(folder.resolve("file"), " ");
        assertThat(file.toFile().setReadOnly()).isTrue();
        assertThatThrownBy(() -> writer.accept(file)).hasMessageContaining("read-only");
        assertThat(file).hasContent(" ");
    }
}
