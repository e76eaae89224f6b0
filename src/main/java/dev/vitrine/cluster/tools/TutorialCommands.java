package dev.vitrine.cluster.tools;

import dev.vitrine.support.text.Message;

import org.jspecify.annotations.Nullable;

import java.io.File;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/// Reads a command as a tutorial has it. What stands before the tool, such as `docker exec kafka`,
/// is left out and never runs. A command that Vitrine does not need gets a sentence on what to do
/// instead.
public final class TutorialCommands {
    /// They run another command in a container, where the cluster has another address.
    private static final Set<String> CONTAINERS =
            Set.of("docker", "docker-compose", "podman", "podman-compose", "kubectl", "oc");

    /// They run another command on this computer.
    private static final Set<String> WRAPPERS =
            Set.of("sudo", "winpty", "nohup", "time", "sh", "bash", "call", "start");

    /// They install or start a broker.
    private static final Set<String> MANAGERS =
            Set.of("brew", "systemctl", "service", "confluent", "helm");

    private static final Pattern SCRIPT =
            Pattern.compile("(kafka|zookeeper|connect)-[a-z-]+|zk(Server|Cli|server|cli)");
    private static final Pattern ASSIGNMENT = Pattern.compile("[A-Z_]+=.*");

    /// PowerShell needs it before a path in quotes.
    static final Pattern CALL_OPERATOR = Pattern.compile("^&\\s*(?=[\"'.$]|[A-Za-z]:)");

    private static final String RUN_CLASS = "kafka-run-class";

    private TutorialCommands() {}

    /// @param address gives that of the cluster, for a command that is proposed
    /// @throws ToolException if no tool can run it
    public static ToolCommand parse(String line, Supplier<String> address) {
        if (line.startsWith("#")) {
            throw new ToolException(
                    Message.of(
                            "A line that begins with # is a comment. To run its command, remove"
                                    + " the #."));
        }
        List<UnreadPart> unread = new ArrayList<>();
        return read(split(CALL_OPERATOR.matcher(line).replaceFirst(""), unread), unread, address);
    }

    private static List<String> split(String line, List<UnreadPart> unread) {
        try {
            return Words.splitPasted(line, unread);
        } catch (ToolException e) {
            throw new ToolException(Objects.requireNonNullElse(adviceForShell(line), e.sentence()));
        }
    }

    /// What to do instead of a line that needs a shell; null if it has no script that tells.
    private static @Nullable Message adviceForShell(String line) {
        List<String> words =
                List.of(
                        line.substring(0, Math.min(line.length(), Words.LINE_CHARS_MAX))
                                .split("[\\s\"'()`]+"));
        for (String word : words) {
            String script = Tool.scriptOf(word);
            if (script.equals(Tool.CONSOLE_PRODUCER.script())
                    && line.matches(".*(\\|.*producer|producer.* <).*")) {
                return Message.of(
                        "This is no shell: start kafka-console-producer alone, and then type or"
                                + " paste the records.");
            }
            Message advice = CONTAINERS.contains(script) ? null : advice(script, words);
            if (advice != null) {
                return advice;
            }
        }
        return null;
    }

    /// The same for the words of a line.
    public static ToolCommand read(List<String> all, Supplier<String> address) {
        return read(all, new ArrayList<>(), address);
    }

    private static ToolCommand read(
            List<String> all, List<UnreadPart> unread, Supplier<String> address) {
        List<String> words = ToolCommand.withoutLauncher(all);
        boolean isInContainer = false;
        if (!words.isEmpty() && runsAnother(words.getFirst())) {
            List<String> outer = words.stream().map(Tool::scriptOf).toList();
            isInContainer = outer.stream().anyMatch(CONTAINERS::contains);
            words = inner(words, isInContainer, unread);
            if (words.isEmpty()) {
                throw new ToolException(
                        Objects.requireNonNullElse(
                                adviceForShell(String.join(" ", all)),
                                Message.of(
                                        "This is no shell, so it has no variables. Write each value"
                                                + " into its command.")));
            }
        }
        String script = words.isEmpty() ? "" : Tool.scriptOf(words.getFirst());
        Message advice = advice(script, words);
        if (advice != null) {
            throw new ToolException(advice);
        }
        if (isKafkas(script)) {
            refuseUnread(words, unread, isInContainer);
        }
        ToolCommand command =
                script.equals(RUN_CLASS)
                        ? RemovedOptions.ofClass(words.subList(1, words.size()), address)
                        : RemovedOptions.ofScript(script, words, address);
        if (command.value("--add-config")
                .filter(it -> it.contains("SCRAM-SHA-256=") && it.contains("SCRAM-SHA-512="))
                .isPresent()) {
            throw new ToolException(
                    Message.of(
                            "Kafka 4.4 changes one SCRAM mechanism of a user at a time: run this"
                                    + " command once for each."));
        }
        return isInContainer ? outside(command) : command;
    }

    /// The address in a container is left out, so it may be a variable.
    private static void refuseUnread(
            List<String> words, List<UnreadPart> unread, boolean isInContainer) {
        for (int at = 1; at < words.size(); at++) {
            String word = words.get(at);
            boolean isAddress =
                    words.get(at - 1).equals(ToolCommand.ADDRESS_OPTION)
                            || word.startsWith(ToolCommand.ADDRESS_OPTION + "=");
            if (!isInContainer || !isAddress) {
                unread.forEach(part -> part.refuseIn(word));
            }
        }
    }

