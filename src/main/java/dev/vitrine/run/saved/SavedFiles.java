package dev.vitrine.run.saved;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.lesson.file.FileNames;
import dev.vitrine.lesson.file.ZipArchive;
import dev.vitrine.lesson.json.FileKind;

import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessMode;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;

/// The files of a saved cluster, in an archive or in a folder. Their names are relative to the
/// folder of the plan.
///
/// @param entries empty if there is no plan
record SavedFiles(List<Entry> entries, Closeable source) implements Closeable {
    /// Each unpacking may add a folder around the cluster.
    private static final int OUTER_FOLDERS_MAX = 4;

    private static final int BUFFER_BYTES = 1 << 16;

    /// @param name with `/` between its parts
    record Entry(String name, boolean isFolder, long bytes, WholeFile.Content content) {}

    /// @param path an archive, an unpacked folder, or the plan in that folder
    static SavedFiles open(Path path) throws IOException {
        if (Files.isDirectory(path) || path.endsWith(PlanFile.NAME)) {
            Optional<Path> folder =
                    folderWithPlan(
                            path.endsWith(PlanFile.NAME)
                                    ? path.toAbsolutePath().resolveSibling("")
                                    : path);
            return new SavedFiles(folder.isEmpty() ? List.of() : list(folder.get()), () -> {});
        }
        path.getFileSystem().provider().checkAccess(path, AccessMode.READ);
        if (FileKind.of(path) != FileKind.ZIP) {
            return new SavedFiles(List.of(), () -> {});
        }
        ZipArchive zip = ZipArchive.open(path);
        try {
            return new SavedFiles(list(zip), zip);
        } catch (RuntimeException e) {
            zip.close();
            throw e;
        }
    }

    private static Optional<Path> folderWithPlan(Path outer) throws IOException {
        Path folder = outer;
        for (int depth = 0; depth <= OUTER_FOLDERS_MAX; depth++) {
            if (Files.isRegularFile(folder.resolve(PlanFile.NAME))) {
                return Optional.of(folder);
            }
            try (Stream<Path> all = Files.list(folder)) {
                List<Path> inner =
                        all.filter(each ->
                                        Files.isDirectory(each)
                                                && !FileNames.isHidden(
                                                        String.valueOf(each.getFileName())))
                                .limit(2)
                                .toList();
                if (inner.size() != 1) {
                    break;
                }
                folder = inner.getFirst();
            }
        }
        return Optional.empty();
    }

    /// Lists the plan file, the roles file and the nodes' files in a folder, sorted by name. Stops
    /// one entry above [ClusterFile#FILES_MAX].
    static List<Entry> list(Path folder, FileVisitOption... options) throws IOException {
        List<Entry> found = new ArrayList<>();
        try (DirectoryStream<Path> tops =
                Files.newDirectoryStream(
                        folder,
                        "{%s,%s,node-[0-9],node-[0-9][0-9]}"
                                .formatted(PlanFile.NAME, ClusterFile.ROLES))) {
            for (Path top : tops) {
                try (Stream<Path> files = Files.walk(top, options)) {
                    for (Path file :
                            files.limit(ClusterFile.FILES_MAX + 1L - found.size()).toList()) {
                        found.add(entry(folder, file, options.length > 0));
                    }
                }
            }
        } catch (UncheckedIOException e) {
            throw Objects.requireNonNull(e.getCause());
        }
        found.sort(Comparator.comparing(Entry::name));
        return found;
    }

    private static Entry entry(Path folder, Path file, boolean followsLinks) throws IOException {
        String name = folder.relativize(file).toString().replace('\\', '/');
        boolean isFolder = Files.isDirectory(file);
        if ((!followsLinks && Files.isSymbolicLink(file))
                || !(isFolder || Files.isRegularFile(file))) {
            throw new ClusterException(
                    say("%s is a link or a device, and cannot be part of a saved cluster.", name));
        }
        return new Entry(
                name, isFolder, isFolder ? 0 : Files.size(file), out -> Files.copy(file, out));
    }

    private static List<Entry> list(ZipArchive zip) {
        List<ZipArchive.Packed> all = zip.entries();
        List<List<String>> plans =
                all.stream()
                        .map(ZipArchive.Packed::path)
                        .filter(path -> path.getLast().equals(PlanFile.NAME))
                        .toList();
        if (plans.isEmpty()) {
            return List.of();
        }
        if (plans.size() > 1) {
            throw new ClusterException(
                    say("The archive has several clusters. Unpack it, and open one of them."));
        }
        int depth = plans.getFirst().size() - 1;
        List<String> outer = plans.getFirst().subList(0, depth);
        return all.stream()
                .filter(each ->
                        each.path().size() > depth && each.path().subList(0, depth).equals(outer))
                .map(each ->
                        new Entry(
                                String.join("/", each.path().subList(depth, each.path().size())),
                                each.isFolder(),
                                each.entry().getSize(),
                                out -> copy(zip, each, out)))
                .toList();
    }

    Optional<Entry> find(String name) {
        return entries.stream().filter(each -> each.name().equals(name)).findFirst();
    }

    @Override
    public void close() throws IOException {
        source.close();
    }

    /// Copies an entry, and verifies its stated size and checksum. Java's ZIP reader checks
    /// neither.
    private static void copy(ZipArchive zip, ZipArchive.Packed file, OutputStream out)
            throws IOException {
        ZipEntry entry = file.entry();
        try (CheckedInputStream in = new CheckedInputStream(zip.read(file), new CRC32())) {
            for (long left = entry.getSize(); left > 0; left -= BUFFER_BYTES) {
                out.write(in.readNBytes((int) Math.min(left, BUFFER_BYTES)));
            }
            if (in.read() >= 0 || in.getChecksum().getValue() != entry.getCrc()) {
                throw new ZipException("a wrong checksum");
            }
        }
    }
}
