package dev.vitrine.cluster.recording;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.cluster.live.files.RetriedFiles;
import dev.vitrine.cluster.live.files.WholeFile;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Objects;
import java.util.function.IntConsumer;
import java.util.zip.ZipException;

/// Recordings in files: JSON lines compressed with gzip.
///
/// ```text
/// {"vitrine":6,"title":"Free play"}
/// {"type":"NodeStarted",…}                  each event, in order
/// {"atMs":…,"entry":{"type":"Sent",…}}      each entry of the ledger, in order
/// {"type":"Frame",…}                        the bytes that went by, as far as they are kept
/// {"inOrder":false}                         events are missing from here on, until it says true
/// {"end":12345}                             the number of events
/// ```
///
/// The last line marks a complete file. An incomplete one opens with everything before the missing
/// part.
///
/// A field that is missing in an older version is read as null, 0 or false. The event's constructor
/// replaces null with the value that was true then. [EventMigration] converts fields that have
/// changed since then.
public final class RecordingFile {
    /// The file name extension.
    public static final String SUFFIX = ".vitrine";

    /// The version that is written. A build rejects unknown fields and events, so it must be
    /// increased when they change. `RecordingFormatTest` stores the fields of each version.
    ///
    /// - 3: commit b2f4017
    /// - 4: commit 88428c2d
    /// - 5: commit 0f474bfa
    /// - 6: commit ed1f3ed3
    /// - 7: commit 29b7f2f5
    /// - 8: has `SegmentsChanged`, a producer's newest records, and whether a client crashed
    /// - 9: has the `sender` of a request
    /// - 10: has `CountsChanged`
    /// - 11: commit 4dede6e0
    /// - 12: commit fd9cc765
    /// - 13: has the `offsets` of an answer, and the session timeout of a member
    /// - 14: has `ClusterObserved` and `RecordsRestored`
    /// - 15: a poll can be throttled, or find no controller
    /// - 16: has `OrdinalsRestored`, a producer's pending records by partition, and whether it is
    ///   paused
    /// - 17: has `ActionBegan`, `ActionEnded`, `ClusterContinued`, and the offsets that a consumer
    ///   read
    /// - 18: has `ClientDeclared`, and the age of the records in a request
    /// - 19: has the number of records that compaction removed
    /// - 20: has the checksum of a batch that a leader stores, and `ClientRemoved`
    static final int VERSION = 21;

    /// The oldest version that can be read: the first release.
    static final int OLDEST = 3;

    /// The largest valid time: the end of the year 9999. Loops that count up from a time near
    /// `Long.MAX_VALUE` would never end.
    static final long TIME_MS_MAX = 253_402_300_799_999L;

    private RecordingFile() {}

    /// Saves the recording so far. An existing file is replaced only when the new one is complete.
    ///
    /// @throws RecordingException when the file can't be written
    public static void save(Recording recording, String title, Path file) {
        write(
                recording,
                file,
                to -> {
                    try (OutputStream out = new PackedStream(to)) {
                        writeAll(recording, new RecordingWriter(out, title));
                    }
                });
    }

    /// A recording with the same content, for another owner.
    ///
    /// @throws RecordingException when no temporary file can be written
    public static Recording copy(Recording recording, String title) {
        try {
            Path file = Files.createTempFile("vitrine-recording-", SUFFIX);
            try {
                save(recording, title, file);
                return open(file);
            } finally {
                RetriedFiles.delete(file);
            }
        } catch (IOException e) {
            throw new RecordingException("the recording cannot be copied: " + e.getMessage(), e);
        }
    }

    private static void writeAll(Recording recording, RecordingWriter to) {
        long size = recording.size();
        long entries = recording.entries();
        long from = 0;
        boolean isInOrder = true;
        for (long turn : recording.gaps(size)) {
            recording.events(from, turn, to::write);
            isInOrder = !isInOrder;
            to.inOrder(isInOrder);
            from = turn;
        }
        recording.events(from, size, to::write);
        recording.entries(0, entries, to::write);
        recording.bodies(to::write);
        to.end();
    }

    /// Saves only the events as JSON lines, without compression. An existing file is replaced in
    /// the same way.
    ///
    /// @throws RecordingException when the file can't be written
    public static void saveEvents(Recording recording, Path file) {
        write(recording, file, out -> writeEvents(recording, out));
    }

