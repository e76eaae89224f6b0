package dev.vitrine.cli.setup;

import dev.vitrine.cli.setup.files.Authorizers;
import dev.vitrine.cli.setup.files.JaasUsers;
import dev.vitrine.cluster.live.Cluster;
import dev.vitrine.cluster.live.ClusterConfig;
import dev.vitrine.cluster.live.SaslConfig;
import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.engine.config.Settings;
import dev.vitrine.engine.env.SecondListener;
import dev.vitrine.engine.security.Authorizer;
import dev.vitrine.engine.security.PlainUsers;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.support.failure.CommandException;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// The options for logins and rights. No message repeats a password.
public final class LoginOptions {
    private static final int SASL_PORT = 19_192;
    private static final String ANONYMOUS = "User:ANONYMOUS";

    @Option(
            names = "--sasl",
            paramLabel = "P",
            description =
                    "Add a listener at port P for clients that log in with SASL/PLAIN or SCRAM."
                            + " With 0 the system chooses. The other ports still need no login.")
    private @Nullable Integer port;

    @Option(
            names = "--user",
            paramLabel = "NAME=PASSWORD",
            description =
                    "A user of SASL/PLAIN. You can repeat this option. Without --sasl the port is"
                            + " 19192.")
    private List<String> users = List.of();

    @Option(
            names = "--jaas",
            paramLabel = "FILE",
            description =
                    "A broker's JAAS file with users of SASL/PLAIN. With a listener for logins, the"
                            + " default is the file that KAFKA_OPTS names.")
    private @Nullable Path jaas;

    @Option(
            names = "--acls",
            description =
                    "Check the rights of clients that log in, with Kafka's standard authorizer. A"
                            + " client without a login is a super user.")
    private boolean checksRights;

    /// Adds for each option whether the user gave it.
    void addGiven(Map<String, Boolean> all) {
        all.put("--sasl", port != null);
        all.put("--user", !users.isEmpty());
        all.put("--jaas", jaas != null);
        all.put("--acls", checksRights);
    }

    /// @param ofFile the listener in the user's file, which the options override
    ClusterSetup addListener(
            ClusterSetup setup, Optional<SaslConfig> ofFile, Consumer<String> warn) {
        if (port == null && users.isEmpty() && jaas == null && ofFile.isEmpty()) {
            return setup;
        }
        SaslConfig base = ofFile.orElse(new SaslConfig(SASL_PORT, PlainUsers.NONE));
        PlainUsers all =
                usersOfFile(base.users().isEmpty() && users.isEmpty(), warn)
                        .with(base.users())
                        .with(passwords());
        String mechanisms =
                setup.settings().getOrDefault(BrokerSettings.SASL_ENABLED_MECHANISMS.name(), "");
        if (mechanisms.contains("SCRAM")
                && !mechanisms.contains("PLAIN")
                && base.scram().isEmpty()) {
            warn.accept(
                    "a new cluster has no SCRAM users; create one with vitrine kafka configs"
                            + " --alter --user NAME --add-config, which needs --acls if rights are"
                            + " checked");
        }
        if (all.isEmpty() && mechanisms.contains("PLAIN")) {
            warn.accept(
                    "nobody can log in with PLAIN, because it has no users; add --user"
                            + " NAME=PASSWORD or --jaas FILE");
        }
        SaslConfig listener = base.withUsers(all);
        int first = port == null ? base.firstPort() : port;
        List<Integer> next = first == base.firstPort() ? base.nextPorts() : List.of();
        if (port != null
                || !next.isEmpty()
                || ClusterConfig.hasRoomForSasl(first, setup.firstPort(), setup.second())) {
            return setup.withSasl(Optional.of(listener.withPorts(first, next)));
        }
        if (ofFile.isPresent()
                && first != setup.firstPort()
                && setup.second().filter(it -> it.firstPort() == first).isEmpty()) {
            return around(setup, first, listener);
        }
        warn.accept(
                "port "
                        + first
                        + " for logins is among the brokers' other ports, so the system chooses"
                        + " one; --sasl sets it");
        return setup.withSasl(Optional.of(listener.withPorts(0, List.of())));
    }

