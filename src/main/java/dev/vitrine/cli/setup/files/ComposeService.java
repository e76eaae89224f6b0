package dev.vitrine.cli.setup.files;

import static dev.vitrine.cli.setup.files.ComposeYaml.items;
import static dev.vitrine.cli.setup.files.ComposeYaml.map;

import dev.vitrine.cli.setup.files.ComposeVariables.Value;
import dev.vitrine.cli.setup.files.FileNotices.Kind;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A service of a Compose file, as far as it tells about a Kafka broker.
final class ComposeService {
    private static final Pattern BROKER_IMAGE =
            Pattern.compile(
                    "(?s)(?:.*/)?(?:kafka|kafka-native|cp-kafka|cp-server|cp-enterprise-kafka|confluent-local)(?:[:@].*)?");

    private static final Pattern RUNS_TOOL =
            Pattern.compile(
                    "\\bkafka-(topics|configs|acls|console|avro|consumer|producer|verifiable|ready"
                        + "|mirror|reassign|leader|metadata|broker-api|cluster\\.sh|run-class)"
                        + "|\\b(connect-(distributed|standalone|mirror)|zookeeper-(server|shell))|sleep"
                        + " infinity|tail -f /dev/null");
    private static final Pattern STARTS_BROKER =
            Pattern.compile(
                    "kafka-server-start|kafka-storage|start-kafka|kafka\\.Kafka|/(run|launch)\\b");

    private static final Pattern START_FILE =
            Pattern.compile(
                    "kafka-server-start(?:\\.sh)?\\s++(?:-daemon\\s++)?[\"']?([^\\s\"';&|]++)");

    /// Images that run one broker at port 9092 beside other programs.
    private static final Pattern ALL_IN_ONE_IMAGE =
            Pattern.compile("fast-data-dev|lensesio/box|spotify/kafka");

    /// A broker has one of them or an id, unless it runs with the defaults of its image.
    private static final Set<String> OF_BROKER =
            Set.of("listeners", "advertised.listeners", "advertised.host.name", "process.roles");

    /// A path in a container at which the images look for settings.
    private static final Pattern HAS_SETTINGS =
            Pattern.compile("(?!.*log4j).*(\\.properties|/config|/config/kraft|/etc/kafka)/?");

    private static final Pattern OVERRIDE = Pattern.compile("--override[ =\"']++([\\w.]+)");

    private static final List<String> COMMAND_FIELDS = List.of("entrypoint", "command");
    private static final Pattern MAY_ADD_SCRAM = Pattern.compile("--add-scram|\\sformat\\s");

    private final String name;
    private final Map<?, ?> fields;
    private final ComposeVariables variables;
    private final FileNotices notices = new FileNotices();
    private final Map<String, Value> environment = new TreeMap<>();

    /// All variables of the container. Only its command's references read them.
    private final Map<String, String> ofContainer = new TreeMap<>();

    private final SortedMap<String, String> settings = new TreeMap<>();
    private final PublishedPorts published = new PublishedPorts();

    /// By the path in the container: the path on this computer.
    private final Map<String, String> volumes = new TreeMap<>(Comparator.reverseOrder());

    private final List<String> profiles;
    private final String replicas;
    private final boolean runsKafka;

    ComposeService(String name, Map<?, ?> fields, ComposeVariables variables) {
        this.name = name;
        this.fields = fields;
        this.variables = variables;
        profiles = items(fields.get("profiles")).stream().map(this::written).toList();
        replicas =
                resolved(
                        fields.containsKey("scale")
                                ? fields.get("scale")
                                : map(fields.get("deploy")).get("replicas"));
        items(fields.get("env_file")).forEach(this::readEnvFile);
        readEnvironment();
        items(fields.get("ports")).forEach(this::readPort);
        items(fields.get("volumes")).forEach(this::readVolume);
        runsKafka = startsKafka(readCommand("entrypoint") + " " + readCommand("command"));
        if (!replicas.matches("1?")) {
            unread(fields.containsKey("scale") ? "scale" : "deploy.replicas");
        }
        Stream.of("configs", "secrets", "volumes_from", "post_start", "build")
                .filter(fields::containsKey)
                .forEach(this::unread);
    }

    private String written(@Nullable Object value) {
        return variables.counted(ComposeYaml.text(value));
    }

