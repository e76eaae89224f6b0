package dev.vitrine.picture.frames.topics;

import static dev.vitrine.support.text.Texts.say;

import java.util.List;

/// Tells the internal topics of Kafka Streams from plain topics, by their names.
enum TopicKind {
    REPARTITION,
    CHANGELOG,
    PLAIN;

    /// The kind of a topic for one application.
    static TopicKind of(String topic, String application) {
        if (!topic.startsWith(application + "-")) {
            return PLAIN;
        }
        if (topic.endsWith("-repartition")) {
            return REPARTITION;
        }
        return topic.endsWith("-changelog") ? CHANGELOG : PLAIN;
    }

    static TopicKind of(String topic, List<Program> programs) {
        return programs.stream()
                .filter(Program::isStreams)
                .map(program -> of(topic, program.group()))
                .filter(kind -> kind != PLAIN)
                .findFirst()
                .orElse(PLAIN);
    }

    /// The topic's purpose, for the user; empty for a plain topic.
    String explanation() {
        return switch (this) {
            case REPARTITION ->
                    say(
                            "Regrouped by key: the program writes records here and reads them"
                                    + " back, so that equal keys meet.");
            case CHANGELOG ->
                    say(
                            "A backup of the program's state: after a restart, it reads the newest"
                                    + " value of each key.");
            case PLAIN -> "";
        };
    }
}
