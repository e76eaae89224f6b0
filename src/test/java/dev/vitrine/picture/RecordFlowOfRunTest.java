package dev.vitrine.picture;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.cluster.workload.ledger.GroupPosition;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.details.logs.StillRecords;
import dev.vitrine.picture.motion.timing.RecordFlow;
import dev.vitrine.picture.motion.timing.RecordFlow.Kind;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Draws recorded runs frame by frame at half speed. What the student sees has its cause on the
/// screen before: a cell appears when the dot that carries its record has arrived.
@Tag("slow")
final class RecordFlowOfRunTest {
    private static final Path RUNS = Path.of("src/test/resources/lessons");
    private static final int SLOWDOWN = 2;
    private static final long FRAME_MS = 20;

    /// After the run, until all that happened is shown.
    private static final long REST_MS = 5_000;

    private static final Pattern CELL = Pattern.compile("cell-(.+)@(\\d+)-(\\d+)");
    private static final Pattern WAY =
            Pattern.compile("way-([A-Z]+)-(.+)-(-?\\d+)@(\\d+)(?:>(.+))?");
    private static final Pattern RECORDS = Pattern.compile("(.+) (\\d+) to (\\d+)");
    private static final Pattern HAS_READ = Pattern.compile("has read (\\d+)");

    private final StageLayout stage = Stages.detailed();

    @AutoClose private final PlayedStage played = new PlayedStage(stage);

    /// The cells that were shown, and the records whose dots were seen on their way, as `replica
    /// offset`.
    private final Set<String> shown = new HashSet<>();

    private final Set<String> travelled = new HashSet<>();

    /// The consumers at which a dot has arrived since they last counted more records.
    private final Set<String> delivered = new HashSet<>();

    /// The consumer of each dot on its way to one, by the dot's id.
    private Map<String, String> toReaders = Map.of();

    /// As `consumer partition offset`.
    private final Set<String> onTheWayToReaders = new TreeSet<>();

    private final Map<String, Integer> counts = new HashMap<>();
    private final List<String> faults = new ArrayList<>();
    private final Set<Kind> kinds = EnumSet.noneOf(Kind.class);

    @ParameterizedTest
    @CsvSource({"first-record, 1", "kill-the-leader, 3"})
    void nothingIsShownBeforeItsCause(String lesson, int brokers) {
        stage.setOptions(new StageOptions(true, EnumSet.allOf(Term.class), List.of()));
        played.setSlowdown(SLOWDOWN);
        played.playback().followNextRecord();
        try (Recording run = open(lesson)) {
            RecordedMoment end = new RecordedRun(run).latest();
            played.setContents(StillRecords.of(() -> end));
            play(run);
        }
        assertThat(faults).isEmpty();
        assertThat(shown).hasSizeGreaterThan(10);
        assertThat(kinds).contains(Kind.SEND, Kind.READ, Kind.ANSWER);
        assertThat(kinds.contains(Kind.COPY)).isEqualTo(brokers > 1);
    }

    @Test
    void recordsThatTravelToALaggingConsumerAreThoseThatItReads() {
        stage.setOptions(new StageOptions(true, EnumSet.allOf(Term.class), List.of()));
        Set<String> read = new TreeSet<>();
        try (Recording run = open("four-cooks")) {
            RecordedMoment end = new RecordedRun(run).latest();
            played.setContents(StillRecords.of(() -> end));
            play(run);
            for (PartitionView partition : end.snapshot().partitions()) {
                GroupPosition position = end.position("kitchen", partition.id());
                if (position != null) {
                    position.reads()
                            .forEach(each ->
                                    read.add(
                                            each.consumer()
                                                    + " "
                                                    + partition.id()
                                                    + " "
                                                    + each.offset()));
                }
            }
        }

        assertThat(read).hasSizeGreaterThanOrEqualTo(3);
        assertThat(onTheWayToReaders).isEqualTo(read);
    }

    private static Recording open(String lesson) {
        return RecordingFile.open(RUNS.resolve(lesson + RecordingFile.SUFFIX));
    }

    private void play(Recording run) {
        List<Event> events = new ArrayList<>();
        run.events(0, run.size(), events::add);
        Fx.on(() -> {
            play(events);
            return true;
        });
    }

