package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingException;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.engine.event.Event;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Predicate;

/// The window can open a recording of `serve --record`, however the process ended.
@Timeout(180)
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
class ServeRecordTest {
    @TempDir Path folder;

    private Path run;

    @BeforeEach
    void nameRun() {
        run = folder.resolve("run.vitrine");
    }

    private Served served(String... actions) throws IOException {
        Served served =
                new Served(
                        folder,
                        "--record",
                        run.toString(),
                        "--set",
                        "broker.session.timeout.ms=1500",
                        "--set",
                        "broker.heartbeat.interval.ms=200");
        served.awaitReady();
        for (String action : actions) {
            assertThat(served.answer(action)).startsWith("done: ");
        }
        return served;
    }

    private Served servedWithThreeRecords() throws IOException {
        return served(
                "{ \"createTopic\": { \"name\": \"orders\", \"partitions\": 1 } }",
                "{ \"startProducer\": { \"name\": \"shop\", \"topic\": \"orders\" } }",
                "{ \"send\": { \"producer\": \"shop\", \"records\": 3 } }",
                "kill 2");
    }

    /// Opens the growing file until it has events.
    private void awaitInFile(Predicate<Recording> wanted) {
        boolean isThere = false;
        while (!isThere) {
            try (Recording opened = RecordingFile.open(run)) {
                isThere = wanted.test(opened);
            } catch (RecordingException e) {
                assertThat(e).hasMessageContaining("is incomplete");
            }
        }
    }

    private static List<Event> events(Recording recording) {
        List<Event> events = new ArrayList<>();
        recording.events(0, recording.size(), events::add);
        return events;
    }

    private static boolean has(Recording opened, RecordFate.State state, int records) {
        Collection<RecordFate> fates = opened.ledgerAt(Long.MAX_VALUE).fates().values();
        return fates.stream().filter(fate -> fate.state() == state).count() == records;
    }

    private static boolean isWhole(Recording opened) {
        return has(opened, RecordFate.State.ACKNOWLEDGED, 3)
                && events(opened).stream().anyMatch(Event.NodeEnded.class::isInstance);
    }

    @Test
    void aRunOpensWhileItIsWrittenAndAfterAKill() throws Exception {
        try (Served served = servedWithThreeRecords()) {
            // The ledger can reach the file before the events of the same moment.
            awaitInFile(opened -> isWhole(opened) && hasProduceRequest(opened));
            served.kill();
        }
        try (Recording opened = RecordingFile.open(run)) {
            assertThat(opened.remark()).startsWith(run + " is incomplete: ");
            assertThat(isWhole(opened)).isTrue();
            assertThat(opened.at(opened.size()).node(2).isUp()).isFalse();
            assertThat(hasProduceRequest(opened)).isTrue();
        }
    }

    /// With its bytes.
    private static boolean hasProduceRequest(Recording opened) {
        return events(opened).stream()
                .anyMatch(event ->
                        event instanceof Event.RequestReceived request
                                && request.api().equals("Produce")
                                && opened.exchange(
                                                        request.node(),
                                                        request.connection(),
                                                        request.correlationId(),
                                                        Long.MAX_VALUE)
                                                .request()
                                        != null);
    }

    /// Audits the logs after each election, as the window does.
    @Test
    void lostRecordsAreInTheLedger() throws Exception {
        try (Served served =
                served(
                        "{ \"createTopic\": { \"name\": \"orders\", \"replicas\": [[1, 2, 3]] } }",
                        "{ \"startProducer\": { \"name\": \"shop\", \"topic\": \"orders\","
                                + " \"acks\": \"1\" } }",
                        "hold FETCH 2->1",
                        "hold FETCH 3->1",
                        "{ \"send\": { \"producer\": \"shop\", \"records\": 3 } }")) {
            awaitInFile(opened -> has(opened, RecordFate.State.ACKNOWLEDGED, 3));
            assertThat(served.answer("kill 1")).startsWith("done: ");
            awaitInFile(opened -> has(opened, RecordFate.State.LOST, 3));
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aRunThatIsStoppedIsWholeAndHasOnlyTheKillsOfItsUser(boolean quits) throws Exception {
        try (Served served = servedWithThreeRecords()) {
            if (quits) {
                assertThat(served.answer("quit")).isEqualTo("done: quit");
                assertThat(served.hasEnded()).isTrue();
            } else {
                served.stop();
            }
        }
        try (Recording opened = RecordingFile.open(run)) {
            assertThat(opened.remark()).isEmpty();
            assertThat(events(opened))
                    .filteredOn(Event.NodeEnded.class::isInstance)
                    .extracting(Event::node)
                    .containsExactly(2);
        }
    }
}
