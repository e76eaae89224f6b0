package dev.vitrine.cli.setup.files;

import dev.vitrine.cli.setup.files.FileNotices.Kind;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.SaslConfig;
import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.text.Message;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Reads a Compose file like a `server.properties`: the settings are those of its first broker and
/// its first controller, and the listeners are at their published ports. Nothing in it runs, and
/// what it does not read goes to the [FileNotices].
public final class ComposeFile {
    private static final Pattern START = Pattern.compile("(?m)^(services|version)\\s*:");
    private static final String RACK = "broker.rack";
    private static final int SERVICES_MAX = 500;
    private static final int NAME_CHARS_MAX = 250;

    /// Variables of the images that change nothing for clients.
    private static final Pattern HARMLESS =
            Pattern.compile(
                    ".*(JMX|LOG4J|HEAP|JVM|METRIC|CONFLUENT|CLUSTER_ID|DEBUG|ENABLE_KRAFT).*"
                            + "|ALLOW_PLAINTEXT_LISTENER|TZ");

    private final Path file;
    private final FileNotices notices;
    private final ComposeVariables variables;

    /// The brokers and the controllers.
    private final List<ComposeService> nodes;

    private final List<ComposeService> brokers;

    /// The services that Compose would start.
    private final List<ComposeService> started;

    /// One for each broker.
    private final List<ComposeListeners> listeners;

    private final List<String> remarks = new ArrayList<>();

    /// @throws CommandException with one sentence if it is no Compose file with a broker
    public ComposeFile(Path file, String text, FileNotices notices) {
        this.file = file;
        this.notices = notices;
        variables = new ComposeVariables(file, notices);
        List<ComposeService> services = services(ComposeYaml.read(file, text, notices));
        Set<String> profiles = profiles(services.stream().filter(ComposeFile::isNode).toList());
        started = services.stream().filter(each -> each.isActive(profiles)).toList();
        nodes = started.stream().filter(ComposeFile::isNode).toList();
        brokers = nodes.stream().filter(ComposeService::isBroker).toList();
        if (brokers.isEmpty()) {
            throw new CommandException(file + whyNoBroker());
        }
        nodes.forEach(each -> notices.addAll(each.notices()));
        listeners = brokers.stream().map(it -> new ComposeListeners(file.toString(), it)).toList();
        remark(
                "your topics are missing until you create them, because Vitrine does not run"
                        + " kafka-topics --create for ",
                services.stream().filter(ComposeService::createsTopics).map(ComposeService::name));
        remark(
                "no container starts; Vitrine takes the place of ",
                nodes.stream().map(ComposeService::name));
        remark(
                "skipped, because these services are no brokers: ",
                services.stream().filter(each -> !isNode(each)).map(ComposeService::name));
        remark(
                "skipped, because their ports are not published: the listeners ",
                listeners.getFirst().unpublished());
        listeners.getFirst().unsupported().forEach(name -> notices.add(Kind.SECURED, name));
    }

    /// The rest of a sentence on what the file has in place of a broker that Vitrine can read.
    private String whyNoBroker() {
        List<ComposeService> starters =
                started.stream().filter(each -> each.startFile().isPresent()).toList();
        if (starters.isEmpty()) {
            return " has no service that is a Kafka broker, with a variable such as"
                    + " KAFKA_ADVERTISED_LISTENERS"
                    + (started.stream().anyMatch(ComposeService::hasAllInOneImage)
                            ? "; its image has Kafka inside, so use --brokers 1 --port 9092 instead"
                                    + " of the file"
                            : "; Vitrine does not know what its images and commands start");
        }
        String inside = starters.getFirst().startFile().orElseThrow();
        String names =
                starters.stream().map(ComposeService::name).collect(Collectors.joining(", "));
        return starters.getFirst()
                .pathOutside(inside)
                .flatMap(variables::beside)
                .map(path ->
                        ": Kafka starts with a settings file in %s, so use --config %s --brokers %s"
                                .formatted(names, path, starters.size()))
                .orElse(
                        ": Kafka starts with a settings file in %s, and Vitrine cannot reach %s; give a copy of it to --config, with --brokers %s"
                                .formatted(names, inside, starters.size()));
    }

