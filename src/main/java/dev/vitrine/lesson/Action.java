package dev.vitrine.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.StartSettings;
import dev.vitrine.cluster.tools.LessonOptions;
import dev.vitrine.cluster.tools.ToolCommand;
import dev.vitrine.cluster.workload.Acknowledgement;
import dev.vitrine.cluster.workload.Administrator.Owner;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.HandRecord;
import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.cluster.workload.NewOffsets;
import dev.vitrine.cluster.workload.NewOffsets.Position;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.cluster.workload.TablePlan;
import dev.vitrine.cluster.workload.TransactionCall;
import dev.vitrine.cluster.workload.UtcTime;
import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.config.Secrets;
import dev.vitrine.engine.config.Setting;
import dev.vitrine.engine.event.AclRule;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.FaultSyntaxException;
import dev.vitrine.model.fault.TimeCommand;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// An action on a cluster or its clients. It comes from a step of a lesson, a button or a line that
/// `serve` reads. An `ActionExecutor` runs it.
///
/// Each record says here what it acts on, what people read about it, and what it does to a client.
/// `ActionSchema` has its form in a file, and `src/docs/CHANGING.md` the steps that add one.
public sealed interface Action {
    /// The action as a line of text. `serve` prints it, so it stays as released.
    String text();

    /// What it acts on, the main thing first. It is the cluster if nothing narrower is known.
    List<Subject> subjects();

    /// What a saved step says before it does this.
    ///
    /// @param then tells brokers from controllers
    String sentence(Snapshot then);

    /// The words on its button in the student's turn.
    default String button(ShownNames names) {
        return Character.toUpperCase(text().charAt(0)) + text().substring(1);
    }

    /// Its few words on a time line.
    default String mark(ShownNames names) {
        return text();
    }

    static Action of(Fault fault) {
        return new Break(FaultTemplate.of(fault));
    }

    static Action of(TimeCommand command) {
        return new Time(command);
    }

    /// Parses a fault or a time command, as in `kill 2` or `time pause`.
    ///
    /// @throws FaultSyntaxException with one sentence if the text is neither
    static Action parse(String words) {
        return TimeCommand.isTime(words) ? of(TimeCommand.parse(words)) : of(Fault.parse(words));
    }

    /// Whether a caller should wait until the action has taken effect. A goal of the time may never
    /// be reached, and an unawaited request may take hours.
    default boolean isAwaited() {
        return !(this instanceof Time(TimeCommand.RunTo _) || this instanceof Unawaited);
    }

    /// Whether the action has no effect while time is paused. The brokers of a fault must be known.
    default boolean needsRunningTime() {
        return switch (this) {
            case Administrative _, AddBroker _, Command _ -> true;
            case Break(FaultTemplate fault) -> fault.fault() instanceof Fault.Stop;
            case Unawaited _, OfClient _, OfProgram _, OfTable _, Settle _, Time _ -> false;
        };
    }

    /// The name of the client that it starts; empty for none.
    default String startedClient() {
        return this instanceof StartClient start ? start.client() : "";
    }

    /// The name of the client that it ends; empty for none.
    default String endedClient() {
        return this instanceof OfClient it && it.effect().endsClient() ? it.client() : "";
    }

    private static List<Subject> onCluster() {
        return List.of(new Subject.OfCluster());
    }

    private static List<Subject> onTopic(String topic) {
        return List.of(new Subject.OfTopic(topic));
    }

    private static List<Subject> onPartition(TopicPartition id) {
        return List.of(new Subject.OfPartition(id.topic(), id.partition()));
    }

    /// An action on one of Vitrine's clients.
    sealed interface OfClient extends Action {
        String client();

        ClientEffect effect();

        @Override
        default List<Subject> subjects() {
            return List.of(new Subject.OfClient(client()));
        }
    }

    sealed interface StartClient extends OfClient {
        @Override
        default ClientEffect effect() {
            return ClientEffect.STARTS;
        }

        @Override
        default String button(ShownNames names) {
            return say("Start %s", names.of(client()));
        }

        @Override
        default String mark(ShownNames names) {
            return say("%s starts", names.of(client()));
        }
    }

    /// An action on a client that runs. Its button is on the client's card, so it needs no name.
    sealed interface OfRunningClient extends OfClient {
        @Override
        String button(ShownNames names);

