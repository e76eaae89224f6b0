package dev.vitrine.ui.console;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.tools.Tool;
import dev.vitrine.cluster.tools.ToolCommand;
import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.HandRecord;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.cluster.workload.Login;
import dev.vitrine.cluster.workload.NewOffsets;
import dev.vitrine.cluster.workload.NewOffsets.Position;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.engine.event.AclRule;
import dev.vitrine.engine.event.QuotaEntity;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson.TopicPlan;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.presenter.ConsoleLine;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Collectors;

/// Translates an action into a Kafka command line. If Kafka has no such command, the result
/// describes what an operator or a program would do, and gives the line for `vitrine serve`.
final class ActionCommands {
    /// The file that `kafka-reassign-partitions` needs.
    static final String MOVE_FILE = "move.json";

    /// `kafka-producer-perf-test` needs a number of records and a size.
    private static final int PERF_RECORDS = 1_000_000;

    private static final int PERF_BYTES_MIN = 10;

    private static final String KEY_SEPARATOR = ":";
    private static final String NULL_MARKER = "NULL";
    private static final Map<String, String> WITH_KEYS =
            Map.of("parse.key", "true", "key.separator", KEY_SEPARATOR);

    private final Snapshot cluster;

    /// @param note one or two sentences that explain the command
    /// @param line the full command line
    /// @param inShort the Kafka command without the broker address; if Kafka has none, a sentence
    ///   or a comment line
    record Shown(String note, String line, String inShort) {
        Shown(String note, String line) {
            this(note, line, line);
        }

        List<ConsoleLine> lines() {
            return List.of(ConsoleLine.note("# " + note), ConsoleLine.typed(line));
        }
    }

    /// @param cluster supplies the broker address and the replicas of existing partitions
    ActionCommands(Snapshot cluster) {
        this.cluster = cluster;
    }

    Shown of(Action action) {
        return switch (action) {
            case Action.Unawaited(Action.Administrative request) -> of(request);
            case Action.Command run ->
                    kafka(
                            say("A command of the lesson."),
                            run.command().tool(),
                            run.command().arguments());
            case Action.CreateTopic(TopicPlan topic) -> create(topic);
            case Action.CreatePartitions more -> grow(more);
            case Action.DeleteTopic(String topic) ->
                    kafka(
                            say("Deletes the topic %s.", topic),
                            Tool.TOPICS,
                            new Options()
                                    .add("--delete")
                                    .add("--topic", escapeDots(topic))
                                    .arguments);
            case Action.Reassign(TopicPartition id, List<Integer> replicas, int throttle) ->
                    kafka(
                            say(
                                    "Moves %s. The file %s contains: %s",
                                    id, MOVE_FILE, move(id, replicas)),
                            Tool.REASSIGN_PARTITIONS,
                            (throttle == Action.Reassign.NO_THROTTLE
                                            ? new Options()
                                            : new Options()
                                                    .add("--throttle", Integer.toString(throttle)))
                                    .add("--execute")
                                    .add("--reassignment-json-file", MOVE_FILE)
                                    .arguments);
            case Action.Elect(TopicPartition id, boolean unclean) ->
                    kafka(
                            say("Elects a leader for %s.", id),
                            Tool.LEADER_ELECTION,
                            new Options()
                                    .add("--election-type", unclean ? "unclean" : "preferred")
                                    .add("--topic", id.topic())
                                    .add("--partition", id.partition())
                                    .arguments);
            case Action.SetOffsets(NewOffsets offsets) -> reset(offsets);
            case Action.Configure change when change.restartsBrokers() ->
                    serve(
                            say("An operator changes server.properties, and restarts the broker."),
                            action);
            case Action.Configure change when change.owner() instanceof Owner.Producer ->
                    serve(say("A program closes its producer, and creates a new one."), action);
            case Action.Configure change -> configure(change);
            case Action.SendRecord send -> send(send);

            case Action.SetUser _ -> serve(say("An operator runs %s.", "kafka-configs"), action);
            case Action.SetAcl(AclRule acl, boolean exists) -> acl(acl, exists);
            case Action.StartProducer(ProducerPlan plan) when !plan.login().equals(Login.NONE) ->
                    serve(say("A program logs in with its password."), action);
            case Action.StartConsumer(ConsumerPlan plan) when !plan.login().equals(Login.NONE) ->
                    serve(say("A program logs in with its password."), action);
            case Action.StartConsumer(ConsumerPlan plan) when plan.isShared() ->
                    serve(say("A program calls %s.", "KafkaShareConsumer.subscribe()"), action);
            case Action.StartProducer(ProducerPlan plan) -> produce(plan);
            case Action.StartConsumer(ConsumerPlan plan) when plan.isStreams() ->
                    serve(say("A program calls %s.", "KafkaStreams.start()"), action);
            case Action.StartConsumer(ConsumerPlan plan) -> consume(plan);
            case Action.OfRunningClient it -> serve(it.inProgram(), action);
            case Action.OfTable _ ->
                    serve(say("A program uses its database. Kafka has no part in it."), action);

            case Action.AddBroker _ ->
                    serve(
                            say(
                                    "An operator formats a disk with kafka-storage, and runs"
                                            + " kafka-server-start."),
                            action);
            case Action.RemoveBroker _ ->
                    serve(
                            say(
                                    "An operator moves its replicas with kafka-reassign-partitions,"
                                            + " stops it, and runs kafka-cluster unregister."),
                            action);
            case Action.DeleteGroup(String group) ->
                    kafka(
                            say("Deletes the group %s.", group),
                            Tool.CONSUMER_GROUPS,
                            new Options().add("--delete").add("--group", group).arguments);
            case Action.Settle _ ->
                    new Shown(say("Kafka does this by itself."), "# " + action.text());
            case Action.OfProgram _ ->
                    new Shown(
                            say("The test of an exercise does this to your program."),
                            "# " + action.text());
            case Action.Break(var template) -> served(cause(template.fault()), action.text());
            case Action.Time _ ->
                    served(say("Only Vitrine can stop or slow down time."), action.text());
        };
    }

