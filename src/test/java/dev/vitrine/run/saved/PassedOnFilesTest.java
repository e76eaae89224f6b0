package dev.vitrine.run.saved;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Released;
import dev.vitrine.cli.VitrineCommand;
import dev.vitrine.support.output.OutputKind;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import java.util.zip.ZipOutputStream;

/// A saved cluster opens in the forms in which people pass it on.
final class PassedOnFilesTest {
    static final Path SHOP = Released.file("f9d43900/shop.vitrine-cluster");
    private static final List<String> ADDED =
            List.of(
                    "README.txt",
                    "Übung 1.pdf",
                    ".DS_Store",
                    "node-1/.DS_Store",
                    "node-1/orders-0/._00000000000000000000.log",
                    "node-2/read me.txt",
                    "__MACOSX/._vitrine-cluster.json");

    @TempDir Path home;

    private static Map<String, byte[]> shop() throws IOException {
        Map<String, byte[]> files = new TreeMap<>();
        try (ZipInputStream zip = new ZipInputStream(Files.newInputStream(SHOP))) {
            for (ZipEntry each = zip.getNextEntry(); each != null; each = zip.getNextEntry()) {
                if (!each.isDirectory()) {
                    files.put(each.getName(), zip.readAllBytes());
                }
            }
        }
        return files;
    }

    private Path pack(String name, Map<String, byte[]> files, UnaryOperator<String> rename)
            throws IOException {
        try (ZipOutputStream zip =
                new ZipOutputStream(
                        Files.newOutputStream(home.resolve(name)), Charset.forName("IBM850"))) {
            for (var each : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(rename.apply(each.getKey())));
                zip.write(each.getValue());
            }
        }
        return home.resolve(name);
    }

    private KeptCluster open(Path path) {
        assertThat(ClusterFile.isSavedCluster(path)).isTrue();
        return KeptCluster.take(ClusterFile.open(path, new KeptClusters(home.resolve("clusters"))));
    }

    private void opensWhole(Path path) throws IOException {
        Map<String, byte[]> expected = shop();
        expected.remove(PlanFile.NAME);
        try (KeptCluster kept = open(path);
                Stream<Path> files = Files.walk(kept.data())) {
            assertThat(files.filter(Files::isRegularFile)).hasSize(expected.size());
            expected.forEach(
                    (name, bytes) -> assertThat(kept.data().resolve(name)).hasBinaryContent(bytes));
            assertThat(kept.missingLogs()).isEmpty();
        }
    }

    @ParameterizedTest
    @CsvSource({
        "shop.zip, '', /",
        "shop.zip, ./, /",
        "shop.vitrine-cluster, Küche/shop/, /",
        "SHOP.ZIP, shop/, \\"
    })
    void anArchiveThatWasPackedAgainOpens(String name, String outer, String separator)
            throws IOException {
        Map<String, byte[]> files = shop();
        ADDED.forEach(each -> files.put(each, new byte[] {1}));
        files.put("node-1/", new byte[0]);
        Path file = pack(name, files, each -> (outer + each).replace("/", separator));
        opensWhole(file);
        assertThat(OutputKind.CLUSTER.mayReplace(file))
                .isEqualTo(name.endsWith(ClusterFile.SUFFIX));
    }

    @ParameterizedTest
    @ValueSource(strings = {"outer", "outer/shop", "outer/shop/vitrine-cluster.json"})
    void theUnpackedFolderOpens(String chosen) throws IOException {
        for (var each : shop().entrySet()) {
            Path file = home.resolve("outer/shop").resolve(each.getKey());
            Files.createDirectories(file.resolveSibling(""));
            Files.write(file, each.getValue());
        }
        Files.createDirectory(home.resolve("outer/__MACOSX"));
        opensWhole(home.resolve(chosen));
    }

    @Test
    void anIncompleteFileNamesItsPartitionsWithoutALog() throws IOException {
        Map<String, byte[]> files = shop();
        files.keySet()
                .removeIf(
                        name -> name.contains("/payments-") || name.startsWith("node-1/orders-2/"));
        try (KeptCluster kept = open(pack("shop.zip", files, name -> name))) {
            assertThat(kept.missingLogs().orElseThrow())
                    .endsWith("no log: orders-2, payments-0, payments-1, payments-2.");
        }
    }

    @Test
    void otherFilesAreNoClusters() {
        assertThat(
                        List.of(
                                home,
                                Released.file("4dede6e0/course.zip"),
                                Released.file("run.vitrine"),
                                Released.file("my-lesson.json")))
                .noneMatch(ClusterFile::isSavedCluster);
    }

    @Test
    void theCommandLineRefusesOtherBrokersButNotAnotherPort() {
        StringWriter text = new StringWriter();
        PrintWriter out = new PrintWriter(text, true);
        assertThat(VitrineCommand.run(out, out, SHOP.toString(), "--port", "0", "--racks", "a"))
                .isEqualTo(2);
        assertThat(text.toString())
                .startsWith("--racks cannot stand beside")
                .contains("a saved cluster");
    }
}