    private void play(List<Event> events) {
        Projector projector = new Projector();
        FontMeasure measure = new FontMeasure();
        long firstMs = events.getFirst().atMs();
        long endMs = (events.getLast().atMs() - firstMs) * SLOWDOWN + REST_MS;
        Snapshot now = projector.snapshot();
        int next = 0;
        for (long frameMs = 0; frameMs < endMs; frameMs += FRAME_MS) {
            long nowMs = firstMs + frameMs / SLOWDOWN;
            int before = next;
            while (next < events.size() && events.get(next).atMs() <= nowMs) {
                projector.apply(events.get(next++));
            }
            if (next == before && !stage.isMoving()) {
                continue;
            }
            now = next > before ? projector.snapshot() : now;
            look(
                    frameMs,
                    now,
                    played.draw(
                            new DrawingInput(
                                    now,
                                    nowMs,
                                    1_100,
                                    480,
                                    DrawingInput.TRAVEL_MS,
                                    null,
                                    RecordHighlight.NONE,
                                    List.of(),
                                    Theme.LIGHT.palette(),
                                    frameMs),
                            measure));
        }
    }

    private void look(long frameMs, Snapshot now, Drawing drawing) {
        for (RecordFlow.Transfer way : played.frame().transfers()) {
            for (long offset = way.from(); way.kind() == Kind.READ && offset < way.to(); offset++) {
                onTheWayToReaders.add(way.client() + " " + way.id() + " " + offset);
            }
        }
        Set<String> moving = new HashSet<>();
        Map<String, String> cells = new HashMap<>();
        Map<String, String> readers = new HashMap<>();
        for (DrawnElement element : drawing.elements()) {
            Matcher way = WAY.matcher(element.id());
            Matcher cell = CELL.matcher(element.id());
            if (element.role() == Role.MESSAGE && way.matches()) {
                addRecords(way, element, moving);
                if (way.group(5) != null) {
                    readers.put(element.id(), "client-" + way.group(5));
                }
            } else if (cell.matches()) {
                cells.put(
                        cell.group(1) + "@" + cell.group(2) + " " + cell.group(3), element.state());
            }
        }
        toReaders.forEach((dot, reader) -> {
            if (!readers.containsKey(dot)) {
                delivered.add(reader);
            }
        });
        toReaders = readers;
        travelled.addAll(moving);
        for (String cell : cells.keySet()) {
            if (shown.add(cell)) {
                boolean sent = travelled.contains(Kind.SEND + " " + cell);
                boolean copied = travelled.contains(Kind.COPY + " " + cell);
                boolean still =
                        moving.contains(Kind.SEND + " " + cell)
                                || moving.contains(Kind.COPY + " " + cell);
                if ((!sent && !copied) || still) {
                    faults.add(frameMs + " ms: " + cell + (still ? " is early" : " had no dot"));
                }
            }
        }
        now.partitions().forEach(partition -> committed(frameMs, partition, cells));
        drawing.elements().stream()
                .filter(element -> element.role() == Role.CLIENT)
                .forEach(client -> count(frameMs, client));
    }

    /// Adds `SEND orders-0@1 4` for each record of a dot.
    private void addRecords(Matcher way, DrawnElement element, Set<String> moving) {
        Kind kind = Kind.valueOf(way.group(1));
        kinds.add(kind);
        Matcher records = RECORDS.matcher(element.state());
        if (records.matches()) {
            long to = Long.parseLong(records.group(3));
            for (long offset = Long.parseLong(records.group(2)); offset <= to; offset++) {
                moving.add(kind + " " + records.group(1) + "@" + way.group(4) + " " + offset);
            }
        }
    }

    /// A record is committed when all in-sync replicas show it.
    private void committed(long frameMs, PartitionView partition, Map<String, String> cells) {
        cells.forEach((cell, state) -> {
            String leader = partition.id() + "@" + partition.leader() + " ";
            if (cell.startsWith(leader) && state.equals("COMMITTED")) {
                for (int node : partition.isr()) {
                    String copy = partition.id() + "@" + node + cell.substring(leader.length() - 1);
                    if (!cells.containsKey(copy)) {
                        faults.add(frameMs + " ms: " + cell + " is committed before " + copy);
                    }
                }
            }
        });
    }

    /// A consumer counts more records only when a dot has arrived.
    private void count(long frameMs, DrawnElement client) {
        Matcher read = HAS_READ.matcher(client.tip());
        int count = read.find() ? Integer.parseInt(read.group(1)) : 0;
        Integer before = counts.put(client.id(), count);
        if (before != null && count > before && !delivered.remove(client.id())) {
            faults.add(frameMs + " ms: " + client.id() + " has read " + count + " too early");
        }
    }
}
