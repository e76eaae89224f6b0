package dev.vitrine.cluster.live;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.FolderLock;
import dev.vitrine.cluster.live.files.HiddenFolder;
import dev.vitrine.cluster.live.files.TemporaryFolders;
import dev.vitrine.engine.env.DateHistory;
import dev.vitrine.engine.env.StorageException;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.StringReader;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// A cluster's folder. `cluster.properties` has the cluster's id, the roles of its nodes, and
/// perhaps the dates at which it ran. `node-1`, `node-2`, … are the nodes' disks, each with Kafka's
/// `meta.properties`. A lock keeps other processes out.
final class DataFolder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(DataFolder.class);

    static final String CLUSTER = "cluster.properties";
    private static final String META = "meta.properties";

    private final Path root;
    private final FolderLock lock;
    private final boolean temporary;
    private final FileStorage storage;
    private final DiskQuota quota;
    private final List<String> notices = new ArrayList<>();
    private String clusterId = "";
    private List<Role> roles = List.of();

    /// A [DateHistory] as text; empty for none.
    private String dates = "";

    /// The nodes that were removed. They keep their place in [#roles], and an empty folder.
    private Set<Integer> removed = Set.of();

    private DataFolder(Path root, FolderLock lock, boolean temporary) {
        this.root = root;
        this.lock = lock;
        this.temporary = temporary;
        this.quota =
                temporary ? new DiskQuota(DiskQuota.TEMPORARY_BYTES_MAX) : DiskQuota.unlimited();
        this.storage = new FileStorage(root, !temporary, new LogTap());
    }

    /// Opens the data of a cluster, or creates it.
    ///
    /// 1. A new cluster gets the roles of `config`, and needs a folder that Kafka does not use.
    /// 2. An existing cluster keeps its nodes. When `config` asks for more brokers, new ones join.
    ///
    /// @throws ClusterException with one sentence when the folder cannot be used
    static DataFolder open(ClusterConfig config) {
        DataFolder folder = locked(config.dataDir());
        try {
            if (folder.temporary) {
                TemporaryFolders.mark(folder.root);
            } else {
                TemporaryFolders.keep(folder.root);
            }
            // Only now, because a user may open the folder that a killed process left.
            TemporaryFolders.deleteAbandoned();
            if (OperatingSystem.current() == OperatingSystem.WINDOWS) {
                TemporaryFolders.collectLibraries();
            }
            folder.readCluster(config);
            return folder;
        } catch (StorageException e) {
            folder.close();
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        } catch (IOException e) {
            folder.close();
            throw cannotWrite(folder.root, e);
        } catch (RuntimeException e) {
            folder.close();
            throw e;
        }
    }

    private static DataFolder locked(Optional<Path> at) {
        Path root = at.orElseGet(DataFolder::temporaryFolder);
        if (!Files.exists(root.resolve(CLUSTER))) {
            KafkaFolders.reject(root);
        }
        try {
            Files.createDirectories(root);
            return FolderLock.tryLock(root)
                    .map(lock -> new DataFolder(root, lock, at.isEmpty()))
                    .orElseThrow(() ->
                            new ClusterException(
                                    "the data in " + root + " is in use by another cluster"));
        } catch (FileAlreadyExistsException e) {
            throw new ClusterException(root + " is a file, not a folder", e);
        } catch (IOException e) {
            throw cannotWrite(root, e);
        }
    }

    private static Path temporaryFolder() {
        try {
            return TemporaryFolders.create();
        } catch (IOException e) {
            throw cannotWrite(Path.of(System.getProperty("java.io.tmpdir")), e);
        }
    }

    private static ClusterException cannotWrite(Path at, IOException e) {
        return new ClusterException("cannot write to " + at + ": " + FileErrors.reason(e), e);
    }

    private void readCluster(ClusterConfig config) {
        Optional<ByteBuffer> stored = storage.readWhole(CLUSTER);
        if (stored.isEmpty()) {
            clusterId = newId();
            saveRoles(config.roles());
            return;
        }
        Properties properties = parse(stored.get());
        clusterId = properties.getProperty("cluster.id", "");
        List<Role> kept = storedRoles(root, properties);
        if (clusterId.isEmpty()
                || kept.stream().noneMatch(Role::isController)
                || kept.stream().noneMatch(Role::isBroker)) {
            throw damaged(root);
        }
        roles = kept;
        dates = properties.getProperty("dates", "");
        List<String> gone = List.of(properties.getProperty("removed", "").split(","));
        removed =
                IntStream.rangeClosed(1, kept.size())
                        .filter(id ->
                                gone.contains(Integer.toString(id))
                                        && !kept.get(id - 1).isController())
                        .boxed()
                        .collect(Collectors.toSet());
        checkComplete();
        if (KafkaFolders.isOne(root)) {
            notices.add(
                    "Apache Kafka also uses "
                            + root
                            + " and renames folders that it does not know; move "
                            + CLUSTER
                            + " and the folders node-1, node-2, … to a new folder");
        }
        notices.addAll(StoredNodes.notices(root, kept, config));
        saveRoles(StoredNodes.joined(kept, config));
    }

    private static ClusterException damaged(Path root) {
        return new ClusterException(
                root.resolve(CLUSTER) + " is damaged, or not a file of Vitrine");
    }

    /// A node without its folder would start without data, and could outvote nodes that have it.
    private void checkComplete() {
        List<String> missing =
                IntStream.rangeClosed(1, roles.size())
                        .mapToObj(this::nodeFolder)
                        .filter(Files::notExists)
                        .map(folder -> String.valueOf(folder.getFileName()))
                        .toList();
        if (missing.isEmpty()) {
            return;
        }
        List<String> renamed =
                storage.list("").stream()
                        .filter(name -> name.endsWith("-stray/"))
                        .filter(name -> missing.contains(name.replaceFirst("\\..*", "")))
                        .map(name -> name.substring(0, name.length() - 1))
                        .toList();
        throw new ClusterException(
                "part of the data in "
                        + root
                        + " is missing ("
                        + String.join(", ", missing)
                        + "); "
                        + (renamed.isEmpty()
                                ? "put it back, or create an empty folder for each broker that may"
                                        + " start without data"
                                : "Apache Kafka also uses this folder and has renamed it ("
                                        + String.join(", ", renamed)
                                        + "); move it to another folder with its old name,"
                                        + " together with "
                                        + CLUSTER));
    }

    /// What a user who opened the data should know, one sentence each.
    List<String> notices() {
        return List.copyOf(notices);
    }

    private static List<Role> storedRoles(Path root, Properties stored) {
        try {
            return Stream.of(stored.getProperty("roles", "").split(","))
                    .map(role -> Role.valueOf(role.strip()))
                    .toList();
        } catch (IllegalArgumentException e) {
            throw damaged(root);
        }
    }

    /// The roles of the nodes of the cluster in a folder.
    ///
    /// @throws ClusterException with one sentence when the folder has no cluster
    static List<Role> storedRoles(Path root) {
        Path file = root.resolve(CLUSTER);
        try {
            return storedRoles(root, parse(ByteBuffer.wrap(Files.readAllBytes(file))));
        } catch (NoSuchFileException e) {
            throw new ClusterException("there is no cluster in " + root, e);
        } catch (IOException e) {
            throw new ClusterException("cannot read " + file + ": " + FileErrors.reason(e), e);
        }
    }

    /// A new cluster id: 16 random bytes as 22 characters of base64.
    String clusterId() {
        return clusterId;
    }

    /// The roles of nodes 1, 2, …
    List<Role> roles() {
        return roles;
    }

    /// Stores the roles of the nodes for the next start.
    ///
    /// @throws StorageException when the file cannot be written
    final void saveRoles(List<Role> changed) {
        if (changed.equals(roles)) {
            return;
        }
        // This file first, so that the data never looks incomplete if the process is killed here.
        for (int nodeId = roles.size() + 1; nodeId <= changed.size(); nodeId++) {
            makeNodeFolder(nodeId);
        }
        save(changed, removed);
    }

    boolean isRemoved(int nodeId) {
        return removed.contains(nodeId);
    }

    /// Stores that a node is no longer part of the cluster, or is again.
    ///
    /// @throws StorageException when the file cannot be written
    void saveRemoved(int nodeId, boolean isRemoved) {
        Set<Integer> all = new TreeSet<>(removed);
        if (isRemoved ? all.add(nodeId) : all.remove(nodeId)) {
            save(roles, all);
        }
    }

    /// When the cluster ran. Older versions did not store that, so their metadata log gives an
    /// estimate.
    Optional<DateHistory> dates() {
        return DateHistory.parse(dates).or(() -> StoredMetadata.read(root).dates());
    }

    /// A failure loses nothing: the time since the last stored date then counts as a pause.
    void saveDates(DateHistory history) {
        dates = history.text();
        try {
            save(roles, removed);
        } catch (StorageException e) {
            LOG.warn("{}", e.getMessage());
        }
    }

    private void save(List<Role> changed, Set<Integer> gone) {
        List<String> names = changed.stream().map(Role::name).toList();
        Map<String, String> content = new TreeMap<>();
        content.put("cluster.id", clusterId);
        // Only builds of 2026 need this file.
        content.put("initial.nodes", "1");
        content.put("roles", String.join(",", names));
        if (!gone.isEmpty()) {
            content.put(
                    "removed", gone.stream().map(String::valueOf).collect(Collectors.joining(",")));
        }
        if (!dates.isEmpty()) {
            content.put("dates", dates);
        }
        storage.replace(CLUSTER, print(content));
        removed = gone;
        roles = List.copyOf(changed);
    }

    Path root() {
        return root;
    }

    DiskQuota quota() {
        return quota;
    }

    /// The folder with a node's files.
    Path nodeFolder(int nodeId) {
        return nodeFolder(root, nodeId);
    }

    static Path nodeFolder(Path root, int nodeId) {
        return root.resolve(HiddenFolder.NODE + nodeId);
    }

    /// The disk of a node.
    ///
    /// @param tap gets a copy of what is written to logs there
    /// @throws ClusterException with one sentence when the folder belongs to another node
    FileStorage nodeStorage(int nodeId, LogTap tap) {
        Path folder = nodeFolder(nodeId);
        try {
            if (nodeId > roles.size()) {
                makeNodeFolder(nodeId);
            } else if (!Files.isWritable(folder)) {
                throw cannotWrite(folder, new AccessDeniedException(folder.toString()));
            }
            FileStorage disk = new FileStorage(folder, !temporary, tap, quota);
            Optional<ByteBuffer> stored = disk.readWhole(META);
            if (stored.isEmpty()) {
                claim(disk, nodeId);
            } else {
                checkOwner(folder, parse(stored.get()), nodeId);
            }
            return disk;
        } catch (StorageException e) {
            throw new ClusterException(String.valueOf(e.getMessage()), e);
        }
    }

    /// Creates the folder of a new node. An existing folder must be empty or a broker's own,
    /// because wiping the node deletes all files in it.
    private void makeNodeFolder(int nodeId) {
        Path folder = nodeFolder(nodeId);
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw cannotWrite(folder, e);
        }
        List<String> files = storage.list("node-" + nodeId);
        if (!files.isEmpty() && !files.contains(META)) {
            throw new ClusterException(
                    folder + " contains other files, but a new broker needs an empty folder");
        }
    }

    /// Deletes all files of a node.
    ///
    /// @throws StorageException when they cannot be deleted
    void wipe(FileStorage disk, int nodeId) {
        disk.wipe();
        claim(disk, nodeId);
    }

    private void claim(FileStorage disk, int nodeId) {
        Map<String, String> content = new TreeMap<>();
        content.put("version", "1");
        content.put("cluster.id", clusterId);
        content.put("node.id", Integer.toString(nodeId));
        content.put("directory.id", newId());
        disk.replace(META, print(content));
    }

    private void checkOwner(Path folder, Properties meta, int nodeId) {
        String cluster = meta.getProperty("cluster.id", "");
        String node = meta.getProperty("node.id", "");
        if (!cluster.equals(clusterId)) {
            throw new ClusterException(
                    "the data in "
                            + folder
                            + " belongs to cluster "
                            + cluster
                            + ", not to "
                            + clusterId);
        }
        if (!node.equals(Integer.toString(nodeId))) {
            throw new ClusterException(
                    "the data in "
                            + folder
                            + " belongs to node "
                            + node
                            + ", not to node "
                            + nodeId);
        }
    }

    private static String newId() {
        SecureRandom random = new SecureRandom();
        byte[] bytes = new byte[16];
        random.nextBytes(bytes);
        // Like Kafka, no id begins with a dash, so that it can be used on a command line.
        bytes[0] &= 0x7f;
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
    }

    private static Properties parse(ByteBuffer content) {
        Properties properties = new Properties();
        try {
            properties.load(new StringReader(StandardCharsets.UTF_8.decode(content).toString()));
        } catch (IOException | IllegalArgumentException e) {
            // The file is damaged. The code that needs a missing value reports it.
            properties.clear();
        }
        return properties;
    }

    private static ByteBuffer print(Map<String, String> content) {
        StringBuilder text = new StringBuilder();
        content.forEach((key, value) -> text.append(key).append('=').append(value).append('\n'));
        return StandardCharsets.UTF_8.encode(text.toString());
    }

    /// Releases the folder. A temporary one is deleted.
    @Override
    public void close() {
        lock.close();
        if (temporary) {
            try {
                TemporaryFolders.delete(root);
            } catch (NoSuchFileException e) {
                // Another cluster has deleted it since the lock ended.
            } catch (IOException e) {
                LOG.warn("Cannot delete {}: {}", root, FileErrors.reason(e));
            }
        }
    }
}
