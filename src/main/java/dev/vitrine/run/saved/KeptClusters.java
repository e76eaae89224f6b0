package dev.vitrine.run.saved;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.support.failure.UserFacingException;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// The clusters of free play that a user can continue, each in its own folder. Several windows
/// share them. All methods use the disk.
public record KeptClusters(Path root) {
    /// No new cluster is kept once this limit or the size limit below is reached.
    public static final int CLUSTERS_MAX = 20;

    public static final int GIGABYTES_MAX = 2;

    private static final String PREFIX = "cluster-";

    /// The minimum age at which an unused folder is deleted. Another window may be about to lock a
    /// younger folder.
    private static final Duration UNUSED_AGE_MIN = Duration.ofMinutes(1);

    private static final Pattern LOG_FOLDER = Pattern.compile("(?!__)(.+)-\\d+");

    /// The depth of a partition's folder, as in `data/node-1/orders-0`.
    private static final int LOG_DEPTH = 3;

    /// @param usedAt when one of its files last changed
    public record Entry(
            Path folder, Instant usedAt, long bytes, List<String> topics, boolean isChanged) {}

    /// Lists the kept clusters: those that the user has changed first, then the newest first. Also
    /// deletes the folders without work that a killed window has left.
    public List<Entry> list() {
        List<Entry> all = new ArrayList<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(root, PREFIX + "*")) {
            for (Path folder : folders) {
                Entry entry = describe(folder);
                if (mayHaveWork(entry)) {
                    all.add(entry);
                } else if (entry.usedAt.plus(UNUSED_AGE_MIN).isBefore(Instant.now())) {
                    deleteUnlessOpen(folder);
                }
            }
        } catch (IOException _) {
            // There is no folder before the first cluster. Creating one reports other failures.
        }
        all.sort(Comparator.comparing(Entry::isChanged).thenComparing(Entry::usedAt).reversed());
        return all;
    }

    private static boolean mayHaveWork(Entry entry) {
        return !Files.notExists(entry.folder.resolve(PlanFile.NAME))
                && (!entry.topics.isEmpty() || entry.isChanged);
    }

    private static boolean isChanged(Path folder) {
        try {
            return KeptCluster.planIn(folder).isChanged();
        } catch (UserFacingException _) {
            return true;
        }
    }

    private static void deleteUnlessOpen(Path folder) {
        try {
            delete(folder);
        } catch (ClusterException _) {
            // The window that has the folder open deletes it.
        }
    }

    private static Entry describe(Path folder) throws IOException {
        LongSummaryStatistics sizes = new LongSummaryStatistics();
        LongSummaryStatistics times = new LongSummaryStatistics();
        Set<String> topics = new TreeSet<>();
        Files.walkFileTree(
                folder,
                new SimpleFileVisitor<>() {
                    @Override
                    public FileVisitResult preVisitDirectory(Path each, BasicFileAttributes its) {
                        Matcher name = LOG_FOLDER.matcher(String.valueOf(each.getFileName()));
                        if (folder.relativize(each).getNameCount() >= LOG_DEPTH && name.matches()) {
                            topics.add(name.group(1).replace('+', '.'));
                        }
                        times.accept(its.lastModifiedTime().toMillis());
                        return FileVisitResult.CONTINUE;
                    }

                    @Override
                    public FileVisitResult visitFile(Path each, BasicFileAttributes its) {
                        sizes.accept(its.size());
                        times.accept(its.lastModifiedTime().toMillis());
                        return FileVisitResult.CONTINUE;
                    }

                    // A running cluster deletes files.
                    @Override
                    public FileVisitResult visitFileFailed(Path each, IOException e) {
                        return FileVisitResult.CONTINUE;
                    }
                });
        return new Entry(
                folder,
                Instant.ofEpochMilli(times.getMax()),
                sizes.getSum(),
                List.copyOf(topics),
                isChanged(folder));
    }

    /// Creates and locks an empty folder. Closing deletes it, unless the caller marks it as wanted.
    ///
    /// @throws ClusterException with one sentence if a limit is reached, or the folder cannot be
    ///   written
    public KeptCluster create() {
        List<Entry> all = list();
        if (all.size() >= CLUSTERS_MAX
                || all.stream().mapToLong(Entry::bytes).sum() >= (long) GIGABYTES_MAX << 30) {
            throw new ClusterException(
                    say(
                            "Vitrine keeps at most %s clusters or %s GB. Delete one in the menu"
                                    + " Cluster.",
                            CLUSTERS_MAX, GIGABYTES_MAX));
        }
        try {
            KeptCluster made =
                    KeptCluster.take(
                            Files.createTempDirectory(Files.createDirectories(root), PREFIX));
            made.setWanted(false);
            return made;
        } catch (IOException e) {
            throw KeptCluster.cannotWrite(root, e);
        }
    }

    /// @throws ClusterException as [KeptCluster#take]
    public static void delete(Path folder) {
        try (KeptCluster taken = KeptCluster.take(folder)) {
            taken.setWanted(false);
        }
    }
}