    /// Whether a file is meant as one.
    public static boolean is(Path file, String text) {
        return file.toString().matches("(?i).*\\.ya?ml") || START.matcher(text).find();
    }

    private static boolean isNode(ComposeService service) {
        return service.isBroker() || service.isController();
    }

    private List<ComposeService> services(Map<?, ?> top) {
        if (top.containsKey("include")) {
            notices.add(Kind.UNREAD, "include");
        }
        String stem = String.valueOf(file.getFileName()).replaceFirst("\\.ya?ml$", "");
        Stream.of(stem + ".override.yml", stem + ".override.yaml")
                .filter(name -> variables.beside(name).isPresent())
                .forEach(name -> notices.add(Kind.UNREAD, name));
        // The first version of the format has the services at the top.
        Map<?, ?> all = top.containsKey("services") ? ComposeYaml.map(top.get("services")) : top;
        List<ComposeService> services = new ArrayList<>();
        for (Map.Entry<?, ?> each : all.entrySet()) {
            String name = ComposeYaml.text(each.getKey());
            if (services.size() == SERVICES_MAX || name.length() > NAME_CHARS_MAX) {
                throw new CommandException(
                        "%s is beyond Vitrine's limit of %s services with names of %s characters"
                                .formatted(file, SERVICES_MAX, NAME_CHARS_MAX));
            }
            if (each.getValue() instanceof Map<?, ?> fields) {
                services.add(new ComposeService(name, fields, variables));
                // Also for other services: what they extend may make them brokers.
                if (fields.containsKey("extends")) {
                    notices.add(Kind.UNREAD, "extends (" + name + ")");
                }
            }
        }
        return services;
    }

    /// The active profiles. The nodes without one of them get a notice.
    private Set<String> profiles(List<ComposeService> all) {
        String named = variables.resolve("${COMPOSE_PROFILES-}", notices).text();
        Set<String> profiles = new HashSet<>(List.of(named.split("[, ]+")));
        if (all.stream().noneMatch(each -> each.isBroker() && each.isActive(profiles))) {
            all.stream()
                    .filter(ComposeService::isBroker)
                    .flatMap(each -> each.profiles().stream())
                    .findFirst()
                    .ifPresent(first -> {
                        profiles.add(first);
                        notices.add(Kind.PROFILE, first);
                    });
        }
        all.stream()
                .filter(each -> !each.isActive(profiles))
                .forEach(each -> notices.add(Kind.INACTIVE, each.name()));
        return profiles;
    }

    private void remark(String start, Stream<String> names) {
        String list = names.distinct().collect(Collectors.joining(", "));
        if (!list.isEmpty()) {
            remarks.add(file + ": " + start + list);
        }
    }

    public int brokers() {
        return brokers.size();
    }

    /// 0 if the brokers are the controllers.
    public int controllers() {
        return FileControllers.count(nodes);
    }

    /// Empty unless the first broker has a rack.
    public List<String> racks() {
        return brokers.stream()
                .map(each -> each.settings().getOrDefault(RACK, ""))
                .takeWhile(rack -> !rack.isEmpty())
                .toList();
    }

    /// Sentences without a full stop, on harmless things that the other methods have skipped.
    public List<String> remarks() {
        return remarks;
    }

    /// Whether a setting has an effect, and one value for all nodes.
    static boolean isShared(String setting) {
        return ServerProperties.hasEffect(setting)
                && !setting.equals(RACK)
                && !FileListeners.READS.contains(setting);
    }

    private static boolean isSetting(String name) {
        return ServerProperties.isKafkas(name) || name.startsWith("listener.name.");
    }

