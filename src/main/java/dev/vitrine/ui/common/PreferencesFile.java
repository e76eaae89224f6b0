package dev.vitrine.ui.common;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.FilePermissions;
import dev.vitrine.cluster.live.files.RetriedFiles;

import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import java.io.IOException;
import java.io.StringReader;
import java.io.StringWriter;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/// The file of the window's preferences. Changes are written in the background, soon after they are
/// made.
///
/// Several windows can share the file: each applies its own changes to the file's current content.
final class PreferencesFile {
    /// Changes within this time are written together.
    private static final long COLLECT_MS = 100;

    /// How long [#save] waits at most, for example for a slow network folder.
    private static final long SAVE_S_MAX = 2;

    /// A line with a comment, or with a name and a value.
    private static final Pattern COMPLETE = Pattern.compile("\\s*#.*|[^=]+=.+");

    private static final Logger LOG = LoggerFactory.getLogger(PreferencesFile.class);

    /// Held while a file is written: file locks exclude other processes only.
    private static final Object WRITING = new Object();

    private final Path file;
    private final Executor writeExecutor;

    /// Changes that are not written yet, by the name of the changed setting. Guarded by itself.
    private final Map<String, Consumer<Properties>> pending = new LinkedHashMap<>();

    /// Whether a write is scheduled. Guarded by [#pending].
    private boolean isScheduled;

    /// Why the last write has failed; null if it has not.
    private volatile @Nullable IOException failure;

    PreferencesFile(Path file) {
        this(
                file,
                CompletableFuture.delayedExecutor(
                        COLLECT_MS, TimeUnit.MILLISECONDS, Thread::startVirtualThread));
    }

    /// @param soon runs the writes
    PreferencesFile(Path file, Executor soon) {
        this.file = file;
        this.writeExecutor = soon;
    }

    boolean exists() {
        return Files.exists(file);
    }

    /// The file's content; empty if there is no file, or if it cannot be read.
    Properties read() {
        try {
            return readOrPutAside();
        } catch (IOException e) {
            LOG.warn("Cannot read the window's settings, using the defaults: {}", e.toString());
            return new Properties();
        }
    }

    /// Reads the file. A damaged file is renamed, so that it is not overwritten, and counts as
    /// empty.
    private Properties readOrPutAside() throws IOException {
        if (!Files.isRegularFile(file)) {
            return new Properties();
        }
        Properties content = new Properties();
        String damage;
        try {
            String text = Files.readString(file);
            content.load(new StringReader(text));
            damage = damage(text);
        } catch (CharacterCodingException e) {
            damage = "it is not UTF-8 text";
        } catch (IllegalArgumentException e) {
            damage = String.valueOf(e.getMessage());
        }
        if (damage.isEmpty()) {
            return content;
        }
        Path aside =
                file.resolveSibling(file.getFileName() + ".damaged-" + System.currentTimeMillis());
        RetriedFiles.move(file, aside);
        LOG.warn(
                "The window's settings in {} are damaged: {}. Vitrine uses the defaults. The old"
                        + " file is now {}",
                file,
                damage,
                aside);
        return new Properties();
    }

    /// The reason why a parsable text is incomplete; empty if it is complete.
    private static String damage(String text) {
        if (text.isBlank()) {
            return "the file is empty";
        }
        if (text.indexOf('\0') >= 0) {
            // Some file systems leave zero bytes after a power failure.
            return "it contains zero bytes";
        }
        String last = text.substring(text.lastIndexOf('\n') + 1);
        return last.isBlank() || COMPLETE.matcher(last).matches() ? "" : "its last line is cut off";
    }

    /// Schedules a change for writing, and replaces a pending change of the same name.
    ///
    /// @param change is applied in the background to the file's content
    void change(String name, Consumer<Properties> change) {
        synchronized (pending) {
            pending.remove(name);
            pending.put(name, change);
            if (isScheduled) {
                return;
            }
            isScheduled = true;
        }
        writeExecutor.execute(this::write);
    }

    /// Writes all changes now.
    void save() {
        boolean hasEnded =
                CompletableFuture.runAsync(this::write, Thread::startVirtualThread)
                        .thenApply(_ -> true)
                        .completeOnTimeout(false, SAVE_S_MAX, TimeUnit.SECONDS)
                        .join();
        if (!hasEnded) {
            failure = new IOException(say("the folder does not answer"));
        }
    }

    /// Why the file lacks some changes; empty if the last write has worked.
    Optional<String> whyNotSaved() {
        return Optional.ofNullable(failure)
                .map(e -> say("Cannot write to %s: %s", file, FileErrors.whyNotWritten(e)));
    }

    /// Writes the pending changes. After a failure they stay pending, and are retried with the next
    /// write.
    private void write() {
        synchronized (WRITING) {
            Map<String, Consumer<Properties>> changes;
            synchronized (pending) {
                changes = new LinkedHashMap<>(pending);
                pending.clear();
                isScheduled = false;
            }
            try {
                if (!changes.isEmpty()) {
                    apply(changes.values());
                }
                failure = null;
            } catch (IOException e) {
                failure = e;
                LOG.warn("Cannot write the window's settings: {}", e.toString());
                synchronized (pending) {
                    changes.putAll(pending);
                    pending.clear();
                    pending.putAll(changes);
                }
            }
        }
    }

    private void apply(Collection<Consumer<Properties>> changes) throws IOException {
        Path to = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Files.createDirectories(Objects.requireNonNull(to.getParent()));
        Path lock = to.resolveSibling("." + to.getFileName() + ".lock");
        try (FileChannel locked =
                FileChannel.open(lock, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            lock(locked);
            Properties content = readOrPutAside();
            Properties before = (Properties) content.clone();
            changes.forEach(change -> change.accept(content));
            if (!content.equals(before)) {
                replace(to, content);
            }
        }
    }

    /// Waits while another process writes the file. Closing the channel ends the lock.
    private static void lock(FileChannel channel) {
        try {
            channel.lock();
        } catch (IOException e) {
            LOG.debug("This file system has no locks", e);
        }
    }

    /// Replaces the file atomically, so that after a crash it has either its old or its new
    /// content.
    private static void replace(Path to, Properties content) throws IOException {

        FilePermissions permissions = FilePermissions.ofWritable(to);
        Path unfinished = to.resolveSibling("." + to.getFileName() + ".new");
        try (FileChannel out =
                FileChannel.open(
                        unfinished,
                        StandardOpenOption.CREATE,
                        StandardOpenOption.WRITE,
                        StandardOpenOption.TRUNCATE_EXISTING)) {
            permissions.applyTo(unfinished);
            ByteBuffer bytes = StandardCharsets.UTF_8.encode(text(content));
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            out.force(true);
        }
        RetriedFiles.move(unfinished, to);
    }

    static String text(Properties content) {
        StringWriter text = new StringWriter();
        try {
            content.store(text, "Settings of Vitrine's window. Delete this file to reset them.");
        } catch (IOException e) {
            throw new AssertionError("a StringWriter does not fail", e);
        }
        return text.toString();
    }

    Path sibling(String name) {
        return file.resolveSibling(name);
    }
}
