package dev.vitrine.cluster.recording;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.MapperFeature;
import com.fasterxml.jackson.databind.ObjectReader;
import com.fasterxml.jackson.databind.ObjectWriter;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.jsontype.NamedType;

import dev.vitrine.engine.controller.ReasonJson;
import dev.vitrine.engine.event.StoredName;

/// Values of a type as JSON lines: records with their fields by name, and the kind of a sealed type
/// as `type`. Bytes are in base64.
final class JsonLines<T> {
    /// The longest line that can be read.
    static final int LINE_CHARS_MAX = 1 << 20;

    private final String what;
    private final ObjectWriter writer;
    private final ObjectReader reader;
    private final ObjectReader olderReader;

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    private interface Typed {}

    /// @param of the type of a line
    /// @param sealed the sealed type of the line or of its content
    /// @param what its name in error messages: `event`
    JsonLines(Class<T> of, Class<?> sealed, String what) {
        this.what = what;
        JsonMapper.Builder builder =
                JsonMapper.builder()
                        .addMixIn(sealed, Typed.class)
                        .addModule(ReasonJson.module())
                        // Fields are the components of the records, not what they compute.
                        .disable(MapperFeature.AUTO_DETECT_IS_GETTERS)
                        .enable(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES)
                        .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                        .enable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES);
        for (Class<?> kind : sealed.getPermittedSubclasses()) {
            builder.registerSubtypes(new NamedType(kind, StoredName.of(kind)));
        }
        JsonMapper mapper = builder.build();
        mapper.getFactory()
                .setStreamReadConstraints(
                        StreamReadConstraints.builder()
                                .maxStringLength(LINE_CHARS_MAX)
                                .maxNestingDepth(16)
                                .build());
        writer = mapper.writerFor(of);
        reader = mapper.readerFor(of);
        olderReader = reader.without(DeserializationFeature.FAIL_ON_NULL_FOR_PRIMITIVES);
    }

    /// Without a line break.
    byte[] write(T value) {
        try {
            return writer.writeValueAsBytes(value);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("every " + what + " is a plain record", e);
        }
    }

    /// @throws RecordingException with one sentence when the line is not valid
    T read(String line) {
        return read(reader, line);
    }

    /// Reads a line of an older version, in which newer fields may be missing.
    ///
    /// @throws RecordingException when the line is not valid
    T readOlder(String line) {
        return read(olderReader, line);
    }

    private T read(ObjectReader from, String line) {
        try {
            T value = from.readValue(line);
            if (value == null) {
                throw new RecordingException("null is not a valid " + what);
            }
            return value;
        } catch (JsonProcessingException e) {
            throw new RecordingException(
                    "not a valid "
                            + what
                            + ": "
                            + e.getOriginalMessage().lines().findFirst().orElse(""),
                    e);
        }
    }
}
