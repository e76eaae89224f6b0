package dev.vitrine.lesson.file;

import static dev.vitrine.lesson.file.LessonSchema.ITEMS_MAX;
import static dev.vitrine.lesson.file.ObjectSchema.field;
import static dev.vitrine.lesson.file.ObjectSchema.object;
import static dev.vitrine.lesson.file.ObjectSchema.required;

import dev.vitrine.lesson.file.ObjectSchema.Field;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Items;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Names;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Part;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Prose;
import dev.vitrine.lesson.file.ObjectSchema.Kind.Text;

import java.util.stream.Stream;

/// The fields of a diagnosis.
final class DiagnosisSchema {
    /// Each answer has a digit key.
    static final int CAUSES_MAX = 9;

    static final int CASES_MAX = 100;
    private static final int VARIANTS_MAX = 20;
    private static final int COMMANDS_MAX = 6;

    private DiagnosisSchema() {}

    /// @param step the fields of a step of a lesson
    static ObjectSchema diagnosis(ObjectSchema step) {
        ObjectSchema command =
                object(
                        "offeredCommand",
                        "a command to offer",
                        required("button", new Prose(), "The words on the button."),
                        CommandFields.COMMAND.field("run"));
        return object(
                "diagnosis",
                "a diagnosis",
                field(
                        "steps",
                        new Items(new Part(step), 1, ITEMS_MAX),
                        "The steps before the fault, in which the student sees the cluster."),
                required(
                        "narrate",
                        new Prose(),
                        "What the student reads when the cluster is hidden, before the fault."),
                required("question", new Prose(), "The question for the cause."),
                field(
                        "commands",
                        new Items(new Part(command), 1, COMMANDS_MAX),
                        "Kafka's commands that the student can run with one click."),
                required(
                        "cases",
                        new Items(new Part(hiddenFault(step)), 2, CASES_MAX),
                        "The faults. The number of the student's case chooses one."));
    }

    private static ObjectSchema hiddenFault(ObjectSchema step) {
        ObjectSchema evidence =
                object(
                        "evidence",
                        "the evidence",
                        Stream.of("narrate", "act", "wait", "expect", "explain", "varies")
                                .map(step::field)
                                .toArray(Field[]::new));
        return object(
                "case",
                "a case",
                required(
                        "cause",
                        new Prose(),
                        "The right answer, in a few words. The causes of all cases are the answers"
                                + " to choose from."),
                field(
                        "variants",
                        new Items(new Names(), 1, VARIANTS_MAX),
                        "Each makes a case of its own. With { \"hit\": \"2\" }, $hit stands for 2"
                                + " in the texts, actions and conditions of the case."),
                step.field("let"),
                step.field("act"),
                step.field("wait"),
                step.field("expect"),
                required("symptom", new Prose(), "What users and programs complain of."),
                required(
                        "explain",
                        new Prose(),
                        "What the student reads after the answer, when the stage is back."),
                field(
                        "why",
                        new Text(),
                        "The partition, topic, client, group or broker that Details explains."),
                step.field("varies"),
                step.field("repeat"),
                required(
                        "evidence",
                        new Part(evidence),
                        "The last step. It shows what would have told the cause."));
    }
}
