package dev.vitrine.cluster.recording;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.vitrine.cluster.live.CapturedBytes;
import dev.vitrine.cluster.workload.ledger.LedgerEntry;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.snapshot.InvariantResult;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

@Timeout(120)
@Tag("slow")
@Tag("computes")
class RecordingFileTest {
    private static final int MUTATIONS = 600;

    @TempDir Path folder;

    private Path file() {
        return folder.resolve("run.vitrine");
    }

    private byte[] saved(int events) throws IOException {
        try (Recording recording = new Recording()) {
            for (int i = 0; i < events; i++) {
                recording.add(new Event.HighWatermarkMoved(1, 1_000 + i, "orders", 0, i));
                recording.add(new LedgerEntry.Sent("app", "orders", null), 1_000 + i);
                byte[] bytes = {0, 3, 0, 12, (byte) i};
                recording.add(new CapturedBytes.Frame(1, 7, i, i % 2 == 0, 1_000 + i, 5, bytes));
                recording.add(new CapturedBytes.Batches("an id", 0, i, i, batch(i)));
            }
            RecordingFile.save(recording, "a run", file());
        }
        return Files.readAllBytes(file());
    }

    private static byte[] batch(long offset) {
        SimpleRecord record = new SimpleRecord(1, "k".getBytes(StandardCharsets.UTF_8), null);
        ByteBuffer batch = MemoryRecords.withRecords(offset, Compression.NONE, 0, record).buffer();
        byte[] bytes = new byte[batch.remaining()];
        batch.get(bytes);
        return bytes;
    }

