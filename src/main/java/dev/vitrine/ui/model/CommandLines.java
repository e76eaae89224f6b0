package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.OperatingSystem;

import java.util.List;

/// Commands for clients outside Vitrine.
public final class CommandLines {
    private CommandLines() {}

    /// @param description the text of the menu item
    /// @param text the command
    public record Line(String description, String text) {}

    /// @param bootstrap the brokers' addresses, such as `127.0.0.1:19092,…`
    /// @param topic the topic for the commands
    public static List<Line> of(String bootstrap, String topic, OperatingSystem system) {
        String ending = system == OperatingSystem.WINDOWS ? "bat" : "sh";
        return List.of(
                new Line(
                        say("kcat: list brokers and topics"),
                        String.format("kcat -b %s -L", bootstrap)),
                new Line(
                        say("kcat: produce"),
                        String.format("kcat -b %s -t %s -P", bootstrap, topic)),
                new Line(
                        say("kcat: consume"),
                        String.format("kcat -b %s -t %s -C -o beginning", bootstrap, topic)),
                new Line(
                        say("kcat: consume in a group"),
                        String.format("kcat -b %s -G outside %s", bootstrap, topic)),
                new Line(
                        say("Kafka: list topics"),
                        String.format(
                                "kafka-topics.%s --bootstrap-server %s --list", ending, bootstrap)),
                new Line(
                        say("Kafka: describe the topic"),
                        String.format(
                                "kafka-topics.%s --bootstrap-server %s --describe --topic %s",
                                ending, bootstrap, topic)),
                new Line(
                        say("Kafka: produce"),
                        String.format(
                                "kafka-console-producer.%s --bootstrap-server %s --topic %s",
                                ending, bootstrap, topic)),
                new Line(
                        say("Kafka: consume"),
                        String.format(
                                "kafka-console-consumer.%s --bootstrap-server %s --topic %s"
                                        + " --from-beginning",
                                ending, bootstrap, topic)),
                new Line(
                        say("Kafka: describe groups"),
                        String.format(
                                "kafka-consumer-groups.%s --bootstrap-server %s --describe"
                                        + " --all-groups",
                                ending, bootstrap)));
    }
}
