package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ActionForm.ofClient;
import static dev.vitrine.lesson.file.ActionForm.ofObject;
import static dev.vitrine.lesson.file.ActionForm.ofValue;
import static dev.vitrine.lesson.file.ObjectSchema.exactlyOneOf;
import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;

import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.workload.Acknowledgement;
import dev.vitrine.cluster.workload.TransactionCall;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.FaultTemplate;
import dev.vitrine.lesson.file.ObjectSchema.Field;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Bool;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Expressed;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Items;
import dev.vitrine.lesson.file.ObjectSchema.Kind.OneOf;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Part;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Text;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Whole;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.model.fault.FaultSyntaxException;
import dev.vitrine.model.fault.TimeCommand;

import java.util.List;
import java.util.Optional;

/// The form of each action in a file. The reader, the writer and the schema for editors all use
/// this list.
public final class ActionSchema {
    static final int BROKERS_MAX = 9;

    private static final int LINES_MAX = 200;

    static final ObjectSchema NEW_BROKER = object("newBroker", "a new broker");

    /// In the order of the reference for authors.
    private static final List<ActionForm<?>> FORMS =
            List.of(
                    ofObject(
                                    field(
                                            "createTopic",
                                            new Part(TopicFields.TOPIC),
                                            "Creates a topic."),
                                    Action.CreateTopic.class,
                                    (reader, fields) ->
                                            new Action.CreateTopic(
                                                    TopicFields.topic(reader, fields)),
                                    (json, it) -> TopicFields.write(json, it.topic()))
                            .withNames(TopicFields::topic),
                    ofObject(
                                    field(
                                            "createPartitions",
                                            new Part(TopicFields.PARTITIONS),
                                            "Adds partitions to a topic."),
                                    Action.CreatePartitions.class,
                                    TopicFields::partitions,
                                    TopicFields::write)
                            .withNames(TopicFields::partitions),
                    ofValue(
                            field("deleteTopic", new Text(), "Deletes a topic."),
                            Action.DeleteTopic.class,
                            (reader, fields) ->
                                    new Action.DeleteTopic(
                                            reader.existingTopic(fields, "deleteTopic")),
                            Action.DeleteTopic::topic),
                    ofValue(
                            field(
                                    "deleteGroup",
                                    new Text(),
                                    "Deletes a group that has no members, and its offsets."),
                            Action.DeleteGroup.class,
                            (_, fields) -> new Action.DeleteGroup(fields.text("deleteGroup")),
                            Action.DeleteGroup::group),
                    ofObject(
                                    field(
                                            "startProducer",
                                            new Part(ProducerFields.PRODUCER),
                                            "Starts a producer."),
                                    Action.StartProducer.class,
                                    ProducerFields::producer,
                                    (json, it) -> ProducerFields.write(json, it.plan()))
                            .withNames(ProducerFields::producer),
                    ofObject(
                                    field(
                                            "startConsumer",
                                            new Part(ConsumerFields.CONSUMER),
                                            "Starts a consumer."),
                                    Action.StartConsumer.class,
                                    ConsumerFields::consumer,
                                    (json, it) -> ConsumerFields.write(json, it.plan()))
                            .withNames(ConsumerFields::consumer),
                    ofClient(
                            field(
                                    "stopClient",
                                    new Text(),
                                    "Stops a producer or consumer cleanly."),
                            Action.StopClient.class,
                            Action.StopClient::new),
                    ofClient(
                            field(
                                    "crashClient",
                                    new Text(),
                                    "Crashes a client: a consumer commits nothing more and does not"
                                        + " leave its group, and a producer leaves its transaction"
                                        + " open."),
                            Action.CrashClient.class,
                            Action.CrashClient::new),
                    ofClient(
                            field(
                                    "pauseClient",
                                    new Text(),
                                    "Pauses a client: a consumer stops fetching but stays in its"
                                            + " group; a producer sends only when a step says so."),
                            Action.PauseClient.class,
                            Action.PauseClient::new),
                    ofClient(
                            field("resumeClient", new Text(), "Resumes a paused client."),
                            Action.ResumeClient.class,
                            Action.ResumeClient::new),
                    acknowledge(
                            field(
                                    "accept",
                                    new Text(),
                                    "Makes a manual share consumer accept its record: it is done."),
                            Acknowledgement.ACCEPT),
                    acknowledge(
                            field(
                                    "release",
                                    new Text(),
                                    "Makes a manual share consumer release its record: any member"
                                            + " may get it again."),
                            Acknowledgement.RELEASE),
                    acknowledge(
                            field(
                                    "reject",
                                    new Text(),
                                    "Makes a manual share consumer reject its record: nobody gets"
                                            + " it again."),
                            Acknowledgement.REJECT),
                    ofValue(
                                    field(
                                            "createUser",
                                            new Text(),
                                            "Creates a user with a random password."),
                                    Action.SetUser.class,
                                    (reader, fields) ->
                                            new Action.SetUser(
                                                    reader.rights().newUser(fields, "createUser"),
                                                    true),
                                    Action.SetUser::user)
                            .onlyIf(Action.SetUser::exists),
                    ofValue(
                                    field(
                                            "deleteUser",
                                            new Text(),
                                            "Deletes a user. Its open connections and its ACLs"
                                                    + " stay."),
                                    Action.SetUser.class,
                                    (reader, fields) ->
                                            new Action.SetUser(
                                                    reader.rights().user(fields, "deleteUser"),
                                                    false),
                                    Action.SetUser::user)
                            .onlyIf(it -> !it.exists()),
                    acl(field("addAcl", new Part(RightsFields.ACL), "Adds an ACL."), true),
                    acl(field("removeAcl", new Part(RightsFields.ACL), "Removes an ACL."), false),
                    ofObject(
                            field(
                                    "send",
                                    new Part(RecordFields.SEND),
                                    "Makes a producer send records."),
                            Action.Send.class,
                            RecordFields::send,
                            RecordFields::write),
                    ofObject(
                            field(
                                    "deleteKey",
                                    new Part(RecordFields.DELETE_KEY),
                                    "Makes a producer send a tombstone: a record with a key and no"
                                            + " value."),
                            Action.DeleteKey.class,
                            RecordFields::deleteKey,
                            RecordFields::write),
                    ofObject(
                            field(
                                    "sendRecord",
                                    new Part(RecordFields.SEND_RECORD),
                                    "Sends one record exactly as it is written here. It needs no"
                                            + " producer, and the ledger does not count it."),
                            Action.SendRecord.class,
                            RecordFields::sendRecord,
                            (json, it) -> RecordFields.write(json, it.record())),
                    ofObject(
                                    field(
                                            "createTable",
                                            new Part(TableFields.TABLE),
                                            "Creates a table outside Kafka, in the database of a"
                                                    + " client."),
                                    Action.CreateTable.class,
                                    TableFields::table,
                                    (json, it) -> TableFields.write(json, it.table()))
                            .withNames((reader, fields) ->
                                    reader.symbols().tables().add(fields.text("name"))),
                    ofObject(
                            field(
                                    "insert",
                                    new Part(TableFields.INSERT),
                                    "Makes a client write a row to its database."),
                            Action.Insert.class,
                            TableFields::insert,
                            TableFields::write),
                    transact(
                            TransactionCall.BEGIN,
                            "Makes a producer with a transactionalId begin a transaction."),
                    transact(TransactionCall.COMMIT, "Makes a producer commit its transaction."),
                    transact(TransactionCall.ABORT, "Makes a producer abort its transaction."),
                    program(
                                    field(
                                            "program",
                                            new OneOf(
                                                    List.of(
                                                            "start",
                                                            "closeInput",
                                                            "removeFromGroup",
                                                            "kill")),
                                            "In an exercise: start starts the student's command,"
                                                    + " closeInput ends its standard input,"
                                                    + " removeFromGroup removes its consumers from"
                                                    + " their group, and kill kills it."))
                            .onlyIf(it -> !(it instanceof Action.Feed)),
                    program(
                                    field(
                                            "feed",
                                            new Items(new Text(), 1, LINES_MAX),
                                            "In an exercise: writes these lines to the program's"
                                                    + " standard input."))
                            .onlyIf(Action.Feed.class::isInstance),
                    ofValue(
                            field(
                                    "settle",
                                    new OneOf(List.of("all", "exceptLag"), "all"),
                                    "Waits until elections, copying and rebalances are over; with"
                                            + " all, also until the groups have read everything."),
                            Action.Settle.class,
                            (_, fields) -> new Action.Settle(fields.text("settle").equals("all")),
                            it -> it.awaitsConsumers() ? "all" : "exceptLag"),
                    ofObject(
                                    field(
                                            "addBroker",
                                            new Part(NEW_BROKER),
                                            "Adds a broker, which gets the next free number."),
                                    Action.AddBroker.class,
                                    (_, _) -> new Action.AddBroker(),
                                    (_, _) -> {})
                            .withNames((reader, _) -> reader.symbols().addBroker()),
                    ofValue(
                            field(
                                    "removeBroker",
                                    new Whole(1, Cluster.NODES_MAX),
                                    "Moves the replicas of a broker that is no controller to the"
                                            + " others, and removes it."),
                            Action.RemoveBroker.class,
                            (reader, fields) ->
                                    new Action.RemoveBroker(
                                            fields.integerUpTo(
                                                    "removeBroker", reader.symbols().lastNode())),
                            Action.RemoveBroker::broker),
                    ofObject(
                            field(
                                    "configure",
                                    new Part(SettingFields.CONFIGURE),
                                    "Changes a setting. If a broker reads it only when it starts,"
                                            + " the broker restarts. A producer always does."),
                            Action.Configure.class,
                            SettingFields::configure,
                            SettingFields::write),
                    ofObject(
                            field(
                                    "reassign",
                                    new Part(TopicFields.REASSIGN),
                                    "Moves a partition to other brokers."),
                            Action.Reassign.class,
                            TopicFields::reassign,
                            TopicFields::write),
                    ofObject(
                            field(
                                    "elect",
                                    new Part(TopicFields.ELECT),
                                    "Elects a new leader for a partition."),
                            Action.Elect.class,
                            TopicFields::elect,
                            TopicFields::write),
                    ofObject(
                            field(
                                    "setOffsets",
                                    new Part(OffsetFields.OFFSETS),
                                    "Changes where a consumer group continues to read: to the"
                                        + " beginning, to the end, to a time or at an offset. Stop"
                                        + " its consumers first."),
                            Action.SetOffsets.class,
                            OffsetFields::offsets,
                            (json, it) -> OffsetFields.write(json, it.offsets())),
                    ofObject(
                                    field(
                                            "command",
                                            new Part(CommandFields.COMMAND),
                                            "Runs one of Kafka's tools on the lesson's cluster, and"
                                                    + " shows its output."),
                                    Action.Command.class,
                                    (reader, fields) ->
                                            CommandFields.read(fields, reader.symbols()),
                                    CommandFields::write)
                            .withNames((reader, fields) ->
                                    CommandFields.read(fields, reader.symbols())),
                    ofValue(
                            field(
                                    "fault",
                                    new Expressed(
                                            "a fault or a repair",
                                            "hold FETCH 2->leader(orders-0)"),
                                    "Breaks or repairs something. You can write an expression"
                                        + " instead of a broker's number, and a client's name at"
                                        + " the end of a link."),
                            Action.Break.class,
                            (reader, fields) ->
                                    new Action.Break(
                                            FaultTemplate.read(
                                                    reader.source(),
                                                    fields.string("fault"),
                                                    reader.symbols())),
                            Action.Break::text),
                    ofValue(
                            field(
                                    "time",
                                    new Expressed("a change to the cluster's time", "1/20"),
                                    "Changes the cluster's time: pause, resume, step, 1/1 to"
                                            + " 1/1000, to election, to in-sync, to rebalance or to"
                                            + " produce."),
                            Action.Time.class,
                            ActionSchema::time,
                            it -> it.text().substring("time ".length())));

