package dev.vitrine.lesson.file;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.json.Json;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/// Reads actions by their forms, and remembers what the earlier ones have created.
public final class ActionReader {

    private final String source;
    private final SymbolTable symbols;

    /// The size of the records of each producer that was read.
    private final Map<String, Integer> recordBytes = new TreeMap<>();

    /// The values that producers send.
    private final Set<String> values = new TreeSet<>();

    private boolean countsValues;
    private RightsFields rights = new RightsFields();

    /// @param symbols the names that exist; gets those that the actions create
    ActionReader(String source, SymbolTable symbols) {
        this.source = source;
        this.symbols = symbols;
    }

    /// A reader that continues with another table of names.
    ActionReader with(SymbolTable other) {
        ActionReader reader = new ActionReader(source, other);
        reader.recordBytes.putAll(recordBytes);
        reader.rights = rights;
        return reader;
    }

    RightsFields rights() {
        return rights;
    }

    String source() {
        return source;
    }

    SymbolTable symbols() {
        return symbols;
    }

    Map<String, Integer> recordBytes() {
        return recordBytes;
    }

    /// Reads an action that is not part of a lesson.
    public static Action read(String source, Json json, SymbolTable symbols) {
        return new ActionReader(source, symbols)
                .action(SchemaFields.of(source, ActionSchema.ACTION, json));
    }

    /// Collects the brokers, topics, clients and groups that steps create, so that facts for a
    /// whole chapter can name them.
    void collectNames(List<Json> steps) {
        for (Json step : steps) {
            for (Json action : step.itemsOf("act")) {
                if (action instanceof Json.Obj object) {
                    if (object.fields().containsKey("createUser")) {
                        action(SchemaFields.of(source, ActionSchema.ACTION, action));
                    }
                    object.fields()
                            .forEach((kind, field) ->
                                    ActionSchema.formCalled(kind)
                                            .ifPresent(form ->
                                                    form.collectNames(this, field.value())));
                }
            }
        }
    }

    /// The name of a topic that exists; empty if the field is missing.
    String existingTopic(SchemaFields fields, String field) {
        return fields.existingName(field, "topic", symbols.partitions().keySet());
    }

    /// A program that counts by value makes each value a key.
    void addValues(List<String> more) {
        more.stream().filter(value -> !value.isEmpty()).forEach(values::add);
        if (countsValues) {
            symbols.keys().addAll(values);
        }
    }

    void countValues() {
        countsValues = true;
        symbols.keys().addAll(values);
    }

    Action action(SchemaFields fields) {
        Action action =
                ActionSchema.formCalled(fields.chosen()).orElseThrow().reading().read(this, fields);
        if (!fields.isTrue("unawaited")) {
            return action;
        }
        if (action instanceof Action.Administrative asked) {
            return new Action.Unawaited(asked);
        }
        throw fields.wrong(
                "unawaited",
                "unawaited only works with administrative actions, such as createTopic and"
                        + " reassign");
    }

    String client(SchemaFields fields, String name) {
        return fields.existingName(name, "client", symbols.clients());
    }
}