    /// Keeps the port of the file. The other listeners keep their ports too, and leave out this
    /// one.
    private static ClusterSetup around(ClusterSetup setup, int first, SaslConfig listener) {
        int step = ClusterConfig.step(setup.firstPort(), setup.second());
        Set<Integer> taken = new HashSet<>(List.of(first, setup.firstPort()));
        setup.second().ifPresent(it -> taken.add(it.firstPort()));
        List<Integer> plain = freeAfter(setup.firstPort(), step, taken);
        Optional<SecondListener> second =
                setup.second().map(it -> it.withNextPorts(freeAfter(it.firstPort(), step, taken)));
        return setup.withNextPorts(plain)
                .withSecond(second)
                .withSasl(
                        Optional.of(
                                listener.withPorts(
                                        first, freeAfter(first, ClusterConfig.WIDE_STEP, taken))));
    }

    /// @param taken gets the ports
    private static List<Integer> freeAfter(int first, int step, Set<Integer> taken) {
        List<Integer> ports =
                IntStream.iterate(first + step, each -> each + step)
                        .filter(each -> !taken.contains(each))
                        .limit(Cluster.NODES_MAX - 1)
                        .boxed()
                        .toList();
        taken.addAll(ports);
        return ports;
    }

    /// @param asksEnvironment whether the file of `KAFKA_OPTS` counts. It may be that of a client
    private PlainUsers usersOfFile(boolean asksEnvironment, Consumer<String> warn) {
        if (jaas != null) {
            return JaasUsers.ofFile(jaas);
        }
        try {
            return JaasUsers.fileOfEnvironment()
                    .filter(_ -> asksEnvironment)
                    .map(Path::of)
                    .map(JaasUsers::ofFile)
                    .orElse(PlainUsers.NONE);
        } catch (CommandException | InvalidPathException e) {
            warn.accept("the JAAS file of KAFKA_OPTS is skipped: " + e.getMessage());
            return PlainUsers.NONE;
        }
    }

    private Map<String, String> passwords() {
        Map<String, String> passwords = new TreeMap<>();
        for (String user : users) {
            String[] parts = user.split("=", 2);
            if (parts.length < 2 || parts[0].isEmpty() || parts[1].isEmpty()) {
                throw new CommandException("--user needs a name and a password: NAME=PASSWORD");
            }
            passwords.put(parts[0], parts[1]);
        }
        return passwords;
    }

    /// Adds what `--acls` stands for, and replaces an authorizer that Kafka 4.4 does not have.
    void addSettings(Map<String, String> settings, Consumer<String> warn) {
        String named = settings.getOrDefault(BrokerSettings.AUTHORIZER_CLASS_NAME.name(), "");
        if (Authorizers.isReplaced(named)) {
            settings.put(
                    BrokerSettings.AUTHORIZER_CLASS_NAME.name(),
                    BrokerSettings.STANDARD_AUTHORIZER);
            warn.accept(
                    "Kafka 4.4 has no "
                            + named
                            + ", so "
                            + BrokerSettings.STANDARD_AUTHORIZER
                            + " checks the rights");
        }
        if (checksRights) {
            settings.put(
                    BrokerSettings.AUTHORIZER_CLASS_NAME.name(),
                    BrokerSettings.STANDARD_AUTHORIZER);
            settings.merge(
                    BrokerSettings.SUPER_USERS.name(), ANONYMOUS, (own, more) -> own + ";" + more);
        }
    }

    /// Says where rights are not checked as the user may expect.
    static void explain(Settings settings, boolean hasLogins, Consumer<String> warn) {
        if (!Authorizer.isOn(settings)) {
            if (!settings.stringOf(BrokerSettings.AUTHORIZER_CLASS_NAME).isEmpty()) {
                warn.accept(
                        "no rights are checked: authorizer.class.name has an effect only with "
                                + BrokerSettings.STANDARD_AUTHORIZER);
            }
        } else if (!Authorizer.superUsers(settings).contains(ANONYMOUS)) {
            warn.accept(
                    "Vitrine's own clients are "
                            + ANONYMOUS
                            + ", like all without a login, and may be refused; --acls makes that a"
                            + " super user");
        } else if (!hasLogins) {
            warn.accept(
                    "all clients are super users, because none can log in; add --user or --sasl");
        }
    }

    /// The message for a wrong command line.
    public static String withoutPassword(ParameterException error, String... words) {
        boolean hasUser = Stream.of(words).anyMatch(word -> word.startsWith("--user"));
        return hasUser && error instanceof CommandLine.UnmatchedArgumentException
                ? "one argument is unknown, and is not shown because it may be a password; write"
                        + " --user NAME=PASSWORD for each user"
                : String.valueOf(error.getMessage());
    }
}
