package dev.vitrine.cli;

import dev.vitrine.config.BrokerSettings;
import dev.vitrine.config.Settings;
import dev.vitrine.live.SaslConfig;
import dev.vitrine.security.Authorizer;
import dev.vitrine.security.PlainUsers;

import org.jspecify.annotations.Nullable;

import picocli.CommandLine;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.Stream;

/// The options for logins and rights. No message repeats a password.
final class LoginOptions {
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
            names = "--acls",
            description =
                    "Check the rights of clients that log in, with Kafka's standard authorizer. A"
                            + " client without a login is a super user.")
    private boolean checksRights;

    /// Adds for each option whether the user gave it.
    void addGiven(Map<String, Boolean> all) {
        all.put("--sasl", port != null);
        all.put("--user", !users.isEmpty());
        all.put("--acls", checksRights);
    }

    /// @param ofFile the listener in the user's file, which the options override
    /// @param hasRoom whether the other listeners leave room at a port
    Optional<SaslConfig> listener(
            Optional<SaslConfig> ofFile, IntPredicate hasRoom, Consumer<String> warn) {
        if (port == null && users.isEmpty() && ofFile.isEmpty()) {
            return Optional.empty();
        }
        SaslConfig base = ofFile.orElse(new SaslConfig(SASL_PORT, PlainUsers.NONE));
        int first = port == null ? base.firstPort() : port;
        if (port == null && !hasRoom.test(first)) {
            warn.accept(
                    "port "
                            + first
                            + " for logins is among the brokers' other ports, so the system chooses"
                            + " one; --sasl sets it");
            first = 0;
        }
        return Optional.of(new SaslConfig(first, base.users().with(passwords())));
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

    /// Adds what `--acls` stands for.
    void addSettings(Map<String, String> settings) {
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
    static String withoutPassword(ParameterException error, String... words) {
        boolean hasUser = Stream.of(words).anyMatch(word -> word.startsWith("--user"));
        return hasUser && error instanceof CommandLine.UnmatchedArgumentException
                ? "one argument is unknown, and is not shown because it may be a password; write"
                        + " --user NAME=PASSWORD for each user"
                : String.valueOf(error.getMessage());
    }
}
