package dev.vitrine.lesson.expression;

import org.jspecify.annotations.Nullable;

/// What conditions know of the student's program at one moment.
public interface ProgramFacts {
    /// The name by which conditions speak of all clients outside Vitrine.
    String CLIENT = "program";

    boolean isRunning();

    /// Whether it has ended with exit code 0 after the end of its input.
    boolean hasEnded();

    /// The records of a topic, compared with the program's inputs; null if a log cannot be read.
    @Nullable Results results(String topic);
}
