package dev.vitrine.lesson.file;

import dev.vitrine.lesson.Expectation.When;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Bool;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Expressed;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Items;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Names;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Number;
import dev.vitrine.lesson.file.ObjectSchema.Kind.OneOf;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Part;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Prose;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Scalar;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Settings;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Text;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Whole;
import dev.vitrine.workload.ConsumerPlan;
import dev.vitrine.workload.ConsumerPlan.Commit;
import dev.vitrine.workload.LessonProducer;
import dev.vitrine.workload.ProducerPlan;
import dev.vitrine.workload.TransactionCall;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/// One kind of object in a lesson file: its fields, their values and their descriptions. Readers
/// use it to check files ([SchemaFields]), and the schema for editors is generated from it
/// ([Schema]).
///
/// @param name the name in the schema for editors
/// @param text the name in error messages: `a step`
/// @param choice fields of which an object has exactly one; may be empty
public record ObjectSchema(String name, String text, List<Field> fields, List<String> choice) {
    static final int CHAPTERS_MAX = 50;
    public static final int STEPS_MAX = 200;
    public static final int ITEMS_MAX = 50;
    static final int BROKERS_MAX = 9;
    static final int PARTITIONS_MAX = 200;
    private static final int TAGS_MAX = 10;
    private static final int LESSONS_MAX = 100;
    private static final int CHOICES_MAX = 6;
    private static final int MINUTES_MAX = 240;

    /// @param required whether the field is required
    /// @param text the description for authors of lessons; editors show each one alone
    public record Field(String name, boolean required, Kind kind, String text) {}

    /// The possible values of a field, and its default: empty, 0 or false, unless `orElse` gives
    /// another. Readers get the default for a missing field, and writers leave it out.
    public sealed interface Kind {
        record Text() implements Kind {}

        /// A text for students, which can be translated.
        record Prose() implements Kind {}

        record OneOf(List<String> text, String defaultValue) implements Kind {
            OneOf(List<String> text) {
                this(text, "");
            }

            OneOf orElse(String word) {
                return new OneOf(text, word);
            }
        }

        record Whole(int min, int max, int defaultValue) implements Kind {
            Whole(int min, int max) {
                this(min, max, 0);
            }

            Whole orElse(int number) {
                return new Whole(min, max, number);
            }
        }

        /// A number from 0, with or without a fraction.
        @SuppressWarnings("AvoidCommonTypeNames") // JSON Schema's name for the type.
        record Number(double max) implements Kind {}

        record Bool() implements Kind {}

        /// The value of a Kafka setting: a text, a number, true or false.
        record Scalar() implements Kind {}

        /// An object with names and values of Kafka settings.
        record Settings() implements Kind {}

        /// A text with its own syntax.
        ///
        /// @param language the name of the syntax: `a condition over the state`
        record Expressed(String language, String example) implements Kind {}

        /// An object of names that the author chooses, each with an expression.
        record Names() implements Kind {}

        record Items(Kind item, int min, int max) implements Kind {}

        record Part(ObjectSchema schema) implements Kind {}
    }

    private static final Kind CONDITION =
            new Expressed("a condition over the state", "leader(orders-0) == 2");
    private static final Kind NUMBER = new Expressed("a number over the state", "lag(kitchen)");

    private static final Kind TERMS = new Items(new OneOf(Term.words()), 0, Term.values().length);

    private static final Kind PARTITION =
            new Whole(0, PARTITIONS_MAX - 1).orElse(LessonProducer.AS_PLANNED);

    private static final Kind REPLICAS =
            new Items(new Items(new Whole(1, BROKERS_MAX), 1, BROKERS_MAX), 1, PARTITIONS_MAX);

    static final ObjectSchema TOPIC =
            object(
                    "topic",
                    "a topic",
                    required(
                            "name",
                            new Text(),
                            "The topic's name: letters, digits, dots, dashes and underscores."),
                    field(
                            "partitions",
                            new Whole(1, PARTITIONS_MAX).orElse(1),
                            "The number of partitions. Default: 1."),
                    field(
                            "replicationFactor",
                            new Whole(1, BROKERS_MAX),
                            "The number of replicas of each partition. Default: 3."),
                    field(
                            "replicas",
                            REPLICAS,
                            "The brokers that hold each partition; the first one is the preferred"
                                    + " leader. Replaces partitions and replicationFactor."),
                    field("settings", new Settings(), "Kafka settings of the topic."));

