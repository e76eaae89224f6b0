package dev.vitrine.picture.messages;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.engine.frame.DecodedField;
import dev.vitrine.engine.frame.DecodedFrame;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/// Finds the few fields of a message that decide.
public final class DecidingFields {
    /// The maximum number of fields. The tree of all fields has the others.
    public static final int FIELDS_MAX = 12;

    private static final List<String> PARTITION_NUMBERS =
            List.of("partitionIndex", "partition", "index");
    private static final List<String> TOPIC_NAMES =
            List.of("name", "topic", "topicName", "topicId");

    /// Kafka's value for a field that does not apply.
    private static final String NO_VALUE = "-1";

    private static final List<String> WITH_NEGATIVE_VALUES = List.of("acks", "timestamp");

    /// @param place the partition that the field is about; null for none
    /// @param at the position of its first byte
    public record Field(
            @Nullable TopicPartition place, String name, String value, String meaning, int at) {}

    private final FieldText text;
    private final List<String> wanted;
    private final List<Field> found = new ArrayList<>();

    private DecidingFields(FieldText text, List<String> wanted) {
        this.text = text;
        this.wanted = wanted;
    }

    /// @param about if the message has fields of these partitions, those of others are left out
    public static List<Field> of(
            DecodedFrame frame, boolean isAnswer, List<Subject> about, Snapshot now) {
        DecidingFields search =
                new DecidingFields(
                        new FieldText(now), RequestWords.of(frame.api()).fields(isAnswer));
        frame.parts().forEach(each -> search.visit(each, "", null));
        Predicate<Field> isMeant =
                each -> each.place != null && about.contains(Subject.of(each.place));
        boolean narrows = search.found.stream().anyMatch(isMeant);
        // Of several batches, the first one is enough.
        Set<String> named = new HashSet<>();
        return search.found.stream()
                .filter(each -> !narrows || each.place == null || isMeant.test(each))
                .filter(each -> named.add(each.place + " " + each.name))
                .limit(FIELDS_MAX)
                .toList();
    }

    private void visit(DecodedField field, String topic, @Nullable TopicPartition place) {
        if (wanted.contains(field.name()) && decides(field)) {
            String note = text.note(field);
            found.add(
                    new Field(
                            place,
                            field.name(),
                            valueOf(field),
                            note.isEmpty() ? RequestWords.meaningOf(field.name()) : note,
                            field.from()));
        } else if (!field.type().equals("record")) {
            String inner = part(field, TOPIC_NAMES).map(text::nameIn).orElse(topic);
            TopicPartition its =
                    part(field, PARTITION_NUMBERS)
                            .map(each -> new TopicPartition(inner, Integer.parseInt(each.value())))
                            .orElse(place);
            field.parts().forEach(each -> visit(each, inner, its));
        }
    }

    private static boolean decides(DecodedField field) {
        return switch (field.kind()) {
            case NUMBER ->
                    field.name().equals("errorCode")
                            ? !field.value().equals("0")
                            : !field.value().equals(NO_VALUE)
                                    || WITH_NEGATIVE_VALUES.contains(field.name());
            case TEXT, BYTES -> !field.value().isEmpty();
            case ARRAY ->
                    field.parts().size() > 1
                            && field.parts().stream().allMatch(DecodedField::isLeaf);
            case STRUCT, NULL, FRAMING, UNKNOWN -> false;
        };
    }

    private static String valueOf(DecodedField field) {
        return field.kind() == DecodedField.Kind.ARRAY
                ? field.parts().stream()
                        .skip(1)
                        .map(DecodedField::value)
                        .collect(Collectors.joining(", "))
                : field.value();
    }

    private static Optional<DecodedField> part(DecodedField field, List<String> names) {
        return field.parts().stream()
                .filter(each -> names.contains(each.name()))
                .filter(each ->
                        each.kind() == DecodedField.Kind.NUMBER
                                || each.kind() == DecodedField.Kind.TEXT)
                .findFirst();
    }
}
