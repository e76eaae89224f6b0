package dev.vitrine.run.saved;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.live.StoredMetadata;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.FolderLock;
import dev.vitrine.cluster.live.files.RetriedFiles;
import dev.vitrine.cluster.live.files.WholeFile;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/// The folder of one cluster of free play, locked while a window uses it. It holds the data folder
/// and the plan.
public final class KeptCluster implements AutoCloseable {
    static final String DATA = "data";
    private static final Logger LOG = LoggerFactory.getLogger(KeptCluster.class);

    /// The maximum number of partition names in a message. A longer message would cover the stage.
    private static final int NAMED_MAX = 50;

    private final Path folder;
    private final FolderLock lock;
    private boolean isWanted = true;
    private boolean isClosed;

    private KeptCluster(Path folder, FolderLock lock) {
        this.folder = folder;
        this.lock = lock;
    }

    /// Locks the folder.
    ///
    /// @throws ClusterException with one sentence if another window has locked it
    public static KeptCluster take(Path folder) {
        try {
            return new KeptCluster(
                    folder,
                    FolderLock.tryLock(folder)
                            .orElseThrow(() ->
                                    new ClusterException(
                                            say(
                                                    "That cluster is open in another window. Close"
                                                            + " it there first."))));
        } catch (IOException e) {
            throw cannotWrite(folder, e);
        }
    }

    static ClusterException cannotWrite(Path at, IOException e) {
        return new ClusterException(
                say("Cannot write to %s: %s", at, FileErrors.whyNotWritten(e)), e);
    }

    public Path folder() {
        return folder;
    }

    public Path data() {
        return folder.resolve(DATA);
    }

    /// @throws ClusterException with one sentence if the plan cannot be read
    public ClusterPlan plan() {
        return planIn(folder);
    }

    /// A sentence that names the partitions without a log; empty if all have one. Ask before the
    /// cluster starts, because its brokers create empty logs.
    public Optional<String> missingLogs() {
        List<String> names = StoredMetadata.read(data()).partitionsWithoutLog();
        if (names.isEmpty()) {
            return Optional.empty();
        }
        String named =
                names.stream()
                        .limit(NAMED_MAX)
                        .collect(
                                Collectors.joining(
                                        ", ", "", names.size() > NAMED_MAX ? ", …" : "."));
        return Optional.of(
                say("This cluster was saved incomplete. These partitions have no log: %s", named));
    }

    static ClusterPlan planIn(Path folder) {
        try (InputStream in = Files.newInputStream(folder.resolve(PlanFile.NAME))) {
            return PlanFile.read(folder.toString(), in);
        } catch (IOException e) {
            throw PlanFile.damaged(folder.toString(), e);
        }
    }

    /// Writes the plan file. Does nothing once this object is closed.
    ///
    /// @throws ClusterException with one sentence if the write fails. The previous plan then stays
    public synchronized void store(ClusterPlan plan) {
        if (!isClosed) {
            try {
                WholeFile.write(
                        folder.resolve(PlanFile.NAME), out -> out.write(PlanFile.write(plan)));
            } catch (IOException e) {
                throw cannotWrite(folder, e);
            }
        }
    }

    public synchronized boolean isWanted() {
        return isWanted;
    }

    /// Sets whether [#close] keeps the folder or deletes it.
    public synchronized void setWanted(boolean now) {
        isWanted = now;
    }

    /// Releases the lock, and deletes the folder unless it is wanted. Call after the cluster has
    /// ended.
    @Override
    public synchronized void close() {
        if (isClosed) {
            return;
        }
        isClosed = true;
        try {
            try (lock) {
                if (!isWanted) {
                    RetriedFiles.delete(folder.resolve(PlanFile.NAME));
                }
            }
            if (!isWanted) {
                RetriedFiles.deleteAll(folder);
            }
        } catch (IOException e) {
            LOG.warn("Cannot delete {}: {}", folder, FileErrors.reason(e));
        }
    }
}