        /// A sentence on how this happens in a real program.
        String inProgram();
    }

    /// A request that an administrator sends to the cluster.
    sealed interface Administrative extends Action {}

    /// A request that is repeated until the cluster answers, while the lesson continues. See
    /// `RetryingRequest`.
    record Unawaited(Administrative request) implements Action {
        @Override
        public String text() {
            return "ask to " + request.text() + ", and do not wait";
        }

        @Override
        public List<Subject> subjects() {
            return request.subjects();
        }

        @Override
        public String sentence(Snapshot then) {
            return request.sentence(then);
        }
    }

    record CreateTopic(Lesson.TopicPlan topic) implements Administrative {
        @Override
        public String text() {
            return "create topic " + topic.name();
        }

        @Override
        public List<Subject> subjects() {
            return onTopic(topic.name());
        }

        @Override
        public String sentence(Snapshot then) {
            return say(
                    "We create the topic %s with %s {partition|partitions}.",
                    topic.name(), topic.partitions());
        }
    }

    /// @param partitions the new total
    /// @param replicas the brokers that hold each new one, the preferred leader first; empty if the
    ///   controller chooses
    record CreatePartitions(String topic, int partitions, List<List<Integer>> replicas)
            implements Administrative {
        @Override
        public String text() {
            return "give " + topic + " " + partitions + " partitions";
        }

        @Override
        public List<Subject> subjects() {
            return onTopic(topic);
        }

        @Override
        public String sentence(Snapshot then) {
            return say("The topic %s grows to %s partitions.", topic, partitions);
        }

        @Override
        public String button(ShownNames names) {
            return say("Give %s %s partitions", topic, partitions);
        }
    }

    record DeleteTopic(String topic) implements Administrative {
        @Override
        public String text() {
            return "delete topic " + topic;
        }

        @Override
        public List<Subject> subjects() {
            return onTopic(topic);
        }

        @Override
        public String sentence(Snapshot then) {
            return say("We delete the topic %s.", topic);
        }
    }

    record StartProducer(ProducerPlan plan) implements StartClient {
        @Override
        public String text() {
            return "start producer "
                    + plan.name()
                    + " on "
                    + plan.topic()
                    + ", acks="
                    + plan.acks();
        }

        @Override
        public String client() {
            return plan.name();
        }

        @Override
        public List<Subject> subjects() {
            return List.of(new Subject.OfClient(client()), new Subject.OfTopic(plan.topic()));
        }

        @Override
        public String sentence(Snapshot then) {
            return say(
                    "%s starts to write to %s, with acks=%s.", client(), plan.topic(), plan.acks());
        }
    }

    record StartConsumer(ConsumerPlan plan) implements StartClient {
        @Override
        public String text() {
            String group = plan.group().isEmpty() ? "" : " in group " + plan.group();
            return "start consumer "
                    + plan.name()
                    + " on "
                    + String.join(", ", plan.topics())
                    + group;
        }

        @Override
        public String client() {
            return plan.name();
        }

        @Override
        public List<Subject> subjects() {
            List<Subject> all = new ArrayList<>(List.of(new Subject.OfClient(client())));
            if (!plan.group().isEmpty()) {
                all.add(new Subject.OfGroup(plan.group()));
            }
            Stream.concat(
                            plan.topics().stream(),
                            Stream.of(plan.output().topic(), plan.failures().deadLetterTopic()))
                    .filter(topic -> !topic.isEmpty())
                    .forEach(topic -> all.add(new Subject.OfTopic(topic)));
            return List.copyOf(all);
        }

        @Override
        public String sentence(Snapshot then) {
            return plan.group().isEmpty()
                    ? say("%s starts to read %s.", client(), String.join(", ", plan.topics()))
                    : say("%s starts in the group %s.", client(), plan.group());
        }
    }

    record StopClient(String client) implements OfRunningClient {
        @Override
        public String text() {
            return "stop " + client;
        }

        @Override
        public ClientEffect effect() {
            return ClientEffect.STOPS;
        }

        @Override
        public String sentence(Snapshot then) {
            return say("We stop %s.", client);
        }

        @Override
        public String button(ShownNames names) {
            return say("Close");
        }

        @Override
        public String mark(ShownNames names) {
            return say("%s stops", names.of(client));
        }

        @Override
        public String inProgram() {
            return say("A program closes its client. Ctrl+C stops a tool.");
        }
    }

