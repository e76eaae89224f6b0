package dev.vitrine.ui.record;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.LoggedRecord;
import dev.vitrine.cluster.live.Payload;
import dev.vitrine.cluster.live.WrappedValue;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.run.LogReadText;
import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/// A key, a value or the headers of a record, prepared for display. Bytes have no declared type, so
/// they can have several forms, such as JSON, text and hex. Creating a large instance takes too
/// long for the JavaFX thread.
///
/// @param note the size, or the reason why there is nothing to show
/// @param forms the most likely form first; empty if there is nothing to show
record ShownBytes(Message note, List<Form> forms) {
    /// @param name the English name of the form, or the name of a number type
    record Form(String name, Pages pages) {}

    static ShownBytes ofKey(@Nullable Payload key) {
        return key == null ? new ShownBytes(Message.of("null: no key"), List.of()) : of(key);
    }

    static ShownBytes ofValue(@Nullable Payload value) {
        return value == null
                ? new ShownBytes(Message.of("null: no value, a tombstone"), List.of())
                : of(value);
    }

    /// The key or the value of a control record, which no serializer has written.
    static ShownBytes ofControl(@Nullable Payload payload) {
        return payload == null ? ofKey(null) : new ShownBytes(size(payload), List.of(hex(payload)));
    }

    private static ShownBytes of(Payload payload) {
        if (payload.size() == 0) {
            return new ShownBytes(Message.of("empty: 0 bytes, which is not null"), List.of());
        }
        List<Form> forms = new ArrayList<>();
        String text = payload.utf8();
        if (text != null) {
            String json = IndentedJson.of(text);
            if (json != null) {
                forms.add(new Form("JSON", Pages.OfText.of(json)));
            }
            forms.add(new Form(english("Text"), Pages.OfText.of(text)));
        }
        payload.numbers()
                .forEach(each -> forms.add(new Form(each.type(), Pages.OfText.of(each.digits()))));
        WrappedValue wrapped = payload.wrapped();
        if (wrapped != null) {
            forms.add(payload.seemsWrapped() ? 0 : forms.size(), content(wrapped));
        }
        forms.add(hex(payload));
        boolean hasId = wrapped != null && wrapped.hasId() && payload.seemsWrapped();
        return new ShownBytes(
                hasId
                        ? Message.of(
                                "%s, schema id %s",
                                size(payload),
                                Integer.toString(Objects.requireNonNull(wrapped).schemaId()))
                        : size(payload),
                List.copyOf(forms));
    }

    private static Form content(WrappedValue wrapped) {
        String text = wrapped.readable();
        return new Form(
                english("Content"),
                Pages.OfText.of(Objects.requireNonNullElse(IndentedJson.of(text), text)));
    }

    private static Form hex(Payload payload) {
        return new Form(english("Hex"), new Pages.OfBytes(payload.bytes()));
    }

    private static Message size(Payload payload) {
        String size = NumberFormats.grouped(payload.size());
        return payload.isWhole()
                ? Message.of("%s {byte|bytes}", size)
                : Message.of(
                        "only the first %s of %s bytes",
                        NumberFormats.grouped(payload.head().remaining()), size);
    }

    /// The headers as text, one line for each.
    static ShownBytes ofHeaders(List<LoggedRecord.Header> headers) {
        if (headers.isEmpty()) {
            return new ShownBytes(Message.of("no headers"), List.of());
        }
        String lines = headers.stream().map(ShownBytes::line).collect(Collectors.joining("\n"));
        return new ShownBytes(
                Message.of("%s {header|headers}", NumberFormats.grouped(headers.size())),
                List.of(new Form(english("Text"), Pages.OfText.of(lines))));
    }

    private static String line(LoggedRecord.Header header) {
        return Payload.oneLine(header.key())
                + ": "
                + LogReadText.line(header.value(), Integer.MAX_VALUE, "(null)");
    }

    String noteText() {
        return say(note);
    }
}
