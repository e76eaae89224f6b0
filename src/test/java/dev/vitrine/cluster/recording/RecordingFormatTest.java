package dev.vitrine.cluster.recording;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;

import dev.vitrine.cluster.live.CapturedBytes;
import dev.vitrine.cluster.workload.ledger.LedgerEntry;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.StoredAs;
import dev.vitrine.engine.event.StoredName;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A recording of any released version opens, and one that an older build cannot read says so by
/// its version.
class RecordingFormatTest {
    /// What the lines of the newest version have.
    private static final Path FORMAT = Path.of("src/test/resources/recording-format.txt");

    /// Short runs of one broker, and a line of each kind. Commit b2f4017 wrote those of version 3,
    /// commit 0f474bfa those of version 5, and commit ed1f3ed3 the run of version 6. The later ones
    /// have the version in their names.
    private static final Path RELEASED = Path.of("src/test/resources/released");

    private static final JsonMapper MAPPER = new JsonMapper();

    @Test
    void aChangedFormatHasAnotherVersion() throws IOException {
        String now = "version " + RecordingFile.VERSION + "\n" + format();
        Path written = Path.of("target", FORMAT.getFileName().toString());
        if (!now.equals(Files.readString(FORMAT))) {
            Files.createDirectories(written.toAbsolutePath().getParent());
            Files.writeString(written, now);
        }
        assertThat(now)
                .as(
                        """
                        The lines of recordings are not those of %s.
                        If you renamed a class, give it @StoredAs("ItsOldName"), and change nothing else. Otherwise:
                        1. Raise RecordingFile.VERSION.
                        2. In EventMigration, give older events the new fields. Otherwise these are null, 0 or false.
                        3. Copy %s over it.\
                        """
                                .formatted(FORMAT, written))
                .isEqualTo(Files.readString(FORMAT));
    }

    /// Every record and enum that a line may hold, with its fields.
    private static String format() {
        Map<String, String> types = new TreeMap<>();
        Stream.of(Event.class, Reason.class, LedgerEntry.class, CapturedBytes.class)
                .flatMap(kind -> Stream.of(kind.getPermittedSubclasses()))
                .forEach(kind -> describe(kind, types));
        return types.entrySet().stream()
                .map(type -> type.getKey() + ": " + type.getValue() + "\n")
                .collect(Collectors.joining());
    }

    private static void describe(Type type, Map<String, String> types) {
        if (type instanceof ParameterizedType generic) {
            Stream.of(generic.getActualTypeArguments()).forEach(of -> describe(of, types));
        } else if (type instanceof Class<?> kind && kind.isEnum()) {
            types.put(name(kind), Arrays.toString(kind.getEnumConstants()));
        } else if (type instanceof Class<?> kind && kind.isRecord()) {
            RecordComponent[] fields = kind.getRecordComponents();
            types.put(
                    name(kind),
                    Stream.of(fields)
                            .map(field -> name(field.getGenericType()) + " " + field.getName())
                            .collect(Collectors.joining(", ")));
            Stream.of(fields).forEach(field -> describe(field.getGenericType(), types));
        }
    }

    private static String name(Type type) {
        return type instanceof ParameterizedType generic
                ? Stream.of(generic.getActualTypeArguments())
                        .map(RecordingFormatTest::name)
                        .collect(Collectors.joining(", ", name(generic.getRawType()) + "<", ">"))
                : StoredName.of((Class<?>) type);
    }

    sealed interface Line {}

    @StoredAs("Former")
    record Renamed(int node) implements Line {}

    @Test
    void aRenamedClassKeepsItsStoredName() {
        JsonLines<Line> lines = new JsonLines<>(Line.class, Line.class, "line");
        String stored = "{\"type\":\"Former\",\"node\":1}";
        assertThat(lines.write(new Renamed(1))).asString(StandardCharsets.UTF_8).isEqualTo(stored);
        assertThat(lines.read(stored)).isEqualTo(new Renamed(1));
        assertThat(name(Renamed.class)).isEqualTo("Former");
    }

