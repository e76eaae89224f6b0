package dev.vitrine.lesson.file;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.file.ObjectSchema.Field;
import dev.vitrine.lesson.file.ObjectSchema.Kind;
import dev.vitrine.lesson.json.Json;

import org.jspecify.annotations.Nullable;

import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Predicate;

/// One kind of action in a file: its field, and how that is read and written. [ActionSchema] lists
/// them.
///
/// @param applies whether an action of the type has this form
/// @param names adds the names that the action creates, from the object in its field; null if it
///   creates none
record ActionForm<A extends Action>(
        Field field,
        Class<A> type,
        Predicate<A> applies,
        Reading reading,
        BiConsumer<FieldWriter, A> writing,
        @Nullable BiConsumer<ActionReader, SchemaFields> names) {
    interface Reading {
        Action read(ActionReader reader, SchemaFields fields);
    }

    /// The field has a text, a number or a list.
    ///
    /// @param reading gets the object that has the field
    static <A extends Action> ActionForm<A> ofValue(
            Field field, Class<A> type, Reading reading, Function<A, Object> value) {
        return new ActionForm<>(
                field,
                type,
                _ -> true,
                reading,
                (json, action) -> json.putAlways(field.name(), value.apply(action)),
                null);
    }

    /// The field has an object, which `reading` and `writing` get.
    static <A extends Action> ActionForm<A> ofObject(
            Field field, Class<A> type, Reading reading, BiConsumer<FieldWriter, A> writing) {
        return new ActionForm<>(
                field,
                type,
                _ -> true,
                (reader, fields) -> reading.read(reader, fields.part(field.name())),
                (json, action) -> writing.accept(json.part(field.name()), action),
                null);
    }

    /// The field has the name of a client.
    static <A extends Action.OfClient> ActionForm<A> ofClient(
            Field field, Class<A> type, Function<String, A> action) {
        return ofValue(
                field,
                type,
                (reader, fields) -> action.apply(reader.client(fields, field.name())),
                Action.OfClient::client);
    }

    /// For a type that has several forms.
    ActionForm<A> onlyIf(Predicate<A> condition) {
        return new ActionForm<>(field, type, condition, reading, writing, names);
    }

    ActionForm<A> withNames(BiConsumer<ActionReader, SchemaFields> created) {
        return new ActionForm<>(field, type, applies, reading, writing, created);
    }

    boolean isOf(Action action) {
        return type.isInstance(action) && applies.test(type.cast(action));
    }

    void write(FieldWriter json, Action action) {
        writing.accept(json, type.cast(action));
    }

    /// @param value that of its field
    void collectNames(ActionReader reader, Json value) {
        if (names != null && field.kind() instanceof Kind.Part(ObjectSchema schema)) {
            names.accept(reader, SchemaFields.of(reader.source(), schema, value));
        }
    }
}
