package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.cluster.workload.Database;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.TablePlan;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Bool;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Items;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Prose;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Text;

import java.util.List;

/// Describes, reads and writes the actions on the tables of clients.
final class TableFields {
    static final ObjectSchema TABLE =
            object(
                    "table",
                    "a table",
                    required("name", new Text(), "The name of the table."),
                    required(
                            "client",
                            new Text(),
                            "The client whose database has the table. A consumer writes a row for"
                                    + " each record that it processes."),
                    field(
                            "uniqueKey",
                            new Bool(),
                            "A write replaces the row with the same key, and adds none."),
                    field(
                            "outbox",
                            new Bool(),
                            "The client is a producer. While it runs and is not paused, it sends"
                                    + " each row, and marks it when Kafka has stored it."));

    static final ObjectSchema INSERT =
            object(
                    "insert",
                    "a row",
                    required(
                            "into",
                            new Items(new Text(), 1, Database.TABLES_MAX),
                            "Tables of one running client. One transaction writes to all of them."),
                    required("key", new Text(), "The key of the row."),
                    required("value", new Prose(), "The content of the row."));

    private TableFields() {}

    static Action table(ActionReader reader, SchemaFields fields) {
        boolean isOutbox = fields.isTrue("outbox");
        if (isOutbox && fields.isTrue("uniqueKey")) {
            throw fields.wrong("outbox", "an outbox has a row for each write: leave out uniqueKey");
        }
        String client =
                isOutbox
                        ? fields.existingName("client", "producer", reader.symbols().producers())
                        : reader.client(fields, "client");
        TablePlan.Kind kind =
                isOutbox
                        ? TablePlan.Kind.OUTBOX
                        : fields.isTrue("uniqueKey")
                                ? TablePlan.Kind.UNIQUE_KEY
                                : TablePlan.Kind.PLAIN;
        try {
            TablePlan plan = new TablePlan(fields.text("name"), client, kind);
            reader.symbols().tables().add(plan.name());
            return new Action.CreateTable(plan);
        } catch (WorkloadException e) {
            throw fields.wrong("name", String.valueOf(e.getMessage()));
        }
    }

    static void write(FieldWriter json, TablePlan plan) {
        json.put("name", plan.name());
        json.put("client", plan.client());
        json.put("uniqueKey", plan.kind() == TablePlan.Kind.UNIQUE_KEY);
        json.put("outbox", plan.kind() == TablePlan.Kind.OUTBOX);
    }

    static Action insert(ActionReader reader, SchemaFields fields) {
        List<String> tables = fields.texts("into");
        for (String table : tables) {
            fields.checkExists(
                    fields.required("into").at(), "table", table, reader.symbols().tables());
        }
        String value = fields.text("value");
        fields.check("value", () -> ProducerPlan.checkContent(value));
        reader.symbols().keys().add(fields.text("key"));
        return new Action.Insert(tables, fields.text("key"), value);
    }

    static void write(FieldWriter json, Action.Insert row) {
        json.put("into", row.tables());
        json.put("key", row.key());
        json.put("value", row.value());
    }
}
