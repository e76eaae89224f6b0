package dev.vitrine.cluster.tools;

import dev.vitrine.support.text.Message;

import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Says what to do instead of a command that runs containers or services. A hint answers that very
/// line. For any other line, Vitrine says that it does not know it.
final class SetupCommands {
    static final Message STOP =
            Message.of(
                    "To stop a broker, select it in the window and press Stop, or type stop 1 into"
                            + " vitrine serve.");

    private static final Message START =
            Message.of(
                    "To start a broker again, select it in the window and press Restart, or type"
                            + " restart 1 into vitrine serve.");

    /// The name of a container, an image, a package or a service that runs a broker.
    private static final Pattern BROKER =
            Pattern.compile(
                    "(?i)(.*[/_-])?(kafka(-native|-broker|-server)?|broker|cp-server|confluent-local)([-_]?\\d+)*(\\.service|[:@].*)?");

    private static final Pattern ZOOKEEPER =
            Pattern.compile("(?i)(.*[/_-])?zookeeper([-_]?\\d+)*(\\.service|[:@].*)?");

    private SetupCommands() {}

    /// @param script such as `docker` or `kubectl`
    static Message ofContainers(String script, List<String> words) {
        if (hasAny(words, "exec", "attach", "cp")) {
            return Message.of(
                    "You need no container: type Kafka's commands, such as kafka-topics --list,"
                            + " without %s.",
                    script);
        }
        if (words.contains("up") && (script.endsWith("-compose") || words.contains("compose"))) {
            int option = Math.max(words.indexOf("-f"), words.indexOf("--file"));
            return Message.of(
                    "Vitrine is the cluster, so you need no container: vitrine --config %s takes"
                            + " the brokers from a Compose file.",
                    option < 0 || option + 1 == words.size()
                            ? "docker-compose.yml"
                            : Words.quote(words.get(option + 1)));
        }
        if (names(BROKER, words) && hasAny(words, "start", "restart", "unpause")) {
            return START;
        }
        return ofManager(script, words);
    }

    /// @param script such as `brew` or `systemctl`
    static Message ofManager(String script, List<String> words) {
        boolean namesBroker =
                names(BROKER, words) || (script.equals("confluent") && words.contains("local"));
        if (namesBroker && hasAny(words, "stop", "kill", "pause")) {
            return STOP;
        }
        if (namesBroker && words.contains("restart")) {
            return START;
        }
        if (namesBroker && hasAny(words, "install", "pull", "run", "start", "enable")) {
            return Message.of(
                    "Vitrine is the cluster, so you do not need %s: vitrine --port 9092 puts it"
                            + " where tutorials expect Kafka.",
                    script);
        }
        return names(ZOOKEEPER, words) && !namesBroker
                ? Message.of("Kafka 4 and Vitrine need no ZooKeeper, so go on with the next step.")
                : Message.of("Vitrine does not know this %s command, and does not run it.", script);
    }

    private static boolean names(Pattern name, List<String> words) {
        return words.stream().anyMatch(name.asMatchPredicate());
    }

    private static boolean hasAny(List<String> words, String... verbs) {
        return Stream.of(verbs).anyMatch(words::contains);
    }
}