    private String resolved(@Nullable Object value) {
        return variables.resolve(ComposeYaml.text(value), notices).text();
    }

    private void unread(String part) {
        notices.add(Kind.UNREAD, part + " (" + name + ")");
    }

    /// Such a file often has the secrets of other services too, so only Kafka's variables become
    /// settings or appear in notices.
    private void readEnvFile(@Nullable Object entry) {
        String path = written(entry instanceof Map<?, ?> parts ? parts.get("path") : entry);
        if (map(entry).containsKey("format")) {
            unread("env_file " + path);
        } else if (!resolved(map(entry).get("required")).equals("false")
                || variables.beside(resolved(path)).isPresent()) {
            variables
                    .read(path, notices)
                    .forEach((variable, value) -> {
                        ofContainer.put(variable, value);
                        if (variable.startsWith("KAFKA_") || JaasUsers.fileIn(value).isPresent()) {
                            environment.put(variable, new Value(value.strip(), true));
                        }
                    });
        }
    }

    private void readEnvironment() {
        if (fields.get("environment") instanceof Map<?, ?> pairs) {
            pairs.forEach((key, value) -> put(written(key), value));
        } else {
            for (Object line : items(fields.get("environment"))) {
                String[] parts = written(line).split("=", 2);
                put(
                        parts[0].strip(),
                        parts.length == 2
                                ? parts[1].strip().replaceFirst("^([\"'])(.*)\\1$", "$2")
                                : null);
            }
        }
        environment.forEach((variable, value) -> {
            ofContainer.put(variable, value.text());
            if (!settingOf(variable).isEmpty() && !value.text().isEmpty()) {
                // The images write it into a properties file, where a backslash joins lines. YAML
                // may have turned the line break into a space.
                settings.put(
                        settingOf(variable), value.text().replaceAll("\\\\(\\R\\h*|(?= ))", ""));
            }
        });
    }

    /// @param value null for the value in `.env`
    private void put(String variable, @Nullable Object value) {
        if (variable.matches("[\\w.-]+")) {
            String text =
                    value == null ? Interpolation.reference(variable) : ComposeYaml.text(value);
            environment.put(variable, variables.resolve(text, notices));
        } else {
            // The rest may be a password.
            unread(("environment " + variable.split("\\W", 2)[0]).strip());
        }
    }

    private void readPort(@Nullable Object port) {
        String entry =
                port instanceof Map<?, ?> parts
                        ? written(parts.get("published")) + ":" + written(parts.get("target"))
                        : written(port);
        if (!published.add(resolved(entry))) {
            notices.add(Kind.PORTS, entry + " (" + name + ")");
        }
    }

    private void readVolume(@Nullable Object volume) {
        String entry =
                volume instanceof Map<?, ?> parts
                        ? written(parts.get("source")) + ":" + written(parts.get("target"))
                        : written(volume);
        // Most volumes hold data, so their variables need no notice.
        String[] paths =
                variables.resolve(entry, new FileNotices()).text().split(":(?=/|[a-zZ,]+$)", -1);
        if (paths.length > 1) {
            volumes.put(paths[1], paths[0]);
            if (HAS_SETTINGS.matcher(paths[1]).matches()) {
                unread(entry);
            }
        }
    }

    /// The settings file in the container with which its command starts a broker.
    Optional<String> startFile() {
        return START_FILE.matcher(wholeCommand()).results().map(it -> it.group(1)).findFirst();
    }

    boolean hasAllInOneImage() {
        return ALL_IN_ONE_IMAGE.matcher(written(fields.get("image"))).find();
    }

    /// Whether its command creates topics. A script in another file is not read.
    boolean createsTopics() {
        String command = wholeCommand();
        return command.contains("kafka-topics") && command.contains("--create");
    }

    private String wholeCommand() {
        return COMMAND_FIELDS.stream()
                .flatMap(field -> items(fields.get(field)).stream())
                .map(this::written)
                .collect(Collectors.joining(" "));
    }