    /// Ends a client as if its process had been killed. A consumer commits nothing more and does
    /// not leave its group. A producer leaves its transaction open.
    record CrashClient(String client) implements OfRunningClient {
        @Override
        public String text() {
            return "crash " + client;
        }

        @Override
        public ClientEffect effect() {
            return ClientEffect.CRASHES;
        }

        @Override
        public String sentence(Snapshot then) {
            return say("%s crashes.", client);
        }

        @Override
        public String button(ShownNames names) {
            return say("Pull the plug");
        }

        @Override
        public String mark(ShownNames names) {
            return say("%s crashes", names.of(client));
        }

        @Override
        public String inProgram() {
            return say("The process of the program is killed.");
        }
    }

    /// Pauses a client. A consumer stops fetching but stays in its group; a producer sends only
    /// when a step says so.
    record PauseClient(String client) implements OfRunningClient {
        @Override
        public String text() {
            return "pause " + client;
        }

        @Override
        public ClientEffect effect() {
            return ClientEffect.PAUSES;
        }

        @Override
        public String sentence(Snapshot then) {
            return say("We pause %s.", client);
        }

        @Override
        public String button(ShownNames names) {
            return say("Pause");
        }

        @Override
        public String inProgram() {
            return say(
                    "A consumer calls pause() or resume(). A producer stops or goes on sending.");
        }
    }

    record ResumeClient(String client) implements OfRunningClient {
        @Override
        public String text() {
            return "resume " + client;
        }

        @Override
        public ClientEffect effect() {
            return ClientEffect.RESUMES;
        }

        @Override
        public String sentence(Snapshot then) {
            return say("%s goes on.", client);
        }

        @Override
        public String button(ShownNames names) {
            return say("Continue");
        }

        @Override
        public String inProgram() {
            return say(
                    "A consumer calls pause() or resume(). A producer stops or goes on sending.");
        }
    }

    /// @param partition the partition, or [LessonProducer#AS_PLANNED] for the producer's usual
    ///   choice
    /// @param key the key of these records; empty for the producer's keys
    /// @param value the content of these records; empty for the producer's contents
    /// @param timestamp of these records; null for the time of sending
    /// @param topic empty for the producer's own
    /// @param everyMs the time from one record to the next in a lesson's step; 0 for all at once
    record Send(
            String producer,
            int records,
            int partition,
            String key,
            String value,
            @Nullable UtcTime timestamp,
            String topic,
            int everyMs)
            implements OfRunningClient {
        public Send with(int count, int pauseMs) {
            return new Send(producer, count, partition, key, value, timestamp, topic, pauseMs);
        }

        public Send(String producer, int records, int partition, String key, String value) {
            this(producer, records, partition, key, value, null, "", 0);
        }

        public Send(String producer, int records, int partition) {
            this(producer, records, partition, "", "");
        }

        /// Whether the records are like all others of the producer.
        public boolean isAsPlanned() {
            return key.isEmpty() && value.isEmpty() && timestamp == null && topic.isEmpty();
        }

        public String topicOf(ProducerPlan plan) {
            return topic.isEmpty() ? plan.topic() : topic;
        }

        @Override
        public String text() {
            return producer
                    + " sends "
                    + records
                    + (records == 1 ? " record" : " records")
                    + (value.isEmpty() ? "" : " \"" + value + "\"")
                    + (key.isEmpty() ? "" : " with the key " + key)
                    + (timestamp == null ? "" : " dated " + timestamp.text())
                    + (topic.isEmpty() ? "" : " to " + topic)
                    + (partition == LessonProducer.AS_PLANNED ? "" : " to partition " + partition);
        }

        @Override
        public String client() {
            return producer;
        }

        @Override
        public ClientEffect effect() {
            return ClientEffect.NONE;
        }

        @Override
        public List<Subject> subjects() {
            Subject sender = new Subject.OfClient(producer);
            return topic.isEmpty() ? List.of(sender) : List.of(sender, new Subject.OfTopic(topic));
        }

        @Override
        public String sentence(Snapshot then) {
            return say("%s sends %s {record|records}.", producer, records);
        }

        @Override
        public String button(ShownNames names) {
            return key.isEmpty() ? say("Send") : say("Send for %s", key);
        }

        @Override
        public String mark(ShownNames names) {
            return say("%s sends %s", names.of(producer), records);
        }

        @Override
        public String inProgram() {
            return say(
                    "A program calls send(). kafka-console-producer sends each line that you"
                            + " type.");
        }
    }