    @Test
    void aReleasedRunOpens() {
        try (Recording run = RecordingFile.open(RELEASED.resolve("run.vitrine"))) {
            assertThat(run.size()).isEqualTo(121);
            assertThat(run.remark()).isEmpty();
            assertThat(run.at(run.size()).partition("orders", 0)).isNotNull();
            assertThat(run.ledgerAt(Long.MAX_VALUE).fates()).hasSize(3);
        }
    }

    @Test
    void aRunOfVersion5Opens() {
        try (Recording run = RecordingFile.open(RELEASED.resolve("run-5.vitrine"))) {
            assertThat(run.size()).isEqualTo(360);
            assertThat(run.remark()).isEmpty();
            Snapshot last = run.at(run.size());
            assertThat(last.partition("orders", 0)).isNotNull();
            assertThat(last.groups())
                    .singleElement()
                    .satisfies(group -> assertThat(group.past().rebalances()).isNotEmpty());
        }
    }

    /// Its events need no migration: they keep all their topics, and their logs have no
    /// transactions.
    @Test
    void aRunOfVersion6Opens() {
        try (Recording run = RecordingFile.open(RELEASED.resolve("run-6.vitrine"))) {
            assertThat(run.remark()).isEmpty();
            Snapshot last = run.at(run.size());
            assertThat(last.client("ann").topics()).containsExactly("orders", "payments");
            assertThat(last.partition("orders", 0).log(1))
                    .returns(List.of(), Snapshot.ReplicaView::transactions)
                    .returns(3L, Snapshot.ReplicaView::lastStableOffset);
        }
    }

    /// Commit 29b7f2f5 shipped it. Its producers name no records.
    @Test
    void aRunOfVersion7Opens() {
        try (Recording run = RecordingFile.open(RELEASED.resolve("run-7.vitrine"))) {
            assertThat(run.remark()).isEmpty();
            assertThat(run.at(run.size()).client("shop").produced())
                    .isEqualTo(new Snapshot.Produced(5, 4, 1, 0, 0));
        }
    }

    /// Commit 4dede6e0 shipped it.
    @Test
    void aRunOfVersion11Opens() {
        try (Recording run = RecordingFile.open(RELEASED.resolve("run-11.vitrine"))) {
            assertThat(run.remark()).isEmpty();
            assertThat(run.at(run.size()).partition("orders", 0).highWatermark()).isPositive();
            assertThat(run.at(run.size()).diagnostics().tables()).isEmpty();
        }
    }

    @Test
    void aRequestOfVersion8TellsNothingAboutItsSender() {
        Event read =
                EventJson.readOlder(
                        """
                        {"type":"RequestReceived","node":1,"atMs":2,"connection":3,"fromNode":-1,\
                        "clientId":"a","api":"Heartbeat","version":4,"correlationId":5,"bytes":6,\
                        "subject":"g","partitions":{},"group":"g","topics":[]}\
                        """,
                        8);
        assertThat((Event.RequestReceived) read)
                .returns("g", Event.RequestReceived::group)
                .returns(null, Event.RequestReceived::sender);
    }

    /// Older requests name their group and topics only in a text.
    @Test
    void anOlderRequestHasItsGroupAndTopics() {
        assertThat(older("JoinGroup", "kitchens"))
                .returns("kitchens", Event.RequestReceived::group)
                .returns(List.of(), Event.RequestReceived::topics);
        assertThat(older("Metadata", "orders, payments and 12 more"))
                .returns("", Event.RequestReceived::group)
                .returns(List.of("orders", "payments"), Event.RequestReceived::topics);
        for (String text : List.of("", "all topics")) {
            assertThat(older("Metadata", text).topics()).isEmpty();
        }
        assertThat(older("Produce", "orders-0"))
                .returns("", Event.RequestReceived::group)
                .returns(List.of(), Event.RequestReceived::topics);
    }

