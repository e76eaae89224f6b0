package dev.vitrine.run.saved;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.live.Cluster;
import dev.vitrine.live.ClusterException;
import dev.vitrine.live.files.FileErrors;
import dev.vitrine.live.files.WholeFile;
import dev.vitrine.output.OutputKind;

import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.CheckedInputStream;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/// A cluster as one file: a ZIP archive with its plan first, and then its data folder.
public final class ClusterFile {
    public static final String SUFFIX = ".vitrine-cluster";

    /// The limits of the unpacked content.
    static final long BYTES_MAX = (long) KeptClusters.GIGABYTES_MAX << 30;

    static final int FILES_MAX = 200_000;

    private static final String ROLES = "cluster.properties";

    /// No part ends with a dot, so none leads out of the folder.
    private static final Pattern NAME =
            Pattern.compile("cluster\\.properties|node-\\d{1,2}(/[\\w.-]*[\\w-]){0,3}/?");

    private static final int BUFFER_BYTES = 1 << 16;

    private ClusterFile() {}

    /// Saves a running cluster, which stands still meanwhile. A failure leaves an earlier file as
    /// it is.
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
        try (ZipOutputStream zip = new ZipOutputStream(out);
                Stream<Path> files = Files.walk(data)) {
            zip.setLevel(Deflater.BEST_SPEED);
            zip.putNextEntry(new ZipEntry(PlanFile.NAME));
            zip.write(PlanFile.write(plan.changed()));
            long bytes = 0;
            int count = 1;
            for (Path file : files.sorted().toList()) {
                boolean isFolder = Files.isDirectory(file);
                String name =
                        data.relativize(file).toString().replace('\\', '/') + (isFolder ? "/" : "");
                if (NAME.matcher(name).matches()) {
                    bytes += isFolder ? 0 : Files.size(file);
                    checkSize(++count, bytes);
                    zip.putNextEntry(new ZipEntry(name));
                    if (!isFolder) {
                        Files.copy(file, zip);
                    }
                }
            }
        }
    }

    private static void checkSize(int files, long bytes) {
        if (files > FILES_MAX || bytes > BYTES_MAX) {
            throw new ClusterException(
                    say(
                            "The cluster is too large. A saved cluster has at most %s GB in %s"
                                    + " files.",
                            KeptClusters.GIGABYTES_MAX, FILES_MAX));
        }
    }

    /// Copies a saved cluster to those that are kept. A failure leaves nothing behind.
    ///
    /// @return its new folder
    /// @throws UserFacingException with one sentence
    public static Path open(Path file, KeptClusters into) {
        String source = String.valueOf(file.getFileName());
        try (ZipFile zip = new ZipFile(file.toFile())) {
            ZipEntry first = zip.getEntry(PlanFile.NAME);
            if (first == null) {
                throw notACluster(source);
            }
            checkSize(zip.size(), first.getSize() > PlanFile.BYTES_MAX ? Long.MAX_VALUE : 0);
            copy(zip, first, OutputStream.nullOutputStream());
            ClusterPlan plan = PlanFile.read(source, zip.getInputStream(first));
            List<? extends ZipEntry> entries =
                    zip.stream().filter(each -> !each.getName().equals(PlanFile.NAME)).toList();
            checkSize(
                    entries.size(),
                    entries.stream()
                            .mapToLong(each -> Math.clamp(each.getSize(), 0, BYTES_MAX + 1))
                            .sum());
            if (zip.getEntry(ROLES) == null
                    || !entries.stream().allMatch(each -> NAME.matcher(each.getName()).matches())) {
                throw new ZipException("other files than those of a cluster");
            }
            try (KeptCluster made = into.create()) {
                for (ZipEntry each : entries) {
                    unpack(zip, each, made.data().resolve(each.getName()));
                }
                made.store(plan.changed());
                made.setWanted(true);
                return made.folder();
            }
        } catch (ZipException | EOFException | IllegalArgumentException e) {
            throw OutputKind.CLUSTER.mayReplace(file)
                    ? PlanFile.damaged(source, e)
                    : notACluster(source);
        } catch (IOException e) {
            throw new ClusterException(say("Cannot open %s: %s", source, FileErrors.reason(e)), e);
        }
    }

    private static ClusterException notACluster(String source) {
        return new ClusterException(
                say(
                        "The file %s is not a saved cluster. If it is an archive with one, unpack"
                                + " it first.",
                        source));
    }

    private static void unpack(ZipFile zip, ZipEntry entry, Path to) throws IOException {
        Files.createDirectories(entry.isDirectory() ? to : to.resolveSibling(""));
        if (!entry.isDirectory()) {
            try (OutputStream out = Files.newOutputStream(to, StandardOpenOption.CREATE_NEW)) {
                copy(zip, entry, out);
            }
        }
    }

    /// [ZipFile] checks neither the size nor the checksum that an entry states.
    private static void copy(ZipFile zip, ZipEntry entry, OutputStream out) throws IOException {
        try (CheckedInputStream in =
                new CheckedInputStream(zip.getInputStream(entry), new CRC32())) {
            for (long left = entry.getSize(); left > 0; left -= BUFFER_BYTES) {
                out.write(in.readNBytes((int) Math.min(left, BUFFER_BYTES)));
            }
            if (in.read() >= 0 || in.getChecksum().getValue() != entry.getCrc()) {
                throw new ZipException("a wrong checksum");
            }
        }
    }
}