    /// Sends a tombstone: a record with a key and no value, which deletes the key.
    record DeleteKey(String producer, String key) implements OfRunningClient {
        @Override
        public String text() {
            return producer + " deletes " + key;
        }

        @Override
        public String client() {
            return producer;
        }

        @Override
        public ClientEffect effect() {
            return ClientEffect.NONE;
        }

        @Override
        public String sentence(Snapshot then) {
            return say("%s deletes the key %s.", producer, key);
        }

        @Override
        public String button(ShownNames names) {
            return say("Delete %s", key);
        }

        @Override
        public String inProgram() {
            return say(
                    "A program calls send(). kafka-console-producer sends each line that you"
                            + " type.");
        }
    }

    /// Sends one record as it is written, and waits until it is stored.
    record SendRecord(HandRecord record) implements Administrative {
        @Override
        public String text() {
            int partition = record.partition();
            return "send a record to "
                    + record.topic()
                    + (partition == LessonProducer.AS_PLANNED ? "" : "-" + partition);
        }

        @Override
        public List<Subject> subjects() {
            return onTopic(record.topic());
        }

        @Override
        public String sentence(Snapshot then) {
            return say("We send a record to %s.", record.topic());
        }

        @Override
        public String button(ShownNames names) {
            return say("Send a record to %s", record.topic());
        }
    }

    /// Lets a member of a share group acknowledge the record that it holds.
    record Acknowledge(String consumer, Acknowledgement type) implements OfRunningClient {
        @Override
        public String text() {
            return consumer + " " + type.word() + "s its record";
        }

        @Override
        public String client() {
            return consumer;
        }

        @Override
        public ClientEffect effect() {
            return ClientEffect.NONE;
        }

        @Override
        public String sentence(Snapshot then) {
            return switch (type) {
                case ACCEPT -> say("%s accepts its record.", consumer);
                case RELEASE -> say("%s releases its record.", consumer);
                case REJECT -> say("%s rejects its record.", consumer);
            };
        }

        @Override
        public String button(ShownNames names) {
            return switch (type) {
                case ACCEPT -> say("Accept");
                case RELEASE -> say("Release the record");
                case REJECT -> say("Reject");
            };
        }

        @Override
        public String inProgram() {
            return say("A program calls %s.", "acknowledge()");
        }
    }

    /// Creates a user with a random password, or deletes it.
    record SetUser(String user, boolean exists) implements Administrative {
        @Override
        public String text() {
            return (exists ? "create user " : "delete user ") + user;
        }

        @Override
        public List<Subject> subjects() {
            return onCluster();
        }

        @Override
        public String sentence(Snapshot then) {
            return say(exists ? "We create the user %s." : "We delete the user %s.", user);
        }

        @Override
        public String button(ShownNames names) {
            return say(exists ? "Create user %s" : "Delete user %s", user);
        }
    }

    /// Adds or removes an ACL.
    record SetAcl(AclRule acl, boolean exists) implements Administrative {
        @Override
        public String text() {
            return (exists ? "add the ACL: " : "remove the ACL: ") + acl.message();
        }

        @Override
        public List<Subject> subjects() {
            return acl.resourceType().equals(AclRule.TOPIC)
                    ? onTopic(acl.resourceName())
                    : onCluster();
        }

        @Override
        public String sentence(Snapshot then) {
            return button(ShownNames.NONE) + ".";
        }

        @Override
        public String button(ShownNames names) {
            return say(exists ? "Add the ACL: %s" : "Remove the ACL: %s", say(acl.message()));
        }
    }

    /// Begins, commits or aborts the transaction of a producer.
    record Transact(String producer, TransactionCall call) implements OfRunningClient {
        @Override
        public String text() {
            return producer
                    + switch (call) {
                        case BEGIN -> " begins a transaction";
                        case COMMIT -> " commits its transaction";
                        case ABORT -> " aborts its transaction";
                    };
        }

        @Override
        public String client() {
            return producer;
        }

        @Override
        public ClientEffect effect() {
            return ClientEffect.NONE;
        }

        @Override
        public String sentence(Snapshot then) {
            return switch (call) {
                case BEGIN -> say("%s begins a transaction.", producer);
                case COMMIT -> say("%s commits its transaction.", producer);
                case ABORT -> say("%s aborts its transaction.", producer);
            };
        }