    public static final ObjectSchema ACTION =
            exactlyOneOf(
                    "action",
                    "an action",
                    field(
                            "unawaited",
                            new Bool(),
                            "The lesson continues at once and repeats the request until the cluster"
                                    + " answers. Only for administrative actions, such as"
                                    + " createTopic."),
                    FORMS.stream().map(ActionForm::field).toArray(Field[]::new));

    private ActionSchema() {}

    static Optional<ActionForm<?>> formCalled(String name) {
        return FORMS.stream().filter(each -> each.field().name().equals(name)).findFirst();
    }

    static ActionForm<?> formOf(Action action) {
        return FORMS.stream()
                .filter(each -> each.isOf(action))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no form writes " + action));
    }

    private static ActionForm<Action.Acknowledge> acknowledge(Field field, Acknowledgement type) {
        return ofValue(
                        field,
                        Action.Acknowledge.class,
                        (reader, fields) ->
                                new Action.Acknowledge(
                                        fields.existingName(
                                                field.name(),
                                                "consumer",
                                                reader.symbols().consumers()),
                                        type),
                        Action.Acknowledge::consumer)
                .onlyIf(it -> it.type() == type);
    }

    private static ActionForm<Action.Transact> transact(TransactionCall call, String text) {
        return ofValue(
                        field(call.method(), new Text(), text),
                        Action.Transact.class,
                        (reader, fields) ->
                                new Action.Transact(
                                        fields.existingName(
                                                call.method(),
                                                "producer",
                                                reader.symbols().producers()),
                                        call),
                        Action.Transact::producer)
                .onlyIf(it -> it.call() == call);
    }

    private static ActionForm<Action.SetAcl> acl(Field field, boolean exists) {
        return ofObject(
                        field,
                        Action.SetAcl.class,
                        (reader, fields) -> new Action.SetAcl(reader.rights().acl(fields), exists),
                        (json, it) -> RightsFields.write(json, it.acl()))
                .onlyIf(it -> it.exists() == exists);
    }

    private static ActionForm<Action.OfProgram> program(Field field) {
        return ofValue(
                field,
                Action.OfProgram.class,
                (reader, fields) -> ExerciseReader.action(fields, reader.symbols()),
                action ->
                        switch (action) {
                            case Action.StartProgram _ -> "start";
                            case Action.CloseInput _ -> "closeInput";
                            case Action.RemoveFromGroup _ -> "removeFromGroup";
                            case Action.KillProgram _ -> "kill";
                            case Action.Feed feed -> feed.lines();
                        });
    }

    private static Action time(ActionReader reader, SchemaFields fields) {
        Json.Str words = fields.string("time");
        try {
            return new Action.Time(TimeCommand.parse("time " + words.text()));
        } catch (FaultSyntaxException e) {
            throw new LessonFileException(
                    reader.source(), words.at(), String.valueOf(e.getMessage()));
        }
    }
}
