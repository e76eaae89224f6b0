package dev.vitrine.presenter;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.classroom.exercise.StarterFiles;
import dev.vitrine.lesson.CodeExample;
import dev.vitrine.lesson.CodeExample.Kind;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.run.ClusterSetup;

import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The texts that accompany a lesson's code example in the window, on a web page and in a hand-out.
public final class CodeText {
    private CodeText() {}

    public static String title(Kind kind) {
        return switch (kind) {
            case PYTHON -> say("Python");
            case JAVA -> say("Java");
            case COMMAND -> say("Command");
        };
    }

    public static String wholeTitle(Kind kind) {
        return say(kind == Kind.COMMAND ? "The whole command" : "The whole program");
    }

    /// The command line that runs a saved program; empty if the example is itself a command.
    public static String commandFor(CodeExample example) {
        return StarterFiles.commandFor(Path.of(example.fileName()));
    }

    /// The sentence that tells a user of the window how to run the example.
    public static String howToRun(Kind kind) {
        return switch (kind) {
            case PYTHON -> say("Copy or save the whole program. It runs against this cluster:");
            case JAVA ->
                    say(
                            "Save the whole program with Kafka's libraries. It runs against this"
                                    + " cluster:");
            case COMMAND ->
                    say(
                            "Copy the command into the console of “Explore freely”. In a terminal,"
                                    + " write “vitrine kafka” before it.");
        };
    }

    /// The sentence that tells a reader outside the window how to run the example.
    public static String howToRunElsewhere(Kind kind) {
        return switch (kind) {
            case PYTHON ->
                    say(
                            "Play this lesson to its end in Vitrine. The whole program then runs"
                                    + " against its cluster:");
            case JAVA ->
                    say(
                            "Play this lesson to its end in Vitrine, and save the whole program"
                                    + " there with Kafka's libraries. Then run:");
            case COMMAND ->
                    say(
                            "Play this lesson to its end in Vitrine. Then run the whole command in"
                                    + " the console of “Explore freely”.");
        };
    }

    /// The addresses that the brokers of a lesson have in the window, unless the user chooses
    /// others.
    public static String usualBrokers(Lesson lesson) {
        return IntStream.range(0, lesson.topology().brokers())
                .mapToObj(place -> "localhost:" + (ClusterSetup.DEFAULT_PORT + place))
                .collect(Collectors.joining(","));
    }
}