    /// The command of a container, for this computer. A login needs its own port, which stays.
    private static ToolCommand outside(ToolCommand command) {
        List<String> words = command.arguments();
        for (int at = 1; at < words.size(); at++) {
            if (Words.FILE_OPTION.matcher(words.get(at - 1)).matches()
                    && !new File(words.get(at)).isFile()) {
                throw new ToolException(
                        Message.of(
                                "%s is a file in the container. Name the file on this computer"
                                        + " instead.",
                                Words.quote(words.get(at))));
            }
        }
        return command.loginAddress()
                .map(command.withoutAddress()::at)
                .orElseGet(command::withoutAddress);
    }

    /// Whether a line that begins with this word is a command, and no output.
    static boolean isKnown(String word) {
        String script = Tool.scriptOf(word);
        return SCRIPT.matcher(script).matches()
                || runsAnother(word)
                || MANAGERS.contains(script)
                || script.equals("vitrine");
    }

    private static boolean runsAnother(String word) {
        String script = Tool.scriptOf(word);
        return CONTAINERS.contains(script)
                || WRAPPERS.contains(script)
                || ASSIGNMENT.matcher(word).matches();
    }

    /// The command that another one runs; that one itself if it runs no script of Kafka.
    private static List<String> inner(
            List<String> words, boolean isInContainer, List<UnreadPart> unread) {
        List<String> flat = new ArrayList<>();
        for (String word : words) {
            boolean isLine =
                    !flat.isEmpty() && flat.getLast().matches("-l?c") && word.contains(" ");
            flat.addAll(isLine ? split(word, unread) : List.of(word));
        }
        for (int at = 1; at < flat.size(); at++) {
            String word = flat.get(at);
            String script = Tool.scriptOf(word);
            // A container can have a name such as kafka-broker.
            boolean isScript =
                    SCRIPT.matcher(script).matches()
                            && (!isInContainer
                                    || word.endsWith(".sh")
                                    || word.startsWith("/")
                                    || isKafkas(script));
            if (isScript || (MANAGERS.contains(word) && !isInContainer)) {
                return flat.subList(at, flat.size());
            }
        }
        return flat.stream()
                .dropWhile(word ->
                        !isInContainer
                                ? runsAnother(word)
                                : !CONTAINERS.contains(Tool.scriptOf(word)))
                .toList();
    }

    private static boolean isKafkas(String script) {
        return Tool.called(script).isPresent()
                || script.equals(RUN_CLASS)
                || RemovedOptions.isRemoved(script)
                || advice(script, List.of()) != null;
    }

    /// @return null unless the command sets up a cluster, or belongs to a program that Vitrine
    ///   lacks
    private static @Nullable Message advice(String script, List<String> words) {
        if (CONTAINERS.contains(script)) {
            return SetupCommands.ofContainers(script, words);
        }
        if (MANAGERS.contains(script)) {
            return SetupCommands.ofManager(script, words);
        }
        return switch (script) {
            case "zookeeper-server-start", "zookeeper-server-stop", "zkServer", "zkserver" ->
                    Message.of(
                            "Kafka 4 and Vitrine need no ZooKeeper, so go on with the next step.");
            case "zookeeper-shell", "zkCli", "zkcli" ->
                    Message.of(
                            "Kafka 4 and Vitrine have no ZooKeeper: kafka-metadata-quorum describe"
                                + " --replication lists the nodes, and kafka-topics --describe the"
                                + " topics.");
            case "kafka-storage" ->
                    Message.of(
                            "Vitrine prepares its storage by itself, so you do not need this"
                                    + " step.");
            case "kafka-server-start" ->
                    Message.of(
                            "Vitrine is the broker, so you do not need this step: to use the"
                                    + " settings of a file, start vitrine --config %s.",
                            Words.quote(
                                    words.stream()
                                            .filter(word -> word.endsWith(".properties"))
                                            .findFirst()
                                            .orElse("server.properties")));
            case "kafka-server-stop" -> SetupCommands.STOP;
            case "connect-standalone",
                    "connect-distributed",
                    "connect-mirror-maker",
                    "kafka-mirror-maker" ->
                    Message.of(
                            "Vitrine does not bring Kafka Connect or MirrorMaker: start it from"
                                    + " Kafka's download, with Vitrine's address as"
                                    + " bootstrap.servers.");
            case "kafka-avro-console-producer",
                    "kafka-avro-console-consumer",
                    "kafka-protobuf-console-producer",
                    "kafka-protobuf-console-consumer",
                    "kafka-json-schema-console-producer",
                    "kafka-json-schema-console-consumer" ->
                    Message.of(
                            "%s needs a schema registry, which Vitrine does not bring: start both"
                                    + " from their own download, with Vitrine's address.",
                            script);
            case "kafka-dump-log" ->
                    Message.of(
                            "Vitrine does not bring kafka-dump-log: the tab Records shows the"
                                    + " batches and records of each replica.");
            default -> null;
        };
    }
}