    private static String cause(Fault fault) {
        return switch (fault) {
            case Fault.Kill(int _, boolean powerLoss) ->
                    powerLoss
                            ? say("The machine loses its power.")
                            : say("An operator ends the process with kill -9.");
            case Fault.Stop _ -> say("An operator runs kafka-server-stop.");
            case Fault.Restart _ -> say("An operator runs kafka-server-start.");
            case Fault.OfProcess _ -> say("An operator sends the process the signal STOP or CONT.");
            case Fault.Wipe _ ->
                    say("An operator replaces the disk, and formats it with kafka-storage.");
            case Fault.OfMachine _ -> say("This happens to the disk or the clock of a machine.");
            case Fault.Fail _ ->
                    say("A real broker cannot inject errors. A tester uses a proxy or a mock.");
            case Fault.OfLinks _, Fault.OfFrame _ ->
                    say(
                            "This happens in the network. An operator imitates it with a firewall"
                                    + " or a proxy.");
        };
    }

    private static Shown serve(String what, Action action) {
        return served(what, LessonWriter.line(action));
    }

    private static Shown served(String what, String line) {
        return new Shown(say("%s The line for vitrine serve:", what), line, what);
    }

    private Shown kafka(String note, Tool tool, List<String> words) {
        ToolCommand command = new ToolCommand(tool, words);
        return new Shown(
                note,
                cluster.nodes().stream()
                        .filter(NodeView::broker)
                        .min(Comparator.comparing(node -> !node.isUp()))
                        .map(node -> command.at("localhost:" + node.brokerPort()))
                        .orElse(command)
                        .text(),
                command.text());
    }

    private static final class Options {
        private final List<String> arguments = new ArrayList<>();

        Options add(String flag) {
            arguments.add(flag);
            return this;
        }

        /// Joins a value that begins with a dash to its option with `=`. Otherwise the tool would
        /// parse the value as the next option.
        Options add(String option, Object value) {
            String text = value.toString();
            arguments.addAll(
                    text.startsWith("-") ? List.of(option + "=" + text) : List.of(option, text));
            return this;
        }

        Options addEach(String option, Map<String, String> settings) {
            new TreeMap<>(settings).forEach((name, value) -> add(option, name + "=" + value));
            return this;
        }
    }

    // ---- topics, groups and settings -----------------------------------------------------------

    /// Escapes the dots in a topic name. Some options are regular expressions, in which a dot would
    /// also match other topics.
    private static String escapeDots(String topic) {
        return topic.replace(".", "[.]");
    }

    private static String join(String separator, List<Integer> nodes) {
        return nodes.stream().map(String::valueOf).collect(Collectors.joining(separator));
    }

    private static String assignment(List<List<Integer>> replicas) {
        return replicas.stream().map(nodes -> join(":", nodes)).collect(Collectors.joining(","));
    }