    /// The settings for all nodes.
    ///
    /// @param overridden the settings that the command line has
    public SortedMap<String, String> values(Set<String> overridden) {
        SortedMap<String, String> values = listeners.getFirst().values();
        values.keySet().removeIf(name -> name.equals(RACK) || !isSetting(name));
        List<ComposeService> controllers = nodes.stream().filter(it -> !it.isBroker()).toList();
        if (!controllers.isEmpty()) {
            FileControllers.addSettings(controllers.getFirst(), values, notices);
        }
        nameDifferences(brokers);
        nameDifferences(controllers);
        nameSkippedVariables();
        values.forEach((name, value) -> {
            if (isShared(name)
                    && !overridden.contains(name)
                    && !isUsable(name, value)
                    && nodes.stream().anyMatch(each -> each.isPrivate(name))) {
                // The usual message would repeat the value.
                throw new CommandException(
                        "%s: %s gets a value from .env or env_file that Vitrine cannot use"
                                .formatted(file, name));
            }
        });
        return values;
    }

    private static boolean isUsable(String name, String value) {
        try {
            String parsed = BrokerSettings.of(name).parse(value);
            return !name.equals(BrokerSettings.AUTHORIZER_CLASS_NAME.name())
                    || Authorizers.isKnown(parsed);
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private void nameDifferences(List<ComposeService> alike) {
        alike.stream()
                .flatMap(each -> each.settings().keySet().stream())
                .distinct()
                .filter(ComposeFile::isShared)
                .filter(name ->
                        alike.stream()
                                        .map(each -> each.settings().getOrDefault(name, ""))
                                        .distinct()
                                        .count()
                                > 1)
                .forEach(name -> notices.add(Kind.DIFFERENT, name));
    }

    private void nameSkippedVariables() {
        List<String> harmless = new ArrayList<>();
        for (ComposeService node : nodes) {
            node.environment()
                    .forEach((variable, value) -> {
                        if (isSetting(ComposeService.settingOf(variable))) {
                            if (value.text().isEmpty()) {
                                notices.add(Kind.NO_VALUE, variable);
                            }
                        } else if (HARMLESS.matcher(variable).matches()) {
                            harmless.add(variable);
                        } else if (variable.matches("[A-Z][A-Z0-9_]{1,99}")
                                && !ComposeUsers.reads(variable, value.text())) {
                            notices.add(Kind.OF_IMAGE, variable);
                        }
                    });
        }
        remark(
                "skipped, because these variables are no settings of Kafka 4.4: ",
                harmless.stream());
    }

    /// The ports of one listener, from the second broker on. Empty unless each broker has its own.
    ///
    /// @param first the port that broker 1 has in the end
    public List<Integer> nextPorts(int first, Function<FileListeners, Optional<Integer>> portOf) {
        List<Integer> ports =
                listeners.stream()
                        .flatMap(each -> portOf.apply(each.outside()).stream())
                        .distinct()
                        .toList();
        return ports.size() == brokers.size() && ports.getFirst() == first
                ? ports.subList(1, ports.size())
                : List.of();
    }

    /// For each broker, the published ports of its plaintext listeners.
    public List<List<Integer>> plainPorts() {
        return listeners.stream().map(ComposeListeners::plainPorts).toList();
    }

    /// The listener for logins, with the file's users and the ports of the other brokers.
    public SaslConfig completed(SaslConfig listener) {
        int first = listener.firstPort();
        return new ComposeUsers(brokers.getFirst(), started, variables, notices)
                .addTo(listener)
                .withPorts(first, nextPorts(first, each -> each.sasl().map(SaslConfig::firstPort)));
    }

    private static Message renamed(ComposeService broker, int id, int own) {
        return Message.of("%s for %s (%s)", id, own, broker.name());
    }

    /// Names each id and each published port that the cluster does not have.
    public void compareWith(ClusterConfig cluster) {
        List<Integer> ids = cluster.brokerIds();
        for (int i = 0; i < brokers.size(); i++) {
            ComposeService broker = brokers.get(i);
            List<Integer> served = List.of();
            if (i < ids.size()) {
                int id = ids.get(i);
                served = cluster.portsOf(id);
                broker.id()
                        .filter(own -> own >= 0 && own != id)
                        .ifPresent(own -> notices.add(Kind.IDS, renamed(broker, id, own)));
            }
            for (String ports : broker.published().without(served)) {
                notices.add(Kind.PORTS, ports + " (" + broker.name() + ")");
            }
        }
    }
}