        @Override
        public String button(ShownNames names) {
            return switch (call) {
                case BEGIN -> say("Begin a transaction");
                case COMMIT -> say("Commit");
                case ABORT -> say("Abort");
            };
        }

        @Override
        public String inProgram() {
            return say("A program calls %s.", call.method() + "()");
        }
    }

    /// An action on a table in the database of a client. Kafka has no part in it.
    sealed interface OfTable extends Action {
        @Override
        default String sentence(Snapshot then) {
            return button(ShownNames.NONE) + ".";
        }
    }

    record CreateTable(TablePlan table) implements OfTable {
        @Override
        public String text() {
            return "create table " + table.name() + " for " + table.client();
        }

        @Override
        public List<Subject> subjects() {
            return List.of(new Subject.OfClient(table.client()));
        }
    }

    /// Writes a row to tables of one client, in one transaction.
    record Insert(List<String> tables, String key, String value) implements OfTable {
        @Override
        public String text() {
            return "write a row to " + String.join(" and ", tables);
        }

        @Override
        public List<Subject> subjects() {
            return onCluster();
        }

        @Override
        public String button(ShownNames names) {
            return say("Write to %s", String.join(" + ", tables));
        }
    }

    /// An action on the student's program, in a test of an exercise.
    sealed interface OfProgram extends Action {
        @Override
        default List<Subject> subjects() {
            return onCluster();
        }

        @Override
        default String sentence(Snapshot then) {
            return button(ShownNames.NONE) + ".";
        }
    }

    /// Starts the command that the student has given.
    record StartProgram() implements OfProgram {
        @Override
        public String text() {
            return "start the program";
        }
    }

    /// Writes lines to the program's standard input.
    record Feed(List<String> lines) implements OfProgram {
        @Override
        public String text() {
            return "feed the program " + Quantity.of(lines.size(), "line");
        }
    }

    /// Closes the program's standard input. From now on it may end.
    record CloseInput() implements OfProgram {
        @Override
        public String text() {
            return "close the program's input";
        }
    }

    /// Removes the program's consumers from their groups, as the coordinator does after
    /// `session.timeout.ms`. They learn of it with their next request.
    record RemoveFromGroup() implements OfProgram {
        @Override
        public String text() {
            return "remove the program from its group";
        }
    }

    /// Kills the program and all processes that it has started. Its held requests are lost.
    record KillProgram() implements OfProgram {
        @Override
        public String text() {
            return "kill the program";
        }
    }

    /// Waits until elections, copying and rebalances are over. Only a lesson's player runs it.
    ///
    /// @param awaitsConsumers whether the groups must also have read everything
    record Settle(boolean awaitsConsumers) implements Action {
        @Override
        public String text() {
            return "wait until the cluster has settled";
        }

        @Override
        public List<Subject> subjects() {
            return onCluster();
        }

        @Override
        public String sentence(Snapshot then) {
            return button(ShownNames.NONE) + ".";
        }
    }

    /// Adds a broker, which gets the next free id.
    record AddBroker() implements Action {
        @Override
        public String text() {
            return "add a broker";
        }

        @Override
        public List<Subject> subjects() {
            return onCluster();
        }

        @Override
        public String sentence(Snapshot then) {
            return say("We add a broker.");
        }

        @Override
        public String button(ShownNames names) {
            return say("Add a broker");
        }
    }

    /// Moves the replicas of a broker to the others, stops it and deletes its data. Only for a
    /// broker that is no controller.
    record RemoveBroker(int broker) implements Administrative {
        @Override
        public String text() {
            return "remove broker " + broker;
        }

        @Override
        public List<Subject> subjects() {
            return List.of(new Subject.OfNode(broker));
        }

        @Override
        public String sentence(Snapshot then) {
            return say("We remove broker %s.", broker);
        }

        @Override
        public String button(ShownNames names) {
            return say("Remove broker %s", broker);
        }
    }

    /// Deletes a group without members, and its offsets.
    record DeleteGroup(String group) implements Administrative {
        @Override
        public String text() {
            return "delete group " + group;
        }

        @Override
        public List<Subject> subjects() {
            return List.of(new Subject.OfGroup(group));
        }