    private static byte[] packed(byte[] text) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (GZIPOutputStream out = new GZIPOutputStream(bytes)) {
            out.write(text);
        }
        return bytes.toByteArray();
    }

    private static byte[] unpacked(byte[] bytes) throws IOException {
        try (GZIPInputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
            return in.readAllBytes();
        }
    }

    private static List<Event> events(Recording recording) {
        List<Event> events = new ArrayList<>();
        recording.events(0, recording.size(), events::add);
        return events;
    }

    @Test
    void whatIsSavedIsOpened() throws IOException {
        saved(5_000);
        try (Recording opened = RecordingFile.open(file())) {
            assertThat(opened.size()).isEqualTo(5_000);
            assertThat(events(opened).get(4_321))
                    .isEqualTo(new Event.HighWatermarkMoved(1, 5_321, "orders", 0, 4_321));
            assertThat(opened.entries()).isEqualTo(5_000);
            assertThat(opened.ledgerAt(5_321).fates()).hasSize(4_322);
            assertThat(opened.exchange(1, 7, 4_321, 5_321).request())
                    .containsExactly(0, 3, 0, 12, (byte) 4_321);
            assertThat(opened.records("an id", 0, 10, 4_990, _ -> 0)).hasSize(4_980);
        }
        assertThat(folder.toFile().list()).containsExactly("run.vitrine");
    }

    @Test
    void whereEventsWereLeftOutNothingIsCheckedInAFileEither() {
        Snapshot was;
        try (Recording recording = new Recording()) {
            recording.add(new Event.ReplicaOpened(1, 1_000, "orders", 0, 0, 0, 5, List.of()));
            recording.inOrder(false);
            recording.add(new Event.HighWatermarkMoved(1, 1_001, "orders", 0, 9));
            recording.inOrder(true);
            recording.add(new Event.HighWatermarkMoved(1, 1_002, "orders", 0, 4));
            was = recording.at(3);
            RecordingFile.save(recording, "a gap", file());
        }
        assertThat(was.diagnostics().checks()).allMatch(InvariantResult::holds);
        try (Recording opened = RecordingFile.open(file())) {
            assertThat(opened.at(3)).isEqualTo(was);
        }
    }

    /// As after a `kill -9`, a full disk or half a download.
    @ParameterizedTest
    @ValueSource(ints = {20, 5_000})
    void aFileThatIsCutOffOpensUpToThere(int missingBytes) throws IOException {
        byte[] whole = saved(5_000);
        Files.write(file(), Arrays.copyOf(whole, whole.length - missingBytes));
        try (Recording opened = RecordingFile.open(file())) {
            assertThat(opened.size()).isEqualTo(5_000);
            assertThat(opened.remark())
                    .isEqualTo(
                            file()
                                    + " is incomplete: it was cut off, or is still being written."
                                    + " Events that could be read: 5000.");
        }
    }

    @Test
    void anEmptyRunIsARunToo() throws IOException {
        saved(0);
        try (Recording opened = RecordingFile.open(file())) {
            assertThat(opened.size()).isZero();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '~',
            textBlock =
                    """
                    hello                                | cannot be opened: it is not a Vitrine recording
                    {"vitrine":22}                       | cannot be opened: it was made by a newer Vitrine. It has version 22; this Vitrine reads versions 3 to 21
                    {"vitrine":2,"events":0}             | cannot be opened: it was made by an older Vitrine. It has version 2; this Vitrine reads versions 3 to 21
                    {"vitrine":"x"}                      | cannot be opened: it is not a Vitrine recording
                    {"vitrine":3,"events":9,"gaps":[5,5]}| cannot be opened: the gaps in its header are not in order
                    {"vitrine":4}                        | is incomplete: it was cut off, or is still being written
                    {"vitrine":6}%{"end":5}              | is corrupt in line 2: its last line counts 5 events, but it has 0
                    {"vitrine":6}%{"type":"X"}           | is corrupt in line 2: not a valid event
                    {"vitrine":6}%{"atMs":1,"entry":{}}  | is corrupt in line 2: not a valid ledger entry
                    {"vitrine":6}%{"type":"Frame"}       | is corrupt in line 2: not a valid body
                    {"vitrine":6}%{"type":"NodeConfigured","node":1,"atMs":1} | is corrupt in line 2: not a valid event
                    {"vitrine":6}%{"type":"Batches","topicId":"a","partition":0,"firstOffset":0,"lastOffset":0,"bytes":null} | is corrupt in line 2: not a valid body
                    {"vitrine":6}%{"atMs":1,"entry":{"type":"Sent","producer":null,"topic":"t"}}%{"end":0} | is corrupt: its events contradict each other
                    """)
    void whatIsNoRecordingIsRejectedWithASentence(String text, String sentence) throws IOException {
        Files.write(file(), packed(text.replace('%', '\n').getBytes(StandardCharsets.UTF_8)));
        assertThatThrownBy(() -> RecordingFile.open(file()))
                .isInstanceOf(RecordingException.class)
                .hasMessageStartingWith(file().toString())
                .hasMessageContaining(sentence);
    }

    @ParameterizedTest
    @ValueSource(longs = {Long.MAX_VALUE, RecordingFile.TIME_MS_MAX + 1, -1})
    void whatHappensAtNoTimeIsRejected(long atMs) {
        try (Recording recording = new Recording()) {
            recording.add(new Event.HighWatermarkMoved(1, atMs, "orders", 0, 2));
            RecordingFile.save(recording, "", file());
        }
        assertThatThrownBy(() -> RecordingFile.open(file()))
                .hasMessage(file() + " is corrupt in line 2: invalid time of an event: " + atMs);
    }

    @Test
    void aFileThatIsNotThereOrNotPackedIsRejected() throws IOException {
        assertThatThrownBy(() -> RecordingFile.open(file()))
                .hasMessage("there is no file " + file());
        Files.writeString(file(), "{\"vitrine\":4}");
        assertThatThrownBy(() -> RecordingFile.open(file()))
                .hasMessage(file() + " is corrupt, or not a Vitrine recording");
        Files.write(file(), new byte[0]);
        assertThatThrownBy(() -> RecordingFile.open(file()))
                .hasMessage(file() + " is incomplete, or not a Vitrine recording");
    }

    @Test
    void whatWasThereStaysWhenAFileCannotBeWritten() throws IOException {
        Path file = folder.resolve("no").resolve("run.vitrine");
        Files.createDirectory(file());
        Files.writeString(file().resolve("mine"), "a folder with something in it");
        try (Recording recording = new Recording()) {
            assertThatThrownBy(() -> RecordingFile.save(recording, "", file))
                    .isInstanceOf(RecordingException.class)
                    .hasMessage("cannot write to " + file + ": there is no such folder");
            assertThatThrownBy(() -> RecordingFile.saveEvents(recording, file()))
                    .isInstanceOf(RecordingException.class)
                    .hasMessageStartingWith("cannot write to " + file() + ": ");
        }
        assertThat(folder.toFile().list()).containsExactly("run.vitrine");
    }

    /// Who closes the window right after saving has saved.
    @Test
    void aRunStaysUntilItIsWritten() throws InterruptedException {
        Recording recording = new Recording();
        Thread closing = new Thread(recording::close);
        AtomicBoolean waits = new AtomicBoolean();
        recording.readWhole(() -> {
            closing.start();
            while (closing.isAlive() && !waits.get()) {
                waits.set(closing.getState() == Thread.State.TIMED_WAITING);
            }
        });
        closing.join();
        assertThat(waits).isTrue();
    }

    @Test
    void aRunThatIsGoneLeavesNoHalfAFile() {
        Recording recording = new Recording();
        for (int i = 0; i < SeekableStream.CHUNK_ITEMS; i++) {
            recording.add(new CapturedBytes.Frame(1, 7, i, false, i, 1, new byte[] {1}));
        }
        recording.close();
        assertThatThrownBy(() -> RecordingFile.save(recording, "", file()))
                .isInstanceOf(RecordingException.class)
                .hasMessageStartingWith("cannot read the recording: ");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aLineWithoutEndIsRejected() throws IOException {
        String endless = "{\"vitrine\":4}\n{\"type\":\"" + "x".repeat(5 << 20);
        Files.write(file(), packed(endless.getBytes(StandardCharsets.UTF_8)));
        assertThatThrownBy(() -> RecordingFile.open(file()))
                .hasMessageContaining("line 2: longer than");
    }

    @Test
    void aFileThatIsDamagedByChanceOpensOrIsRejected() throws IOException {
        byte[] whole = saved(300);
        byte[] text = unpacked(whole);
        Random random = new Random(11);
        int noticed = 0;
        for (int i = 0; i < MUTATIONS; i++) {
            boolean inText = i % 2 == 0;
            byte[] damaged = damaged(inText ? text : whole, random);
            Files.write(file(), inText ? packed(damaged) : damaged);
            try (Recording opened = RecordingFile.open(file())) {
                noticed += opened.remark().isEmpty() ? 0 : 1;
                assertThat(events(opened)).hasSize((int) opened.size());
                opened.at(opened.size());
                opened.ledgerAt(opened.lastMs());
                opened.exchange(1, 7, 150, Long.MAX_VALUE);
                assertThat(opened.records("an id", 0, 0, 300, _ -> 0)).hasSizeLessThan(301);
            } catch (RecordingException e) {
                noticed++;
                assertThat(e).message().contains("run.vitrine");
            }
        }
        assertThat(noticed).isGreaterThan(MUTATIONS / 2);
    }

    private static byte[] damaged(byte[] whole, Random random) {
        byte[] damaged = whole.clone();
        int at = random.nextInt(damaged.length);
        switch (random.nextInt(4)) {
            case 0 -> damaged[at] = (byte) random.nextInt(256);
            case 1 -> {
                for (int i = at; i < Math.min(damaged.length, at + 20); i++) {
                    damaged[i] = (byte) random.nextInt(256);
                }
            }
            case 2 -> damaged = Arrays.copyOf(damaged, at);
            default -> {
                int from = random.nextInt(damaged.length);
                int count = Math.min(50, damaged.length - Math.max(at, from));
                System.arraycopy(whole, from, damaged, at, count);
            }
        }
        return damaged;
    }
}