    private static Event.RequestReceived older(String api, String subject) {
        return (Event.RequestReceived)
                EventJson.readOlder(
                        """
                        {"type":"RequestReceived","node":1,"atMs":2,"connection":3,"fromNode":-1,\
                        "clientId":"a","api":"%s","version":4,"correlationId":5,"bytes":6,\
                        "subject":"%s","partitions":{}}\
                        """
                                .formatted(api, subject),
                        5);
    }

    @Test
    void anOlderClientHasItsTopics() {
        Event read =
                EventJson.readOlder(
                        """
                        {"type":"ClientStarted","node":-1,"atMs":2,"client":"a","kind":"CONSUMER",\
                        "topic":"orders, payments","group":"g","settings":{}}\
                        """,
                        5);
        assertThat(read)
                .isEqualTo(
                        new Event.ClientStarted(
                                Event.OUTSIDE,
                                2,
                                "a",
                                Event.ClientKind.CONSUMER,
                                List.of("orders", "payments"),
                                "g",
                                Map.of()));
    }

    /// Everything in it is kept, and no field that it lacks is null.
    @Test
    void aReleasedLineOfEachKindIsRead() throws IOException {
        List<String> lines = Files.readAllLines(RELEASED.resolve("every-kind.jsonl"));
        assertThat(lines).hasSize(73);
        for (String line : lines) {
            if (line.startsWith("{\"atMs\"")) {
                assertKept(line, LedgerLine.LINES.readOlder(line), LedgerLine.LINES);
            } else if (line.contains("\"bytes\":\"")) {
                assertKept(line, PayloadStore.LINES.readOlder(line), PayloadStore.LINES);
            } else {
                assertKept(line, EventJson.readOlder(line, 3), EventJson.LINES);
            }
        }
    }

    @Test
    void anEventAndAReasonOfEachKindOfVersion5AreRead() throws IOException {
        List<String> lines = Files.readAllLines(RELEASED.resolve("every-kind-5.jsonl"));
        assertThat(lines).hasSize(125);
        for (String line : lines) {
            assertKept(line, EventJson.readOlder(line, 5), EventJson.LINES);
        }
    }

    private static <T> void assertKept(String line, T read, JsonLines<T> kind) throws IOException {
        assertComplete(read);
        String written = new String(kind.write(read), StandardCharsets.UTF_8);
        assertHas(MAPPER.readTree(written), MAPPER.readTree(line));
    }

    private static void assertComplete(Object read) {
        for (RecordComponent field : read.getClass().getRecordComponents()) {
            Object value = valueOf(field, read);
            if (!field.getAnnotatedType().isAnnotationPresent(Nullable.class)) {
                assertThat(value).as(field.getName() + " of " + read).isNotNull();
            }
            if (value instanceof Record part) {
                assertComplete(part);
            } else if (value instanceof List<?> parts) {
                parts.stream()
                        .filter(Record.class::isInstance)
                        .forEach(each -> assertComplete(each));
            }
        }
    }

    private static @Nullable Object valueOf(RecordComponent field, Object of) {
        try {
            field.getAccessor().setAccessible(true);
            return field.getAccessor().invoke(of);
        } catch (ReflectiveOperationException e) {
            throw new AssertionError(field.toString(), e);
        }
    }

    private static void assertHas(JsonNode now, JsonNode before) {
        before.properties()
                .forEach(field -> {
                    JsonNode kept = now.path(field.getKey());
                    if (kept.isMissingNode()) {
                        // Fields with new names: `words` of a GroupTopicChanged, and `topic` of a
                        // ClientStarted.
                        kept = now.has("why") ? now.path("why") : now.path("topics").path(0);
                    }
                    if (field.getValue().isTextual()
                            && kept.path("type").asText().equals("Other")) {
                        kept = kept.path("text");
                    }
                    if (field.getValue().isObject()) {
                        assertHas(kept, field.getValue());
                    } else {
                        assertThat(kept)
                                .as(field.getKey() + " in " + now)
                                .isEqualTo(field.getValue());
                    }
                });
    }
}
