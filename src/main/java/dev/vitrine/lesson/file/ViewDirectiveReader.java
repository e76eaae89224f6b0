package dev.vitrine.lesson.file;

import dev.vitrine.event.TopicPartition;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.lesson.expression.ExpressionReader;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.lesson.json.SpellingSuggestion;
import dev.vitrine.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Reads the field `look`: what the window shows during a step.
final class ViewDirectiveReader {
    private final String source;

    ViewDirectiveReader(String source) {
        this.source = source;
    }

    ViewDirective look(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.LOOK, json);
        List<Target> highlighted = new ArrayList<>();
        for (Json each : fields.list("highlight")) {
            highlighted.add(target(fields.string(each), symbols));
        }
        return new ViewDirective(
                fields.has("select") ? target(fields.string("select"), symbols) : null,
                List.copyOf(highlighted),
                fields.oneOf("zoom", ""),
                tab(fields.oneOf("tab", "")));
    }

    /// The tab that the window calls Logs has the id `microscope`.
    private static String tab(String name) {
        return name.equals("logs") ? "microscope" : name;
    }

    private Target target(Json.Str from, SymbolTable symbols) {
        Subject thing = named(from.text(), symbols);
        return thing != null
                ? new Target.OfThing(thing)
                : new Target.OfBroker(
                        new ParsedExpression(
                                ExpressionReader.whole(source, from, symbols, Value.Type.NUMBER)));
    }

    /// Reads the name of a topic, partition, client or group.
    ///
    /// @throws LessonFileException if nothing has this name
    Subject thing(Json.Str from, SymbolTable symbols) {
        Subject thing = named(from.text(), symbols);
        if (thing == null) {
            List<String> names = new ArrayList<>(symbols.partitions().keySet());
            names.addAll(symbols.clients());
            names.addAll(symbols.groups());
            throw new LessonFileException(
                    source,
                    from.at(),
                    "there is no partition, topic, client or group \""
                            + from.text()
                            + "\""
                            + SpellingSuggestion.hint(from.text(), names));
        }
        return thing;
    }

    private static @Nullable Subject named(String name, SymbolTable symbols) {
        if (symbols.partitions().containsKey(name)) {
            return new Subject.OfTopic(name);
        }
        if (symbols.clients().contains(name)) {
            return new Subject.OfClient(name);
        }
        if (symbols.groups().contains(name)) {
            return new Subject.OfGroup(name);
        }
        TopicPartition partition = symbols.partition(name);
        return partition == null
                ? null
                : new Subject.OfPartition(partition.topic(), partition.partition());
    }
}
