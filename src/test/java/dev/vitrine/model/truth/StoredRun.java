package dev.vitrine.model.truth;

import com.fasterxml.jackson.annotation.JsonIgnoreProperties;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.github.luben.zstd.ZstdInputStream;
import com.github.luben.zstd.ZstdOutputStream;

import dev.vitrine.cluster.live.Payload;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.cluster.workload.ledger.LedgerEntry;
import dev.vitrine.engine.controller.ReasonJson;
import dev.vitrine.engine.event.Event;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// A run with its witness. `NAME.vitrine` is a recording that the window opens. `NAME.witness` has
/// the steps of the [Judge] as JSON, packed with zstd.
record StoredRun(Path folder, String name) {
    static final Path KEPT = Path.of("src/test/resources/truth");
    static final Path FAILED = Path.of("target", "failures");
    private static final String WITNESS = ".witness";
    private static final int ZSTD_LEVEL = 12;

    @JsonTypeInfo(use = JsonTypeInfo.Id.SIMPLE_NAME, property = "type")
    private interface Typed {}

    /// The student's records are plain text.
    @JsonIgnoreProperties("wrapped")
    private interface Plain {}

    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .addMixIn(Event.class, Typed.class)
                    .addMixIn(LedgerEntry.class, Typed.class)
                    .addMixIn(Payload.class, Plain.class)
                    .registerSubtypes(Event.class.getPermittedSubclasses())
                    .registerSubtypes(LedgerEntry.class.getPermittedSubclasses())
                    .addModule(ReasonJson.module())
                    .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
                    .build();

    static List<StoredRun> in(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(each -> each.getFileName().toString())
                    .filter(each -> each.endsWith(WITNESS))
                    .sorted()
                    .map(each -> new StoredRun(folder, each.replace(WITNESS, "")))
                    .toList();
        }
    }

    void write(List<Event> events, Judge judge) throws IOException {
        Files.createDirectories(folder);
        try (Recording recording = new Recording();
                OutputStream out =
                        new ZstdOutputStream(
                                Files.newOutputStream(folder.resolve(name + WITNESS)),
                                ZSTD_LEVEL)) {
            events.forEach(recording::add);
            RecordingFile.save(recording, name, folder.resolve(name + RecordingFile.SUFFIX));
            JSON.writeValue(out, judge.steps);
        }
    }

    /// Lets today's window speak about the run, and judges that.
    ///
    /// @param onLook gets the statements and the witness of each look
    /// @return the objections
    List<String> judge(BiConsumer<Set<Statement>, Witness> onLook) throws IOException {
        SeenRun seen = new SeenRun();
        Judge judge = new Judge(seen);
        replay(
                seen,
                (step, now) -> {
                    onLook.accept(judge.look(now, step.picture()), now.truth());
                    step.expectations().forEach(judge::expect);
                });
        return judge.objections();
    }

    void replay(SeenRun seen, BiConsumer<Judge.Step, SeenRun.Moment> onLook) throws IOException {
        List<Event> events = new ArrayList<>();
        try (Recording recording = RecordingFile.open(folder.resolve(name + RecordingFile.SUFFIX));
                InputStream in =
                        new ZstdInputStream(Files.newInputStream(folder.resolve(name + WITNESS)))) {
            recording.events(0, recording.size(), events::add);
            for (Judge.Step step : JSON.readValue(in, Judge.Step[].class)) {
                onLook.accept(step, seen.take(step.look(), events));
            }
        }
    }

    @Override
    public String toString() {
        return folder.resolve(name).toString();
    }
}