    /// The values of `--add-scram` in its command. A script in another file is not read.
    ///
    /// @param missing gets the variables without a value, if the command has such an option
    List<String> scramArguments(FileNotices missing) {
        if (!MAY_ADD_SCRAM.matcher(wholeCommand()).find()) {
            return List.of();
        }
        FileNotices own = new FileNotices();
        List<String> words = new ArrayList<>();
        for (String field : COMMAND_FIELDS) {
            for (Object item : items(fields.get(field))) {
                String text = variables.resolve(ComposeYaml.text(item), own).text();
                words.addAll(
                        fields.get(field) instanceof List<?>
                                ? List.of(text)
                                : ShellWords.ofCommand(text));
            }
        }
        List<String> arguments = FormatCommand.scramArguments(words, ofContainer, variables);
        if (!arguments.isEmpty()) {
            missing.addAll(own);
        }
        return arguments;
    }

    private String readCommand(String field) {
        String command =
                items(fields.get(field)).stream()
                        .map(this::written)
                        .collect(Collectors.joining(" "));
        if (!command.isBlank()) {
            unread(field);
            OVERRIDE.matcher(command).results().forEach(it -> unread("--override " + it.group(1)));
        }
        return command;
    }

    /// A container for tools may share the brokers' variables, but it publishes no listener.
    private boolean startsKafka(String command) {
        boolean hasSetting = settings.keySet().stream().anyMatch(OF_BROKER::contains);
        if (RUNS_TOOL.matcher(command).find() && !STARTS_BROKER.matcher(command).find()) {
            return hasSetting && !published.isEmpty();
        }
        String image = variables.resolve(written(fields.get("image")), new FileNotices()).text();
        return hasSetting
                || id().isPresent()
                || (BROKER_IMAGE.matcher(image).matches()
                        && !published.isEmpty()
                        && !name.contains("zookeeper")
                        && !settings.getOrDefault("broker.id", "").equals("ignored"));
    }

    /// The name of the setting that a variable stands for, as in Kafka's own image; empty for
    /// another variable.
    static String settingOf(String variable) {
        return !variable.startsWith("KAFKA_")
                ? ""
                : Stream.of(
                                variable.replaceFirst("^KAFKA_(CFG_)?", "")
                                        .toLowerCase(Locale.ROOT)
                                        .replace("___", "-")
                                        .split("__", -1))
                        .map(part -> part.replace('_', '.'))
                        .collect(Collectors.joining("_"));
    }

    String name() {
        return name;
    }

    /// What matters if this service is a node.
    FileNotices notices() {
        return notices;
    }

    Map<String, Value> environment() {
        return environment;
    }

    PublishedPorts published() {
        return published;
    }

    List<String> profiles() {
        return profiles;
    }

    boolean isActive(Set<String> activeProfiles) {
        return !replicas.equals("0")
                && (profiles.isEmpty()
                        || activeProfiles.contains("*")
                        || profiles.stream().anyMatch(activeProfiles::contains));
    }

    /// Its `KAFKA_…` variables that have a value, as settings.
    SortedMap<String, String> settings() {
        return Collections.unmodifiableSortedMap(settings);
    }

    /// Whether a part of a setting's value is from another file.
    boolean isPrivate(String setting) {
        return environment.entrySet().stream()
                .anyMatch(
                        it -> it.getValue().isPrivate() && settingOf(it.getKey()).equals(setting));
    }

    /// Empty if the file gives it none. With -1 ZooKeeper would choose it.
    Optional<Integer> id() {
        return Stream.of("node.id", "broker.id")
                .map(setting -> settings().getOrDefault(setting, ""))
                .filter(value -> value.matches("-1|\\d{1,9}"))
                .map(Integer::valueOf)
                .findFirst();
    }

    /// A node that is only a controller is none, nor is a container that only runs a tool.
    boolean isBroker() {
        return runsKafka && settings.getOrDefault("process.roles", "broker").contains("broker");
    }

    boolean isController() {
        return runsKafka && settings.getOrDefault("process.roles", "").contains("controller");
    }

    /// Where a file of the container is on this computer, relative to the Compose file.
    Optional<String> pathOutside(String inside) {
        return volumes.entrySet().stream()
                .filter(each -> (inside + "/").startsWith(each.getKey().replaceFirst("/?$", "/")))
                .map(each ->
                        each.getValue()
                                + "/"
                                + inside.substring(
                                        Math.min(inside.length(), each.getKey().length())))
                .findFirst();
    }
}
