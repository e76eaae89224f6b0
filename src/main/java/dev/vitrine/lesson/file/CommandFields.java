package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.cluster.tools.Tool;
import dev.vitrine.cluster.tools.ToolCommand;
import dev.vitrine.cluster.tools.ToolException;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Bool;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Items;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Text;

import java.util.List;
import java.util.Optional;

/// Describes, reads and writes an action that runs one of Kafka's tools. Nothing runs while it is
/// read.
final class CommandFields {
    private static final int INPUT_LINES_MAX = 100;

    static final ObjectSchema COMMAND =
            object(
                    "command",
                    "a command",
                    required(
                            "run",
                            new Text(),
                            "One of Kafka's tools with its options, without --bootstrap-server:"
                                    + " kafka-topics --describe --topic orders."),
                    field(
                            "input",
                            new Items(new Text(), 1, INPUT_LINES_MAX),
                            "The lines that kafka-console-producer reads."),
                    field(
                            "mayFail",
                            new Bool(),
                            "The lesson goes on if the tool ends with an error."));

    private CommandFields() {}

    /// @param symbols gets the topic and the group that the command creates
    static Action.Command read(SchemaFields fields, SymbolTable symbols) {
        String line = fields.text("run");
        List<String> input = fields.texts("input");
        Action.Command action;
        try {
            action = new Action.Command(ToolCommand.parse(line), input, fields.isTrue("mayFail"));
        } catch (ToolException | IllegalArgumentException e) {
            throw fields.wrong("run", String.valueOf(e.getMessage()).replaceFirst("\\.$", ""));
        }
        if (!input.isEmpty() && action.command().tool() != Tool.CONSOLE_PRODUCER) {
            throw fields.wrong("input", "only kafka-console-producer reads input");
        }
        addNames(action.command(), symbols);
        return action;
    }

    private static void addNames(ToolCommand command, SymbolTable symbols) {
        command.value("--group").ifPresent(symbols.groups()::add);
        Optional<String> topic = command.value("--topic");
        boolean creates =
                command.tool() == Tool.CONSOLE_PRODUCER
                        || command.arguments().contains("--create")
                        || (command.tool() == Tool.TOPICS
                                && command.arguments().contains("--alter"));
        if (creates && topic.isPresent()) {
            int partitions =
                    command.value("--partitions")
                            .filter(number -> number.matches("\\d{1,3}"))
                            .map(Integer::valueOf)
                            .or(() ->
                                    command.value("--replica-assignment")
                                            .map(lists -> lists.split(",").length))
                            .orElse(1);
            symbols.partitions().merge(topic.get(), partitions, Math::max);
        }
    }

    static void write(FieldWriter json, Action.Command run) {
        json.put("run", run.command().text());
        json.put("input", run.input());
        json.put("mayFail", run.mayFail());
    }
}