    static final ObjectSchema PRODUCER =
            object(
                    "producer",
                    "a producer",
                    required(
                            "name",
                            new Text(),
                            "The name of the producer, which is also its client id."),
                    required("topic", new Text(), "The topic to which the producer sends."),
                    field(
                            "unknownTopic",
                            new Bool(),
                            "The topic does not exist yet. Kafka creates it for the first record,"
                                    + " if auto.create.topics.enable is true."),
                    field(
                            "partition",
                            PARTITION,
                            "The partition for all records. Without it the key decides; without a"
                                    + " key Kafka's partitioner decides."),
                    field(
                            "acks",
                            new OneOf(List.of("0", "1", "all")).orElse("all"),
                            "How many replicas must store a record before the producer gets its"
                                    + " answer. Default: all."),
                    field(
                            "idempotence",
                            new Bool(),
                            "Whether brokers detect records that are sent twice. Default: true with"
                                    + " acks=all, otherwise false."),
                    field("key", new Text(), "One key for all records of the producer."),
                    field(
                            "keys",
                            new Items(new Text(), 1, ProducerPlan.KEYS_MAX),
                            "Keys that the producer uses in turn."),
                    field(
                            "values",
                            new Items(new Prose(), 1, ProducerPlan.KEYS_MAX),
                            "Contents of the records, which the producer uses in turn. A value"
                                    + " consists of the record's id and its content."),
                    field(
                            "recordBytes",
                            new Whole(0, ProducerPlan.RECORD_BYTES_MAX),
                            "The minimum size of a record's value, in bytes."),
                    field(
                            "recordsPerSecond",
                            new Number(ProducerPlan.RECORDS_PER_SECOND_MAX),
                            "How many records the producer sends per second of the cluster's time."
                                    + " Without it the producer sends only when a step says so."),
                    field(
                            "transactionalId",
                            new Text(),
                            "Kafka's transactional.id. The producer sends all records in"
                                    + " transactions: those after beginTransaction in one, until a"
                                    + " step commits or aborts it, and otherwise those of each send"
                                    + " in one of their own."),
                    field("settings", new Settings(), "More settings of Kafka's producer."));

    static final ObjectSchema CONSUMER =
            object(
                    "consumer",
                    "a consumer",
                    required(
                            "name",
                            new Text(),
                            "The name of the consumer, which is also its client id."),
                    required(
                            "topics",
                            new Items(new Text(), 1, ConsumerPlan.TOPICS_MAX),
                            "The topics that the consumer reads."),
                    field(
                            "group",
                            new Text(),
                            "The consumer group. Without a group the consumer reads all partitions"
                                    + " itself."),
                    field(
                            "commit",
                            new OneOf(Stream.of(Commit.values()).map(Commit::text).toList())
                                    .orElse(Commit.AUTO.text()),
                            "When the consumer commits its offsets. Default: auto."),
                    field(
                            "processingMs",
                            new Whole(0, (int) ConsumerPlan.PROCESSING_MS_MAX),
                            "How long the consumer works on each record, in milliseconds of the"
                                    + " cluster's time."),
                    field(
                            "stuckAfter",
                            new Whole(0, LessonProducer.SEND_MAX).orElse(ConsumerPlan.NEVER_STUCK),
                            "The consumer finishes this many records and hangs on the next."),
                    field(
                            "failsOn",
                            new Text(),
                            "The consumer cannot process records whose value contains this text. It"
                                    + " stops with an error."),
                    field(
                            "skipsFailures",
                            new Bool(),
                            "The consumer does not stop at records that it cannot process. It skips"
                                    + " them."),
                    field(
                            "deadLetterTopic",
                            new Text(),
                            "The consumer does not stop at records that it cannot process. It"
                                    + " writes them to this topic and continues."),
                    field(
                            "writesTo",
                            new Text(),
                            "The consumer is a pipeline: it writes a result for each record to this"
                                    + " topic, with the same key and content. Its producer has its"
                                    + " name and -producer."),
                    field(
                            "transactionalId",
                            new Text(),
                            "The transactional.id of a pipeline. It commits its results and its"
                                    + " offsets in the same transaction."),
                    field("settings", new Settings(), "More settings of Kafka's consumer."));

