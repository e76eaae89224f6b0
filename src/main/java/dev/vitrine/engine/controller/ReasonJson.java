package dev.vitrine.engine.controller;

import com.fasterxml.jackson.annotation.JsonTypeInfo;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.Module;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.deser.std.StdDeserializer;
import com.fasterxml.jackson.databind.jsontype.NamedType;
import com.fasterxml.jackson.databind.jsontype.TypeDeserializer;
import com.fasterxml.jackson.databind.jsontype.TypeSerializer;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.ser.std.StdSerializer;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.ReasonMigration;
import dev.vitrine.engine.event.StoredName;

import java.io.IOException;

/// How reasons are JSON: their kind as `type`, and their fields by their names. No reason is null.
///
/// ```json
/// {"type":"BrokerSessionTimedOut","timeoutMs":9000}
/// ```
///
/// Older versions stored a sentence, which is read as well.
public final class ReasonJson {
    private ReasonJson() {}

    @JsonTypeInfo(use = JsonTypeInfo.Id.NAME, property = "type")
    private interface Typed {}

    /// For any mapper that reads or writes records with reasons.
    public static Module module() {
        SimpleModule module = new SimpleModule("reasons");
        module.setMixInAnnotation(Reason.class, Typed.class);
        module.addDeserializer(Reason.class, new Reader());
        module.addSerializer(Reason.None.class, new NoneWriter());
        for (Class<?> kind : Reason.class.getPermittedSubclasses()) {
            module.registerSubtypes(new NamedType(kind, StoredName.of(kind)));
        }
        return module;
    }

    private static final class Reader extends StdDeserializer<Reason> {
        private static final long serialVersionUID = 1L;

        Reader() {
            super(Reason.class);
        }

        @Override
        public Object deserializeWithType(
                JsonParser parser, DeserializationContext context, TypeDeserializer typed)
                throws IOException {
            return parser.hasToken(JsonToken.VALUE_STRING)
                    ? ReasonMigration.read(parser.getText())
                    : typed.deserializeTypedFromObject(parser, context);
        }

        @Override
        public Reason deserialize(JsonParser parser, DeserializationContext context)
                throws IOException {
            return context.reportInputMismatch(Reason.class, "a reason has a type");
        }

        /// Also for a field that is not there.
        @Override
        public Reason getNullValue(DeserializationContext context) {
            return Reason.NONE;
        }
    }

    private static final class NoneWriter extends StdSerializer<Reason.None> {
        private static final long serialVersionUID = 1L;

        NoneWriter() {
            super(Reason.None.class);
        }

        @Override
        public void serialize(Reason.None none, JsonGenerator json, SerializerProvider provider)
                throws IOException {
            json.writeNull();
        }

        @Override
        public void serializeWithType(
                Reason.None none,
                JsonGenerator json,
                SerializerProvider provider,
                TypeSerializer typed)
                throws IOException {
            json.writeNull();
        }

        @Override
        public boolean isEmpty(SerializerProvider provider, Reason.None none) {
            return true;
        }
    }
}