    private Shown create(TopicPlan topic) {
        Options options = new Options().add("--create").add("--topic", topic.name());
        if (topic.replicas().isEmpty()) {
            options.add("--partitions", topic.partitions())
                    .add("--replication-factor", topic.replicationFactor());
        } else {
            options.add("--replica-assignment", assignment(topic.replicas()));
        }
        options.addEach("--config", topic.settings());
        return kafka(say("Creates the topic %s.", topic.name()), Tool.TOPICS, options.arguments);
    }

    private Shown grow(Action.CreatePartitions more) {
        Options options =
                new Options()
                        .add("--alter")
                        .add("--topic", escapeDots(more.topic()))
                        .add("--partitions", more.partitions());
        if (!more.replicas().isEmpty()) {
            // The tool also wants the replicas of the old partitions, and ignores them.
            List<List<Integer>> all = new ArrayList<>();
            for (int old = 0; old < more.partitions() - more.replicas().size(); old++) {
                PartitionView known = cluster.partition(more.topic(), old);
                all.add(known == null ? more.replicas().getFirst() : known.replicas());
            }
            all.addAll(more.replicas());
            options.add("--replica-assignment", assignment(all));
        }
        return kafka(say("Adds partitions to %s.", more.topic()), Tool.TOPICS, options.arguments);
    }

    /// Returns the JSON for the reassignment file. A topic name needs no escaping.
    private static String move(TopicPartition id, List<Integer> replicas) {
        return String.format(
                "{\"version\":1,\"partitions\":[{\"topic\":\"%s\",\"partition\":%s,\"replicas\":[%s]}]}",
                id.topic(), id.partition(), join(",", replicas));
    }

    private Shown acl(AclRule acl, boolean exists) {
        Options options =
                exists ? new Options().add("--add") : new Options().add("--remove").add("--force");
        options.add(acl.allows() ? "--allow-principal" : "--deny-principal", acl.principal())
                .add("--operation", AclRule.wordOf(acl.operation()));
        switch (acl.resourceType()) {
            case AclRule.TOPIC -> options.add("--topic", acl.resourceName());
            case AclRule.GROUP -> options.add("--group", acl.resourceName());
            case AclRule.TRANSACTIONAL_ID -> options.add("--transactional-id", acl.resourceName());
            default -> options.add("--cluster");
        }
        if (acl.isPrefix()) {
            options.add("--resource-pattern-type", "prefixed");
        }
        return kafka(
                say(exists ? "Add the ACL: %s" : "Remove the ACL: %s", say(acl.message())),
                Tool.ACLS,
                options.arguments);
    }

    private Shown reset(NewOffsets offsets) {
        String partition = offsets.isOfAllPartitions() ? "" : ":" + offsets.partition();
        Options options =
                new Options()
                        .add("--reset-offsets")
                        .add("--group", offsets.group())
                        .add("--topic", offsets.topic() + partition);
        Options positioned =
                switch (offsets.position()) {
                    case Position.Beginning() -> options.add("--to-earliest");
                    case Position.End() -> options.add("--to-latest");
                    case Position.At(long offset) -> options.add("--to-offset", offset);
                    case Position.Time(var time) -> options.add("--to-datetime", time.withMillis());
                };
        return kafka(
                say("Sets the offsets of %s. The tool keeps them within the log.", offsets.group()),
                Tool.CONSUMER_GROUPS,
                positioned.add("--execute").arguments);
    }

    private static void addEntity(Options options, String type, String name) {
        options.add("--entity-type", type.equals(QuotaEntity.USER) ? "users" : "clients");
        if (name.equals(QuotaEntity.DEFAULT)) {
            options.add("--entity-default");
        } else {
            options.add("--entity-name", name);
        }
    }

    private Shown configure(Action.Configure change) {
        Options alter = new Options().add("--alter");
        Options options =
                switch (change.owner()) {
                    case Owner.Topic(String name) ->
                            alter.add("--entity-type", "topics").add("--entity-name", name);
                    case Owner.Group(String name) ->
                            alter.add("--entity-type", "groups").add("--entity-name", name);
                    case Owner.Broker(int id) ->
                            alter.add("--entity-type", "brokers").add("--entity-name", id);
                    case Owner.AllBrokers() ->
                            alter.add("--entity-type", "brokers").add("--entity-default");
                    case Owner.Clients(QuotaEntity entity) -> {
                        entity.parts().forEach((type, name) -> addEntity(alter, type, name));
                        yield alter;
                    }
                    case Owner.Producer _ -> throw new IllegalArgumentException(change.text());
                };
        String value = change.value();
        if (value == null) {
            options.add("--delete-config", change.setting());
        } else {
            String whole = value.contains(",") ? "[" + value + "]" : value;
            options.add("--add-config", change.setting() + "=" + whole);
        }
        return kafka(
                say("Changes the setting %s.", change.setting()), Tool.CONFIGS, options.arguments);
    }