        @Override
        public String sentence(Snapshot then) {
            return say("We delete the group %s.", group);
        }

        @Override
        public String button(ShownNames names) {
            return say("Delete the group %s", group);
        }
    }

    /// Moves a partition.
    ///
    /// @param replicas the brokers that will hold it, the preferred leader first
    /// @param throttle the bytes a second that each new replica may copy
    record Reassign(TopicPartition partition, List<Integer> replicas, int throttle)
            implements Administrative {
        public static final int NO_THROTTLE = 0;

        public Reassign(TopicPartition partition, List<Integer> replicas) {
            this(partition, replicas, NO_THROTTLE);
        }

        @Override
        public String text() {
            return "move "
                    + partition
                    + " to brokers "
                    + brokers()
                    + (throttle == NO_THROTTLE ? "" : " at " + throttle + " bytes a second");
        }

        @Override
        public List<Subject> subjects() {
            return onPartition(partition);
        }

        @Override
        public String sentence(Snapshot then) {
            String move = say("%s gets its replicas on these brokers: %s.", partition, brokers());
            return throttle == NO_THROTTLE
                    ? move
                    : move + " " + say("A throttle allows %s bytes a second.", throttle);
        }

        @Override
        public String button(ShownNames names) {
            return say("Move %s to brokers %s", partition, brokers());
        }

        private String brokers() {
            return replicas.stream().map(String::valueOf).collect(Collectors.joining(", "));
        }
    }

    /// Elects a new leader for a partition.
    ///
    /// @param unclean whether a replica that is not in sync may become leader; otherwise the
    ///   preferred leader is elected
    record Elect(TopicPartition partition, boolean unclean) implements Administrative {
        @Override
        public String text() {
            return unclean
                    ? "elect any leader for " + partition
                    : "elect the preferred leader of " + partition;
        }

        @Override
        public List<Subject> subjects() {
            return onPartition(partition);
        }

        @Override
        public String sentence(Snapshot then) {
            return say(
                    unclean
                            ? "We ask for an unclean election for %s."
                            : "We ask for the election of a leader for %s.",
                    partition);
        }

        @Override
        public String button(ShownNames names) {
            return say(
                    unclean ? "Elect any leader for %s" : "Elect the preferred leader of %s",
                    partition);
        }
    }

    /// Changes where a group continues to read. The group must have no members.
    record SetOffsets(NewOffsets offsets) implements Administrative {
        @Override
        public String text() {
            String position =
                    switch (offsets.position()) {
                        case Position.Beginning() -> "the beginning";
                        case Position.End() -> "the end";
                        case Position.At(long offset) -> "offset " + offset;
                        case Position.Time(UtcTime time) -> "the time " + time.text();
                    };
            return (offsets.mayFail() ? "try to " : "")
                    + "set group "
                    + offsets.group()
                    + " to "
                    + position
                    + " of "
                    + offsets.place();
        }

        @Override
        public List<Subject> subjects() {
            return List.of(
                    new Subject.OfGroup(offsets.group()),
                    offsets.isOfAllPartitions()
                            ? new Subject.OfTopic(offsets.topic())
                            : new Subject.OfPartition(offsets.topic(), offsets.partition()));
        }

        @Override
        public String sentence(Snapshot then) {
            String group = offsets.group();
            return switch (offsets.position()) {
                case Position.Beginning() -> say("%s reads again from the start.", group);
                case Position.End() -> say("%s skips to the end.", group);
                case Position.Time(var time) ->
                        say("%s goes on at %s UTC.", group, time.timeOfDay());
                case Position.At(long offset) ->
                        say("%s goes on at offset %s of %s.", group, offset, offsets.place());
            };
        }

        @Override
        public String button(ShownNames names) {
            String group = names.of(offsets.group());
            String place = offsets.place();
            return switch (offsets.position()) {
                case Position.Beginning() -> say("Set %s to the beginning of %s", group, place);
                case Position.End() -> say("Set %s to the end of %s", group, place);
                case Position.Time(var time) ->
                        say("Set %s to %s UTC in %s", group, time.timeOfDay(), place);
                case Position.At(long offset) ->
                        say("Set %s to offset %s of %s", group, offset, place);
            };
        }
    }

