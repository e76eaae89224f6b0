package dev.vitrine.run.saved;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.WholeFile;
import dev.vitrine.lesson.file.FileNames;
import dev.vitrine.lesson.file.OwnCourse;
import dev.vitrine.lesson.json.FileKind;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.run.saved.SavedFiles.Entry;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipOutputStream;

/// Saves a cluster as one file, and opens such files. The file is a ZIP archive with the plan
/// first, and then the data folder.
public final class ClusterFile {
    public static final String SUFFIX = ".vitrine-cluster";

    /// The limits of the unpacked content.
    static final long BYTES_MAX = (long) KeptClusters.GIGABYTES_MAX << 30;

    static final int FILES_MAX = 200_000;

    static final String ROLES = "cluster.properties";

    /// The paths that Vitrine gives to a cluster's files. No segment ends with a dot, so no path
    /// leads out of the folder.
    private static final Pattern NAME =
            Pattern.compile("cluster\\.properties|node-\\d{1,2}(/[\\w.+-]*[\\w-]){0,5}");

    private static final Pattern SEGMENT = Pattern.compile("node-\\d+/.*/\\d{20}\\.log");
    private static final Pattern DRIVE = Pattern.compile("\\p{Alpha}:/");

    private ClusterFile() {}

    /// Saves a running cluster, which is paused meanwhile. A failure leaves an existing file
    /// unchanged.
    ///
    /// @throws ClusterException with one sentence
    public static void save(Cluster cluster, ClusterPlan plan, Path to) {
        cluster.readFolder(data -> {
            try {
                WholeFile.write(to, out -> pack(data, plan, out));
            } catch (IOException e) {
                throw KeptCluster.cannotWrite(to, e);
            }
        });
    }

    private static void pack(Path data, ClusterPlan plan, OutputStream out) throws IOException {
        try (ZipOutputStream zip = new ZipOutputStream(out)) {
            zip.setLevel(Deflater.BEST_SPEED);
            zip.putNextEntry(new ZipEntry(PlanFile.NAME));
            zip.write(PlanFile.write(plan.changed()));
            for (Entry each : dataIn(SavedFiles.list(data, FileVisitOption.FOLLOW_LINKS))) {
                zip.putNextEntry(new ZipEntry(each.name() + (each.isFolder() ? "/" : "")));
                if (!each.isFolder()) {
                    each.content().writeTo(zip);
                }
            }
        } catch (FileSystemException e) {
            // The archive is open already, so this is a file of the cluster.
            throw cannotOpen(String.valueOf(e.getFile()), e);
        }
    }

    /// Selects the cluster's own files, without those that users or operating systems have added.
    /// Throws if a log segment would be left out, or if the cluster is too large.
    private static List<Entry> dataIn(List<Entry> all) {
        List<Entry> data = new ArrayList<>();
        for (Entry each : all) {
            String name = each.name();
            if (!each.isFolder()
                    && FileNames.isOfSystem(name.substring(name.lastIndexOf('/') + 1))) {
                continue;
            }
            if (NAME.matcher(name).matches()) {
                data.add(each);
            } else if (SEGMENT.matcher(name).matches()) {
                throw new ClusterException(
                        say("The log %s has a name that a saved cluster cannot have.", name));
            }
        }
        // The plan counts as one file, whether it is listed or not.
        checkSize(
                1 + all.stream().filter(each -> !each.name().equals(PlanFile.NAME)).count(),
                data.stream().mapToLong(each -> Math.clamp(each.bytes(), 0, BYTES_MAX + 1)).sum());
        return data;
    }

    private static void checkSize(long files, long bytes) {
        if (files > FILES_MAX || bytes > BYTES_MAX) {
            throw new ClusterException(
                    say(
                            "The cluster is too large. A saved cluster has at most %s GB in %s"
                                    + " files.",
                            KeptClusters.GIGABYTES_MAX, FILES_MAX));
        }
    }

    /// Whether the path looks like a saved cluster, which may still be damaged. False for a
    /// recording, and for a course that has a cluster among its files.
    public static boolean isSavedCluster(Path path) {
        if (path.toString().toLowerCase(Locale.ROOT).endsWith(SUFFIX)) {
            return FileKind.of(path) != FileKind.GZIP;
        }
        try (SavedFiles files = SavedFiles.open(path)) {
            return !files.entries().isEmpty()
                    && (path.endsWith(PlanFile.NAME) || !OwnCourse.isOne(path));
        } catch (ClusterException _) {
            return !OwnCourse.isOne(path);
        } catch (IOException | LessonFileException | IllegalArgumentException _) {
            return false;
        }
    }

    /// Validates a saved cluster, except for the content of its logs, and returns its plan.
    ///
    /// @throws UserFacingException with one sentence
    public static ClusterPlan check(Path path) {
        return read(path, (plan, _) -> plan);
    }

    /// Copies a saved cluster into a new folder of the kept clusters. A failure leaves nothing
    /// behind.
    ///
    /// @param path an archive, an unpacked folder, or the plan in that folder
    /// @return the new folder
    /// @throws UserFacingException with one sentence
    public static Path open(Path path, KeptClusters into) {
        return read(
                path,
                (plan, data) -> {
                    try (KeptCluster made = into.create()) {
                        for (Entry each : data) {
                            unpack(each, made.data().resolve(each.name()));
                        }
                        made.store(plan.changed());
                        made.setWanted(true);
                        return made.folder();
                    }
                });
    }

    private interface Reader<T> {
        T read(ClusterPlan plan, List<Entry> data) throws IOException;
    }

    private static <T> T read(Path path, Reader<T> reader) {
        String source = String.valueOf(path.getFileName());
        try (SavedFiles files = openFiles(source, path)) {
            Entry planFile = files.find(PlanFile.NAME).orElseThrow(() -> notACluster(source));
            checkSize(1, planFile.bytes() > PlanFile.BYTES_MAX ? Long.MAX_VALUE : 0);
            ByteArrayOutputStream json = new ByteArrayOutputStream();
            planFile.content().writeTo(json);
            ClusterPlan plan = PlanFile.read(source, new ByteArrayInputStream(json.toByteArray()));
            if (files.find(ROLES).isEmpty()
                    || files.entries().stream()
                            .anyMatch(each -> DRIVE.matcher(each.name()).lookingAt())) {
                throw new ZipException("other files than those of a cluster");
            }
            return reader.read(plan, dataIn(files.entries()));
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            throw PlanFile.damaged(source, e);
        } catch (IOException e) {
            throw cannotOpen(source, e);
        }
    }

    private static SavedFiles openFiles(String source, Path path) throws IOException {
        try {
            return SavedFiles.open(path);
        } catch (LessonFileException e) {
            throw PlanFile.damaged(source, e);
        }
    }

    private static ClusterException cannotOpen(String source, IOException e) {
        return new ClusterException(say("Cannot open %s: %s", source, FileErrors.reason(e)), e);
    }

    private static ClusterException notACluster(String source) {
        return new ClusterException(
                say(
                        "The file %s is not a saved cluster. If it is an archive with one, unpack"
                                + " it first.",
                        source));
    }

    private static void unpack(Entry entry, Path to) throws IOException {
        Files.createDirectories(entry.isFolder() ? to : to.resolveSibling(""));
        if (!entry.isFolder()) {
            try (OutputStream out = Files.newOutputStream(to, StandardOpenOption.CREATE_NEW)) {
                entry.content().writeTo(out);
            }
        }
    }
}