    static final ObjectSchema SEND =
            object(
                    "send",
                    "a send",
                    required("producer", new Text(), "The producer that sends the records."),
                    field(
                            "records",
                            new Whole(1, LessonProducer.SEND_MAX).orElse(1),
                            "How many records to send. Default: 1."),
                    field(
                            "partition",
                            PARTITION,
                            "The partition for these records. Default: the producer chooses as"
                                    + " usual."),
                    field(
                            "key",
                            new Text(),
                            "The key of these records. Default: the producer's keys."),
                    field(
                            "value",
                            new Prose(),
                            "The content of these records. Default: the producer's values."));

    static final ObjectSchema DELETE_KEY =
            object(
                    "deleteKey",
                    "a deletion",
                    required("producer", new Text(), "The producer that sends the tombstone."),
                    required("key", new Text(), "The key to delete."));

    static final ObjectSchema CONFIGURE =
            choice(
                    "configure",
                    "a setting",
                    List.of("topic", "broker", "group", "allBrokers"),
                    field("topic", new Text(), "Changes a setting of this topic."),
                    field("broker", new Whole(1, BROKERS_MAX), "Changes a setting of this broker."),
                    field("group", new Text(), "Changes a setting of this consumer group."),
                    field("allBrokers", new Bool(), "Changes a setting of all brokers."),
                    required("setting", new Text(), "The setting's name in Kafka."),
                    field(
                            "value",
                            new Scalar(),
                            "The new value. Without it the setting returns to its default."));

    static final ObjectSchema PARTITIONS =
            object(
                    "partitions",
                    "a number of partitions",
                    required("topic", new Text(), "The topic that gets more partitions."),
                    required(
                            "partitions",
                            new Whole(2, PARTITIONS_MAX),
                            "The new total number of partitions."),
                    field(
                            "replicas",
                            REPLICAS,
                            "The brokers that hold each new partition; the first one is the"
                                    + " preferred leader."));

    static final ObjectSchema REASSIGN =
            object(
                    "reassign",
                    "a reassignment",
                    required("partition", new Text(), "The partition, such as orders-0."),
                    required(
                            "replicas",
                            new Items(new Whole(1, BROKERS_MAX), 1, BROKERS_MAX),
                            "The brokers that will hold the partition; the first one is the"
                                    + " preferred leader."));

    static final ObjectSchema ELECT =
            object(
                    "elect",
                    "an election",
                    required("partition", new Text(), "The partition, such as orders-0."),
                    field(
                            "unclean",
                            new Bool(),
                            "Whether a replica that is not in sync may become leader, which can"
                                + " lose records. Without it the preferred leader is elected."));

    static final ObjectSchema OFFSETS =
            choice(
                    "setOffsets",
                    "new offsets of a group",
                    List.of("topic", "partition"),
                    required("group", new Text(), "The consumer group. It must have no members."),
                    field("topic", new Text(), "Changes the offsets of all partitions of a topic."),
                    field("partition", new Text(), "Changes one partition, such as orders-0."),
                    field(
                            "to",
                            new OneOf(List.of("beginning", "end")),
                            "The group continues at the beginning or at the end of the log."),
                    field(
                            "offset",
                            new Whole(0, Integer.MAX_VALUE),
                            "The group continues at this offset."));