    /// Changes a setting. Brokers restart for a setting that they read only when they start.
    ///
    /// @param value null for the default
    record Configure(Owner owner, String setting, @Nullable String value)
            implements Administrative {
        /// No password in a setting has an effect, so no action keeps one.
        public Configure {
            value = Secrets.shown(setting, value);
        }

        /// Whether brokers restart for it.
        public boolean restartsBrokers() {
            Setting known = BrokerSettings.ALL.get(setting);
            return (owner instanceof Owner.Broker || owner instanceof Owner.AllBrokers)
                    && known != null
                    && known.update() == Setting.Update.READ_ONLY;
        }

        /// The plan of the producer that owns the setting, with the new value.
        ///
        /// @throws dev.vitrine.cluster.workload.WorkloadException if Kafka's producer rejects it
        public ProducerPlan in(ProducerPlan plan) {
            return plan.with(setting, value == null ? "" : value);
        }

        @Override
        public String text() {
            return "set "
                    + setting
                    + " of "
                    + owner.text()
                    + (value == null ? " back to its default" : " to " + value);
        }

        @Override
        public List<Subject> subjects() {
            return switch (owner) {
                case Owner.Topic(String name) -> onTopic(name);
                case Owner.Broker(int id) -> List.of(new Subject.OfNode(id));
                case Owner.Group(String name) -> List.of(new Subject.OfGroup(name));
                case Owner.Producer(String name) -> List.of(new Subject.OfClient(name));
                case Owner.AllBrokers _, Owner.Clients _ -> onCluster();
            };
        }

        @Override
        public String sentence(Snapshot then) {
            String name = ownerName();
            if (name.isEmpty()) {
                return value == null
                        ? say("We set %s back to its default.", setting)
                        : say("We set %s to %s.", setting, value);
            }
            return value == null
                    ? say("We set %s of %s back to its default.", setting, name)
                    : say("We set %s of %s to %s.", setting, name, value);
        }

        @Override
        public String button(ShownNames names) {
            if (value != null && StartSettings.isUnusedAddress(setting, value)) {
                return say("Advertise a wrong port");
            }
            return value == null
                    ? say("Set %s to its default", setting)
                    : say("Set %s to %s", setting, value);
        }

        /// What a sentence calls the owner; empty if it is not one thing.
        public String ownerName() {
            return switch (owner) {
                case Owner.Topic it -> it.name();
                case Owner.Group it -> it.name();
                case Owner.Producer it -> it.name();
                case Owner.Broker it -> say("broker %s", it.id());
                case Owner.AllBrokers _, Owner.Clients _ -> "";
            };
        }
    }

    /// Runs one of Kafka's tools on the cluster. No command exists that [LessonOptions] rejects.
    ///
    /// @param input the lines that the tool reads
    /// @param mayFail whether an exit code other than 0 is no failure of the action
    record Command(ToolCommand command, List<String> input, boolean mayFail) implements Action {
        public Command {
            LessonOptions.check(command);
            input = List.copyOf(input);
        }

        @Override
        public String text() {
            return "run " + command.text();
        }

        @Override
        public List<Subject> subjects() {
            return onCluster();
        }

        @Override
        public String sentence(Snapshot then) {
            return say("We run %s.", command.text());
        }

        @Override
        public String button(ShownNames names) {
            return say("Run the command %s", command.tool().script());
        }
    }

    /// A fault. An expression can replace the id of a node. If its value is a set, the fault
    /// happens once for each node in it.
    record Break(FaultTemplate template) implements Action {
        @Override
        public String text() {
            return template.toString();
        }

        @Override
        public List<Subject> subjects() {
            List<Subject> known = template.subjects();
            return known.isEmpty() ? onCluster() : known;
        }

        @Override
        public String sentence(Snapshot then) {
            return template.known()
                    .map(fault -> FaultWords.sentence(fault, then))
                    .orElseGet(() -> say("Next: %s.", text()));
        }

        @Override
        public String button(ShownNames names) {
            return template.known().flatMap(FaultWords::button).orElse(Action.super.button(names));
        }

        @Override
        public String mark(ShownNames names) {
            return template.known().flatMap(FaultWords::mark).orElse(text());
        }
    }

    /// Changes the cluster's time.
    record Time(TimeCommand command) implements Action {
        @Override
        public String text() {
            return command.text();
        }

        @Override
        public List<Subject> subjects() {
            return onCluster();
        }

        @Override
        public String sentence(Snapshot then) {
            return button(ShownNames.NONE) + ".";
        }
    }
}
