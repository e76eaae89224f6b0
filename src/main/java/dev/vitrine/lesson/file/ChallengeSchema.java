package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.lesson.ChangeableSetting.Owner;
import dev.vitrine.lesson.file.ObjectSchema.Field;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Items;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Part;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Prose;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Scalar;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Settings;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Text;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/// The fields of a challenge. [ObjectSchema] creates them, so this class has no constants that
/// could be missing while that class is initialised.
final class ChallengeSchema {
    private static final int SETTINGS_MAX = 8;
    private static final int VALUES_MAX = 10;
    private static final int HINTS_MAX = 5;

    private ChallengeSchema() {}

    /// The fields that name the owner of a setting.
    static List<String> owners() {
        return Stream.of(Owner.values()).map(each -> each.name().toLowerCase(Locale.ROOT)).toList();
    }

    static ObjectSchema setting() {
        return new ObjectSchema(
                "changeableSetting",
                "a setting that the student may change",
                List.of(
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
                                "The values to choose from, for example \"1\" and \"all\".")),
                owners());
    }

    static ObjectSchema challenge(ObjectSchema setting, ObjectSchema testStep) {
        return object(
                "challenge",
                "a challenge",
                required(
                        "mayChange",
                        new Items(new Part(setting), 1, SETTINGS_MAX),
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
                        new Items(new Part(testStep), 1, ObjectSchema.ITEMS_MAX),
                        "The steps of the test, in order. A step checks its facts when the cluster"
                                + " has settled."),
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
    }

    /// The parts of a step that do not need the student.
    ///
    /// @param step the schema of a lesson's step
    static ObjectSchema testStep(ObjectSchema step) {
        List<String> parts = List.of("narrate", "let", "act", "wait", "expect", "varies");
        return object(
                "testStep",
                "a step of a test",
                step.fields().stream()
                        .filter(each -> parts.contains(each.name()))
                        .toArray(Field[]::new));
    }
}
