package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ActionSchema.BROKERS_MAX;
import static dev.vitrine.lesson.file.ObjectSchema.choice;
import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.cluster.workload.Users;
import dev.vitrine.lesson.ChangeableSetting.Owner;
import dev.vitrine.lesson.Expectation.When;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.file.ObjectSchema.Field;
import dev.vitrine.lesson.file.ObjectSchema.Kind;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Bool;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Expressed;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Items;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Names;
import dev.vitrine.lesson.file.ObjectSchema.Kind.OneOf;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Part;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Prose;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Scalar;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Settings;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Text;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Whole;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The fields of a lesson file and of the course. Those of actions are in [ActionSchema].
public final class LessonSchema {
    private static final int CHAPTERS_MAX = 50;
    public static final int STEPS_MAX = 200;
    public static final int ITEMS_MAX = 50;
    private static final int TAGS_MAX = 10;
    private static final int LEARNT_MAX = 3;
    private static final int LESSONS_MAX = 100;
    private static final int QUESTIONS_MAX = 200;
    public static final int CHOICES_MAX = 6;
    private static final int MINUTES_MAX = 240;
    private static final int SETTINGS_MAX = 8;
    private static final int VALUES_MAX = 10;
    private static final int MEASURES_MAX = 8;
    static final int HINTS_MAX = 5;

    private static final Kind CONDITION =
            new Expressed("a condition over the state", "leader(orders-0) == 2");
    private static final Kind NUMBER = new Expressed("a number over the state", "lag(kitchen)");