    // ---- clients -------------------------------------------------------------------------------

    private static Map<String, String> settingsOf(String client, Map<String, String> settings) {
        Map<String, String> all = new TreeMap<>(settings);
        all.put("client.id", client);
        all.remove("bootstrap.servers");
        return all;
    }

    private Shown produce(ProducerPlan plan) {
        Map<String, String> settings = settingsOf(plan.name(), plan.settings());
        settings.putIfAbsent("acks", plan.acks());
        settings.remove("transactional.id");
        if (!plan.idempotent()) {
            settings.putIfAbsent("enable.idempotence", "false");
        }
        Options options = new Options().add("--topic", plan.topic());
        if (plan.recordsPerSecond() > 0) {
            options.add("--throughput", Math.max(1, Math.round(plan.recordsPerSecond())))
                    .add("--record-size", Math.max(PERF_BYTES_MIN, plan.recordBytes()))
                    .add("--num-records", PERF_RECORDS);
            if (plan.isTransactional()) {
                options.add("--transactional-id", plan.transactionalId());
            }
            options.add("--command-property");
            settings.forEach((name, value) -> options.add(name + "=" + value));
            return kafka(
                    say(
                            "A producer like %s. Its records are random letters without keys.",
                            plan.name()),
                    Tool.PRODUCER_PERF_TEST,
                    options.arguments);
        }
        if (!plan.keys().isEmpty()) {
            options.addEach("--reader-property", WITH_KEYS);
        }
        return kafka(
                say(
                        "A producer like %s. It sends each line that you type, without"
                                + " transactions.",
                        plan.name()),
                Tool.CONSOLE_PRODUCER,
                options.addEach("--command-property", settings).arguments);
    }

    /// Falls back to a `vitrine serve` line if the console producer cannot send the record. That
    /// tool reads a record from one line, and cannot choose its partition.
    private Shown send(Action.SendRecord send) {
        HandRecord record = send.record();
        String key = record.key();
        String value = Objects.requireNonNullElse(record.value(), NULL_MARKER);
        String line = key == null ? value : key + KEY_SEPARATOR + value;
        if (record.partition() != LessonProducer.AS_PLANNED
                || !record.headers().isEmpty()
                || line.chars().anyMatch(Character::isISOControl)
                || (key != null && (key.contains(KEY_SEPARATOR) || key.equals(NULL_MARKER)))) {
            return serve(say("A program calls %s.", "send()"), send);
        }
        Options options = new Options().add("--topic", record.topic());
        if (key != null) {
            options.addEach("--reader-property", WITH_KEYS);
        }
        if (record.value() == null) {
            options.add("--reader-property", "null.marker=" + NULL_MARKER);
        }
        return kafka(
                say("Sends the record when you type this line: %s", line),
                Tool.CONSOLE_PRODUCER,
                options.arguments);
    }

    private Shown consume(ConsumerPlan plan) {
        Map<String, String> settings = settingsOf(plan.name(), plan.settings());
        // Omit the settings that equal Kafka's defaults.
        settings.remove("group.protocol", "classic");
        settings.remove("isolation.level", "read_uncommitted");
        if (plan.commit() == ConsumerPlan.Commit.NEVER) {
            settings.put("enable.auto.commit", "false");
        }
        Options options = new Options();
        if (plan.topics().size() == 1) {
            options.add("--topic", plan.topics().getFirst());
        } else {
            options.add("--include", escapeDots(String.join("|", plan.topics())));
        }
        if (!plan.group().isEmpty()) {
            options.add("--group", plan.group());
        }
        if (!settings.containsKey("auto.offset.reset")) {
            options.add("--from-beginning");
        }
        return kafka(
                say(
                        "A consumer like %s. It only prints the records, and takes no time for"
                                + " them.",
                        plan.name()),
                Tool.CONSOLE_CONSUMER,
                options.addEach("--command-property", settings).arguments);
    }
}
