package dev.vitrine.export.slide;

import com.fasterxml.jackson.annotation.JsonSubTypes;
import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.cluster.workload.ReceivedRecord;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.run.LogRange;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/// One call of a player to its audience, without the lesson's texts. So a run can be replayed in
/// any language.
///
/// @param words what the [Kind] says
/// @param values of the expressions in the texts, as far as they have changed since the call before
/// @param events how many events of the first cluster had happened
/// @param outputs empty unless a command has ended
/// @param picture null if nothing is drawn at such a call
record StoredCall(
        Kind kind,
        List<String> words,
        Map<String, Value> values,
        long events,
        List<CommandOutput> outputs,
        @Nullable Picture picture) {
    private static final JsonMapper JSON =
            JsonMapper.builder()
                    .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
                    .addMixIn(Value.class, Typed.class)
                    .build();

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    @JsonSubTypes({
        @JsonSubTypes.Type(value = Value.Number.class, name = "number"),
        @JsonSubTypes.Type(value = Value.Numbers.class, name = "numbers"),
        @JsonSubTypes.Type(value = Value.Bool.class, name = "truth"),
        @JsonSubTypes.Type(value = Value.Text.class, name = "text"),
        @JsonSubTypes.Type(value = Value.Unknown.class, name = "unknown")
    })
    private interface Typed {}

    enum Kind {
        READY,
        /// The words are the keys and values of the settings, in turn.
        CHANGES,
        /// The words are as for [#CHANGES].
        TEST,
        /// The word is its number.
        CHAPTER,
        /// The word is its number.
        STEP,
        /// The words come from [StoredCall#nameOf].
        REFERENCES,
        NARRATION,
        LOOK,
        QUESTION,
        SHOW,
        /// The words are the actions.
        TURN,
        /// The words are the open actions.
        TURN_PROGRESS,
        OUTPUT,
        /// The words are the fact's id, whether it holds, and what was found.
        FACT,
        /// The word is the right answer.
        VERDICT,
        EXPLANATION,
        STEP_DONE,
        CODE,
        TRIED,
        END
    }

    /// @param actions those of two clusters so far, each as its time and its text
    record Picture(
            long ms, boolean varies, Side left, @Nullable Side right, List<String> actions) {}

    /// What a recording lacks of one cluster.
    ///
    /// @param logs those that are compacted, or have large records
    record Side(long events, Map<String, List<ReceivedRecord>> received, List<Log> logs) {}

    record Log(TopicPartition id, int node, LogRange range) {}

    /// The same in all languages.
    static String nameOf(Reference reference) {
        return (reference.isResult() ? "after " : "before ") + reference.address();
    }

    static void write(List<StoredCall> calls, Path file) throws IOException {
        try (OutputStream out = new GZIPOutputStream(Files.newOutputStream(file))) {
            JSON.writeValue(out, calls);
        }
    }

    static List<StoredCall> read(Path file) {
        try (InputStream in = new GZIPInputStream(Files.newInputStream(file))) {
            return List.of(JSON.readValue(in, StoredCall[].class));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