    private static final Kind TERMS = new Items(new OneOf(Term.words()), 0, Term.values().length);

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
                    field("withinMs", WITHIN, WITHIN_TEXT),
                    field(
                            "optional",
                            new Bool(),
                            "The lesson also continues when the time is over. For what only a wrong"
                                    + " program does."),
                    field(
                            "deliver",
                            new Bool(),
                            "Lets held requests of clients and their responses pass one at a time,"
                                    + " until the condition is true."));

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
                                    + " lost."),
                    field(
                            "because",
                            new Prose(),
                            "In an exercise: how that came about. The student reads it below"
                                    + " otherwise."));

    static final ObjectSchema CHOICE =
            object(
                    "choice",
                    "a choice",
                    required("answer", new Prose(), "The answer, as the student reads it."),
                    field(
                            "click",
                            new Text(),
                            "A partition, topic, client, group or broker, or an offset as in"
                                + " orders-0 5, or a value in the output of a command as in Leader"
                                + " of orders-0. Clicking it gives this answer."),
                    required(
                            "rightIf",
                            CONDITION,
                            "The answer is right if this condition is true after the step."),
                    field(
                            "reply",
                            new Prose(),
                            "What is wrong with this idea. A student who chose it reads this with"
                                    + " the result."));

    static final ObjectSchema FORMER_QUESTION =
            object(
                    "formerQuestion",
                    "a former question",
                    required("question", new Prose(), "The question, as students have read it."),
                    field(
                            "answer",
                            new Prose(),
                            "Its right answer: the text of the choice, or the number. Leave it out"
                                    + " if it depended on the run."));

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
                            "replaces",
                            new Items(new Part(FORMER_QUESTION), 1, ITEMS_MAX),
                            "With choices: what this step asked before, so that saved answers still"
                                    + " count."),
                    field(
                            "number",
                            NUMBER,
                            "The answer is a number: the value of this expression after the step."),
                    field(
                            "click",
                            new Text(),
                            "If the number is an offset: those that the student can click in the"
                                    + " picture, as in orders-0 0..9."),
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
                                    + " client or group keeps its topics bright. The side panel"
                                    + " shows it. A broker can be an expression."),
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
                                            "details",
                                            "messages",
                                            "records",
                                            "history",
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
                            "What to open beside the picture: a tab of the side panel, a part of"
                                + " its details, or the charts. timeline and wire are the same as"
                                + " messages, why as details, and microscope as logs."));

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
                            new Items(new Part(ActionSchema.ACTION), 0, ITEMS_MAX),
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
                            "One thing that the student can try when the lesson is over."),
                    ControlSchema.tryWith(WAIT),
                    field(
                            "running",
                            new Bool(),
                            "Whether the cluster continues while the step waits for the student."
                                    + " Default: false."),
                    field(
                            "pace",
                            new OneOf(List.of("slow", "quick", "wait")),
                            "How the step plays a failover or a rebalance: slowly with a sentence"
                                    + " for each phase, in about three seconds, or waiting at each"
                                    + " phase until the viewer goes on. Without it, the first of"
                                    + " each kind in the lesson is slow."),
                    field(
                            "follow",
                            new Part(TopicFields.RECORD_OFFSET),
                            "A record whose way is shown after the step, from its key to its"
                                    + " commit."),
                    field(
                            "varies",
                            new Bool(),
                            "Whether the stage after the step differs from run to run, for example"
                                + " because a producer keeps sending. Then play --compare leaves"
                                + " out the stage. Default: false."),
                    field(
                            "introduces",
                            new Items(new Kind.Suggested(Term.words()), 0, Term.values().length),
                            "The terms that the step explains. From here on the picture shows their"
                                + " labels. A term of your own needs an entry in the glossary.json"
                                + " beside the lesson."),
                    field(
                            "repeat",
                            new Text(),
                            "The id of the lesson that teaches the answer. The last page offers it"
                                    + " to students whose answer was wrong."),
                    field(
                            "notes",
                            new Prose(),
                            "What you want to say or ask when you teach a class. Only the speaker's"
                                    + " window shows it."),
                    field(
                            "onPaper",
                            new Prose(),
                            "What a hand-out without answers has in place of this step's sentence,"
                                    + " question and choices, if they tell an earlier answer."));

    static final ObjectSchema CHAPTER =
            object(
                    "chapter",
                    "a chapter",
                    required("title", new Prose(), "The title of the chapter: a few words."),
                    field(
                            "stage",
                            new OneOf(List.of("grid", "cards", "topics")),
                            "The picture of the chapter: a row for each partition, the brokers one"
                                    + " below the other, or topics and programs without brokers."
                                    + " Without it, the chapter gets the one that fits."),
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
                    field(
                            "repeatable",
                            new Bool(),
                            "Whether checks get the same replicas, leaders and active controller in"
                                    + " every run, as the window does. Default: false."),
                    field("settings", new Settings(), "Kafka settings of all brokers."),
                    field(
                            "users",
                            new Items(new Text(), 1, Users.USERS_MAX),
                            "Users that clients can log in as. Each run makes new passwords. With"
                                    + " users, the brokers check ACLs."),
                    field(
                            "acls",
                            new Items(new Part(RightsFields.ACL), 0, ITEMS_MAX),
                            "ACLs that exist from the start. A user may do only what an ACL"
                                    + " allows."),
                    field(
                            "topics",
                            new Items(new Part(TopicFields.TOPIC), 0, ITEMS_MAX),
                            "Topics that exist from the start."),
                    field(
                            "producers",
                            new Items(new Part(ProducerFields.PRODUCER), 0, ITEMS_MAX),
                            "Producers that run from the start."),
                    field(
                            "consumers",
                            new Items(new Part(ConsumerFields.CONSUMER), 0, ITEMS_MAX),
                            "Consumers that run from the start."));

    private static final ObjectSchema CHANGEABLE =
            choice(
                    "changeableSetting",
                    "a setting that the student may change",
                    Stream.of(Owner.values())
                            .filter(each -> each != Owner.BROKERS)
                            .map(each -> each.name().toLowerCase(Locale.ROOT))
                            .toList(),
                    field("producer", new Text(), "The producer that has the setting."),
                    field("consumer", new Text(), "The consumer that has the setting."),
                    field("topic", new Text(), "The topic that has the setting."),
                    field("partition", new Text(), "The partition whose replicas may move."),
                    field("group", new Text(), "The group whose consumers may change."),
                    required(
                            "setting",
                            new Text(),
                            "A setting of Kafka, or one of: acks and keys of a producer, commit"
                                    + " of a consumer, partitions of a topic, replicas of a"
                                    + " partition, consumers of a group."),
                    required(
                            "values",
                            new Items(new Scalar(), 2, VALUES_MAX),
                            "The values to choose from, for example \"1\" and \"all\"."));

    /// The fields of a step that do not need the student.
    private static final ObjectSchema TEST_STEP =
            object(
                    "testStep",
                    "a step of a test",
                    Stream.of("narrate", "let", "act", "wait", "expect", "varies", "pace")
                            .map(STEP::field)
                            .toArray(Field[]::new));

    private static final ObjectSchema CHALLENGE =
            object(
                    "challenge",
                    "a challenge",
                    required(
                            "mayChange",
                            new Items(new Part(CHANGEABLE), 1, SETTINGS_MAX),
                            "What the student may change. The window refuses everything else."),
                    field(
                            "hints",
                            new Items(new Prose(), 1, HINTS_MAX),
                            "Hints, which the student sees one at a time."),
                    required(
                            "about",
                            new Prose(),
                            "What the test does, in one sentence, as the student reads it."),
                    required(
                            "test",
                            new Items(new Part(TEST_STEP), 1, ITEMS_MAX),
                            "The steps of the test, in order. A step checks its facts when the"
                                    + " cluster has settled."),
                    field(
                            "solution",
                            new Settings(),
                            "Values that pass the test, as in { \"shop acks\": \"all\" }. Without a"
                                    + " window, the challenge is played with them."),
                    field(
                            "success",
                            new Prose(),
                            "Why the cluster passes, in one or two sentences, for a student who has"
                                    + " solved the challenge."));

    private static final ObjectSchema CARD =
            object(
                    "card",
                    "a card",
                    field(
                            "step",
                            new Text(),
                            "The step whose result the picture shows, as in 2.1. Default: the last"
                                    + " step of the first chapter."),
                    field(
                            "words",
                            new Prose(),
                            "Two to four words below the picture, which say what it shows."));

    private static final ObjectSchema CODE =
            object(
                    "inYourProgram",
                    "the page In your program",
                    field("python", new Text(), "A .py file in or below the lesson's folder."),
                    field("java", new Text(), "A .java file in or below the lesson's folder."),
                    field(
                            "command",
                            new Text(),
                            "A .txt file with one of Kafka's commands, in or below the lesson's"
                                    + " folder."),
                    field(
                            "note",
                            new Prose(),
                            "One sentence beside the code: where the libraries differ."));

    private static final ObjectSchema MEASURE =
            object(
                    "measure",
                    "a measure",
                    required("label", new Prose(), "What is measured, in a few words."),
                    required("value", NUMBER, "The number. It is taken at the end of the lesson."),
                    field("unit", new Prose(), "The unit of the number, such as ms or bytes."));

    private static final ObjectSchema SIDE_BY_SIDE =
            object(
                    "sideBySide",
                    "two clusters side by side",
                    required(
                            "setting",
                            new Text(),
                            "The setting that differs: a client, a topic or brokers, and then its"
                                    + " name, as in shop acks."),
                    required("left", new Text(), "Its value in the left cluster, as a text."),
                    required("right", new Text(), "Its value in the right cluster, as a text."),
                    field("leftTitle", new Prose(), "A few words above the left cluster."),
                    field("rightTitle", new Prose(), "A few words above the right cluster."));

    private static final Kind TIMINGS =
            new OneOf(Stream.of(TimingPreset.values()).map(TimingPreset::word).toList())
                    .orElse(TimingPreset.CLASSROOM.word());

    static final ObjectSchema LESSON =
            choice(
                    "lesson",
                    "a lesson",
                    List.of("chapters", "challenge", "diagnosis", "exercise", "puzzle"),
                    field(
                            "$schema",
                            new Text(),
                            "The path of the schema, schema.json. Editors use it to check and"
                                    + " complete this file."),
                    required("title", new Prose(), "The title of the lesson: a few words."),
                    field(
                            "subtitle",
                            new Prose(),
                            "What the lesson is about, in Kafka's terms. Its card shows it, and the"
                                    + " search finds it."),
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
                            "freePlay",
                            new Kind.Bool(),
                            "The lesson opens in the window of free play, with all its menus."),
                    field(
                            "practice",
                            new Text(),
                            "The id of an exercise that fits the lesson. The last page leads to"
                                    + " it."),
                    field(
                            "knows",
                            TERMS,
                            "The terms that earlier lessons have explained. The picture shows only"
                                    + " labels of explained terms. Without this field it shows all"
                                    + " labels."),
                    field(
                            "card",
                            new Part(CARD),
                            "The picture on the lesson's card in the course."),
                    field(
                            "learnt",
                            new Items(new Prose(), 1, LEARNT_MAX),
                            "What the student has learnt, in up to three sentences. The last page"
                                    + " shows them."),
                    field(
                            CodeReader.FIELD,
                            new Part(CODE),
                            "Programs that do what the lesson has shown. The student sees them"
                                    + " before the last page."),
                    required(
                            "topology",
                            new Part(TOPOLOGY),
                            "The cluster and the clients at the start of the lesson."),
                    field(
                            "sideBySide",
                            new Part(SIDE_BY_SIDE),
                            "Plays the chapters on two clusters that differ in one setting."),
                    field(
                            "measures",
                            new Items(new Part(MEASURE), 1, MEASURES_MAX),
                            "What vitrine compare measures when it plays the lesson with different"
                                    + " values of a setting."),
                    field(
                            "chapters",
                            new Items(new Part(CHAPTER), 1, CHAPTERS_MAX),
                            "The chapters of the lesson, in order."),
                    field(
                            "challenge",
                            new Part(CHALLENGE),
                            "Instead of chapters: the student changes the cluster until it passes a"
                                    + " test."),
                    field(
                            "puzzle",
                            new Part(PuzzleSchema.puzzle(STEP, CHALLENGE, CONDITION)),
                            "Instead of chapters: the student breaks the cluster in a few moves."
                                    + " The summary is the goal."),
                    field(
                            "diagnosis",
                            new Part(DiagnosisSchema.diagnosis(STEP)),
                            "Instead of chapters: a number chooses a hidden fault, and the student"
                                    + " names its cause."),
                    field(
                            "exercise",
                            new Part(ExerciseSchema.exercise(STEP)),
                            "Instead of chapters: the student writes a program, and tests check"
                                    + " it."));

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
                    field(
                            "minutes",
                            new Whole(1, MINUTES_MAX),
                            "The time for this part in a class, with the talk."),
                    required(
                            "lessons",
                            new Items(new Text(), 1, LESSONS_MAX),
                            "The names of the lesson files without .json, in order."));

    static final ObjectSchema COURSE_QUESTION =
            object(
                    "courseQuestion",
                    "a question",
                    required("question", new Prose(), "The question, as a student would ask it."),
                    field("lesson", new Text(), "The id of the lesson that answers it."),
                    field(
                            "step",
                            new Text(),
                            "The step at which that lesson opens, as in 2.1. Default: the first."),
                    field("term", new Text(), "The term whose entry in the glossary answers it."));

    /// The file `course.json`.
    static final ObjectSchema COURSE =
            object(
                    "course",
                    "a course",
                    field(
                            "id",
                            new Kind.Text(),
                            "The name under which students' progress is stored. Without it, the"
                                    + " name of the folder or archive is used."),
                    field("title", new Prose(), "The title of the course, above its lessons."),
                    required(
                            "parts",
                            new Items(new Part(COURSE_PART), 1, ITEMS_MAX),
                            "The parts of the course, in order."),
                    field(
                            "mainPath",
                            new Items(new Kind.Text(), 1, QUESTIONS_MAX),
                            "The ids of the lessons to take first. The list shows the others as"
                                    + " further reading."),
                    field(
                            "questions",
                            new Items(new Part(COURSE_QUESTION), 1, QUESTIONS_MAX),
                            "Questions that the course answers."));

    private LessonSchema() {}
}