    static final ObjectSchema NEW_BROKER = object("newBroker", "a new broker");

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
                    field("createTopic", new Part(TOPIC), "Creates a topic."),
                    field("createPartitions", new Part(PARTITIONS), "Adds partitions to a topic."),
                    field("deleteTopic", new Text(), "Deletes a topic."),
                    field("startProducer", new Part(PRODUCER), "Starts a producer."),
                    field("startConsumer", new Part(CONSUMER), "Starts a consumer."),
                    field("stopClient", new Text(), "Stops a producer or consumer cleanly."),
                    field(
                            "crashClient",
                            new Text(),
                            "Crashes a client: a consumer commits nothing more and does not leave"
                                    + " its group, and a producer leaves its transaction open."),
                    field(
                            "pauseClient",
                            new Text(),
                            "Pauses a client: a consumer stops fetching but stays in its group; a"
                                    + " producer sends only when a step says so."),
                    field("resumeClient", new Text(), "Resumes a paused client."),
                    field("send", new Part(SEND), "Makes a producer send records."),
                    field(
                            "deleteKey",
                            new Part(DELETE_KEY),
                            "Makes a producer send a tombstone: a record with a key and no value."),
                    field(
                            TransactionCall.BEGIN.method(),
                            new Text(),
                            "Makes a producer with a transactionalId begin a transaction."),
                    field(
                            TransactionCall.COMMIT.method(),
                            new Text(),
                            "Makes a producer commit its transaction."),
                    field(
                            TransactionCall.ABORT.method(),
                            new Text(),
                            "Makes a producer abort its transaction."),
                    field(
                            "addBroker",
                            new Part(NEW_BROKER),
                            "Adds a broker, which gets the next free number."),
                    field(
                            "configure",
                            new Part(CONFIGURE),
                            "Changes a setting. If a broker reads it only when it starts, the"
                                    + " broker restarts."),
                    field("reassign", new Part(REASSIGN), "Moves a partition to other brokers."),
                    field("elect", new Part(ELECT), "Elects a new leader for a partition."),
                    field(
                            "setOffsets",
                            new Part(OFFSETS),
                            "Changes where a consumer group continues to read: to the beginning, to"
                                    + " the end or at an offset. Stop its consumers first."),
                    field(
                            "fault",
                            new Expressed("a fault or a repair", "hold FETCH 2->leader(orders-0)"),
                            "Breaks or repairs something. You can write an expression instead of a"
                                + " broker's number, and a client's name at the end of a link."),
                    field(
                            "time",
                            new Expressed("a change to the cluster's time", "1/20"),
                            "Changes the cluster's time: pause, resume, step, 1/1 to 1/1000, to"
                                    + " election, to in-sync, to rebalance or to produce."));

    private static final Kind WITHIN =
            new Whole(1, (int) Wait.WITHIN_MS_MAX).orElse((int) Wait.WITHIN_MS);
    private static final String WITHIN_TEXT =
            "The time limit, in milliseconds of the cluster's time. Default: "
                    + Wait.WITHIN_MS
                    + ".";

    static final ObjectSchema WAIT =
            object(
                    "wait",
                    "a wait",
                    required(
                            "until",
                            CONDITION,
                            "The lesson continues when this condition is true."),
                    field(
                            "for",
                            new Prose(),
                            "What the lesson waits for, as the student reads it."),
                    field("withinMs", WITHIN, WITHIN_TEXT));

    static final ObjectSchema FACT =
            choice(
                    "fact",
                    "a fact",
                    Arrays.stream(When.values()).map(When::word).toList(),
                    required("fact", new Prose(), "The fact, as a sentence."),
                    field(
                            "eventually",
                            CONDITION,
                            "The condition becomes true within the time limit."),
                    field("now", CONDITION, "The condition is true at the end of the step."),
                    field(
                            "always",
                            CONDITION,
                            "The condition is true at every moment of the step."),
                    field(
                            "never",
                            CONDITION,
                            "The condition is false at every moment of the step."),
                    field("withinMs", WITHIN, WITHIN_TEXT),
                    field(
                            "otherwise",
                            new Prose(),
                            "What the student reads when the fact does not hold. An expression in"
                                    + " braces becomes its value: {lost(orders)} orders are"
                                    + " lost."));

    static final ObjectSchema CHOICE =
            object(
                    "choice",
                    "a choice",
                    required("answer", new Prose(), "The answer, as the student reads it."),
                    field(
                            "click",
                            new Text(),
                            "A partition, topic, client or group. Clicking it in the picture gives"
                                    + " this answer."),
                    required(
                            "rightIf",
                            CONDITION,
                            "The answer is right if this condition is true after the step."));

    static final ObjectSchema QUESTION =
            choice(
                    "question",
                    "a question",
                    List.of("choices", "number", "broker"),
                    required("question", new Prose(), "The question: what will happen?"),
                    field(
                            "choices",
                            new Items(new Part(CHOICE), 2, CHOICES_MAX),
                            "The answers to choose from. Exactly one must be right after the"
                                    + " step."),
                    field(
                            "number",
                            NUMBER,
                            "The answer is a number: the value of this expression after the step."),
                    field(
                            "broker",
                            NUMBER,
                            "The answer is a broker: the value of this expression after the"
                                    + " step."));

    static final ObjectSchema LOOK =
            object(
                    "look",
                    "a look",
                    field(
                            "select",
                            new Text(),
                            "Selects a partition, topic, client, group or broker. The lesson view"
                                    + " dims what is neither selected nor highlighted; a single"
                                    + " client or group keeps its topics bright. The tab and the"
                                    + " inspector show it. A broker can be an expression."),
                    field(
                            "highlight",
                            new Items(new Text(), 1, ITEMS_MAX),
                            "More partitions, topics, clients, groups or brokers that stay"
                                    + " bright."),
                    field(
                            "zoom",
                            new OneOf(List.of("matrix", "rows", "logs", "records")),
                            "How much detail the picture of the cluster shows in Explore freely."
                                    + " The lesson view shows as much as fits."),
                    field(
                            "tab",
                            new OneOf(
                                    List.of(
                                            "timeline",
                                            "logs",
                                            "microscope",
                                            "groups",
                                            "transactions",
                                            "ledger",
                                            "quorum",
                                            "wire",
                                            "charts",
                                            "checks",
                                            "why")),
                            "The tab to open below the picture. microscope is the same as logs."
                                    + " checks and why open only in Explore freely."));

    public static final ObjectSchema STEP =
            object(
                    "step",
                    "a step",
                    field(
                            "narrate",
                            new Prose(),
                            "One or two sentences that the student reads before the step acts."),
                    field(
                            "look",
                            new Part(LOOK),
                            "What the window selects and highlights during the step."),
                    field(
                            "let",
                            new Names(),
                            "Names for values of expressions, taken before the step acts."),
                    field(
                            "ask",
                            new Part(QUESTION),
                            "A question that the student answers before the step acts."),
                    field(
                            "yourTurn",
                            new Prose(),
                            "Asks the student, in one sentence, to do the step's actions. The"
                                    + " lesson does what the student leaves open."),
                    field(
                            "yourTurnUntil",
                            CONDITION,
                            "The student's turn is also over when this condition is true, for"
                                    + " example when any broker is down. The other actions are left"
                                    + " out."),
                    field(
                            "act",
                            new Items(new Part(ACTION), 0, ITEMS_MAX),
                            "The actions of the step, in order."),
                    field(
                            "wait",
                            new Items(new Part(WAIT), 0, ITEMS_MAX),
                            "Conditions that must become true before the lesson continues."),
                    field(
                            "expect",
                            new Items(new Part(FACT), 0, ITEMS_MAX),
                            "Facts that are checked and shown to the student."),
                    field("explain", new Prose(), "One or two sentences that explain the result."),
                    field(
                            "tryThis",
                            new Prose(),
                            "One thing that the student can try before continuing."),
                    field(
                            "running",
                            new Bool(),
                            "Whether the cluster continues while the step waits for the student."
                                    + " Default: false."),
                    field(
                            "varies",
                            new Bool(),
                            "Whether the stage after the step differs from run to run, for example"
                                + " because a producer keeps sending. Then play --compare checks"
                                + " only the texts. Default: false."),
                    field(
                            "introduces",
                            TERMS,
                            "The terms that the step explains. From here on the picture shows"
                                    + " their labels."),
                    field(
                            "repeat",
                            new Text(),
                            "The id of the lesson that teaches the answer. The last page offers it"
                                    + " to students whose answer was wrong."),
                    field(
                            "notes",
                            new Prose(),
                            "What you want to say or ask when you teach a class. Only the speaker's"
                                    + " window shows it."));

    static final ObjectSchema CHAPTER =
            object(
                    "chapter",
                    "a chapter",
                    required("title", new Prose(), "The title of the chapter: a few words."),
                    field(
                            "throughout",
                            new Items(new Part(FACT), 0, ITEMS_MAX),
                            "Facts with always or never that are checked during the whole"
                                    + " chapter."),
                    required(
                            "steps",
                            new Items(new Part(STEP), 1, STEPS_MAX),
                            "The steps of the chapter, in order."));

    static final ObjectSchema TOPOLOGY =
            object(
                    "topology",
                    "a topology",
                    field(
                            "brokers",
                            new Whole(1, BROKERS_MAX).orElse(3),
                            "The number of brokers. Default: 3."),
                    field(
                            "controllers",
                            new Whole(0, BROKERS_MAX),
                            "The number of controllers that are not brokers; their ids follow those"
                                    + " of the brokers. Without them every broker is a controller"
                                    + " too."),
                    field(
                            "racks",
                            new Items(new Text(), 1, BROKERS_MAX),
                            "The racks of the brokers, in order."),
                    field("settings", new Settings(), "Kafka settings of all brokers."),
                    field(
                            "topics",
                            new Items(new Part(TOPIC), 0, ITEMS_MAX),
                            "Topics that exist from the start."),
                    field(
                            "producers",
                            new Items(new Part(PRODUCER), 0, ITEMS_MAX),
                            "Producers that run from the start."),
                    field(
                            "consumers",
                            new Items(new Part(CONSUMER), 0, ITEMS_MAX),
                            "Consumers that run from the start."));

    static final ObjectSchema CHANGEABLE = ChallengeSchema.setting();

    static final ObjectSchema TEST_STEP = ChallengeSchema.testStep(STEP);

    static final ObjectSchema CHALLENGE = ChallengeSchema.challenge(CHANGEABLE, TEST_STEP);

    private static final Kind TIMINGS =
            new OneOf(Stream.of(TimingPreset.values()).map(TimingPreset::word).toList())
                    .orElse(TimingPreset.CLASSROOM.word());

    static final ObjectSchema LESSON =
            choice(
                    "lesson",
                    "a lesson",
                    List.of("chapters", "challenge"),
                    field(
                            "$schema",
                            new Text(),
                            "The path of the schema, schema.json. Editors use it to check and"
                                    + " complete this file."),
                    required("title", new Prose(), "The title of the lesson: a few words."),
                    required(
                            "summary",
                            new Prose(),
                            "What happens in the lesson, in one or two sentences."),
                    field(
                            "watchFor",
                            new Prose(),
                            "What the student should look at, in one sentence."),
                    field(
                            "level",
                            new OneOf(List.of("first steps", "basics", "advanced"))
                                    .orElse("basics"),
                            "How difficult the lesson is. Default: basics."),
                    field(
                            "tags",
                            new Items(new Prose(), 1, TAGS_MAX),
                            "Words by which students find the lesson."),
                    field(
                            "timings",
                            TIMINGS,
                            "The length of timeouts: classroom is about ten times shorter than"
                                    + " Kafka's defaults, production is Kafka's defaults. Default:"
                                    + " classroom."),
                    field(
                            "minutes",
                            new Whole(1, MINUTES_MAX),
                            "How many minutes a student needs for the lesson."),
                    field(
                            "knows",
                            TERMS,
                            "The terms that earlier lessons have explained. The picture shows only"
                                    + " labels of explained terms. Without this field it shows all"
                                    + " labels, and in a lesson of the course those of the lessons"
                                    + " before it."),
                    required(
                            "topology",
                            new Part(TOPOLOGY),
                            "The cluster and the clients at the start of the lesson."),
                    field(
                            "chapters",
                            new Items(new Part(CHAPTER), 1, CHAPTERS_MAX),
                            "The chapters of the lesson, in order."),
                    field(
                            "challenge",
                            new Part(CHALLENGE),
                            "Instead of chapters: the student changes the cluster until it passes a"
                                    + " test."));

    static final ObjectSchema COURSE_PART =
            object(
                    "part",
                    "a part of a course",
                    required(
                            "title",
                            new Prose(),
                            "The title of this part of the course: a few words."),
                    required(
                            "about",
                            new Prose(),
                            "What students can do after this part, in one sentence."),
                    required(
                            "lessons",
                            new Items(new Text(), 1, LESSONS_MAX),
                            "The names of the lesson files without .json, in order."));

    /// The file `course.json`.
    static final ObjectSchema COURSE =
            object(
                    "course",
                    "a course",
                    required(
                            "parts",
                            new Items(new Part(COURSE_PART), 1, ITEMS_MAX),
                            "The parts of the course, in order."));

    static Field required(String name, Kind kind, String words) {
        return new Field(name, true, kind, words);
    }

    static Field field(String name, Kind kind, String words) {
        return new Field(name, false, kind, words);
    }

    static ObjectSchema object(String name, String words, Field... fields) {
        return choice(name, words, List.of(), fields);
    }

    private static ObjectSchema choice(
            String name, String words, List<String> choice, Field... fields) {
        return new ObjectSchema(name, words, List.of(fields), choice);
    }

    /// An object with exactly one of the fields.
    ///
    /// @param optional a further, optional field
    private static ObjectSchema exactlyOneOf(
            String name, String words, Field optional, Field... fields) {
        return new ObjectSchema(
                name,
                words,
                Stream.concat(Stream.of(fields), Stream.of(optional)).toList(),
                Stream.of(fields).map(Field::name).toList());
    }

    public List<String> names() {
        return fields.stream().map(Field::name).toList();
    }

    boolean has(String field) {
        return names().contains(field);
    }

    /// @throws IllegalArgumentException if there is no such field, which is a bug in the caller
    Field field(String field) {
        return fields.stream()
                .filter(each -> each.name().equals(field))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(text + " has no " + field));
    }

    Kind kind(String field) {
        return field(field).kind();
    }
}