    /// Writes the events as JSON lines, without compression.
    ///
    /// @throws UncheckedIOException when they can't be written
    public static void writeEvents(Recording recording, OutputStream out) {
        recording.events(
                0,
                recording.size(),
                event -> {
                    try {
                        out.write(ExportedEvent.write(event));
                        out.write('\n');
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                });
    }

    private static void write(Recording recording, Path file, WholeFile.Content content) {
        recording.readWhole(() -> {
            try {
                WholeFile.write(file, content);
            } catch (IOException e) {
                throw notWritten(file, e);
            } catch (UncheckedIOException e) {
                throw notWritten(file, Objects.requireNonNull(e.getCause()));
            }
        });
    }

    private static RecordingException notWritten(Path file, IOException e) {
        return new RecordingException(
                "cannot write to " + file + ": " + FileErrors.whyNotWritten(e), e);
    }

    /// Checks only the start of a file.
    ///
    /// @throws RecordingException with one sentence when the file is not a recording of a known
    ///   version
    public static void check(Path file) {
        try (Recording recording = new Recording();
                InputStream in = Files.newInputStream(file);
                PackedLines lines = new PackedLines(in)) {
            readHeader(file, new RecordingReader(lines, recording));
        } catch (IOException e) {
            throw new RecordingException(rejection(file, e), e);
        }
    }

    /// Opens a recording, which must be closed. [Recording#remark] says if the end is missing.
    ///
    /// @throws RecordingException with one sentence when the file can't be read, is not a
    ///   recording, has an unknown version or no valid events
    public static Recording open(Path file) {
        return open(file, percent -> {});
    }

    /// Opens a recording as [#open(Path)].
    ///
    /// @param percent receives the progress on this thread
    public static Recording open(Path file, IntConsumer percent) {
        Recording recording = new Recording();
        try (InputStream in =
                        new ReadProgress(Files.newInputStream(file), Files.size(file), percent);
                PackedLines lines = new PackedLines(in)) {
            read(file, lines, recording);
            return recording;
        } catch (IOException e) {
            recording.close();
            throw new RecordingException(rejection(file, e), e);
        } catch (RuntimeException e) {
            recording.close();
            throw e;
        }
    }

    private static void read(Path file, PackedLines lines, Recording into) throws IOException {
        RecordingReader reader = new RecordingReader(lines, into);
        readHeader(file, reader);
        String missing = "";
        try {
            if (!reader.readAll()) {
                missing = " is incomplete: it was cut off, or is still being written";
            }
        } catch (EOFException e) {
            missing = " is incomplete: it was cut off, or is still being written";
        } catch (ZipException | CharacterCodingException | RecordingException e) {
            missing = " is corrupt in line " + lines.number() + ": " + e.getMessage();
        }
        if (!missing.isEmpty()) {
            if (into.size() == 0) {
                throw new RecordingException(file + missing);
            }
            into.remark(file + missing + ". Events that could be read: " + into.size() + ".");
        }
        goThrough(file, into);
    }

    private static void readHeader(Path file, RecordingReader reader) throws IOException {
        try {
            reader.readHeader();
        } catch (RecordingException e) {
            throw new RecordingException(file + " cannot be opened: " + e.getMessage(), e);
        }
    }

    /// Checks that all events can be applied.
    private static void goThrough(Path file, Recording recording) {
        try {
            recording.at(recording.size());
            recording.ledgerAt(Long.MAX_VALUE);
        } catch (RecordingException e) {
            throw new RecordingException(file + ": " + e.getMessage(), e);
        } catch (RuntimeException e) {
            throw new RecordingException(file + " is corrupt: its events contradict each other", e);
        }
    }

    private static String rejection(Path file, IOException e) {
        return switch (e) {
            case NoSuchFileException _ -> "there is no file " + file;
            case ZipException _ -> file + " is corrupt, or not a Vitrine recording";
            case EOFException _ -> file + " is incomplete, or not a Vitrine recording";
            case CharacterCodingException _ ->
                    file + " is not a Vitrine recording: it is not UTF-8 text";
            default -> "cannot read " + file + ": " + FileErrors.reason(e);
        };
    }
}
