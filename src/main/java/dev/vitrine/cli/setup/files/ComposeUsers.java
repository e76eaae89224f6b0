package dev.vitrine.cli.setup.files;

import dev.vitrine.cli.setup.files.FileNotices.Kind;
import dev.vitrine.cluster.live.SaslConfig;
import dev.vitrine.engine.security.PlainUsers;
import dev.vitrine.engine.security.Scram;
import dev.vitrine.engine.security.ScramCredential;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.text.Message;

import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/// The users of a broker in a Compose file: those of the JAAS file that a volume brings into the
/// container, and those of Bitnami's variables. The latter can also log in with SCRAM, like the
/// users of `--add-scram`.
///
/// @param services any of them may format the storage
record ComposeUsers(
        ComposeService broker,
        List<ComposeService> services,
        ComposeVariables variables,
        FileNotices notices) {
    private static final String USERS = "KAFKA_CLIENT_USERS";
    private static final String PASSWORDS = "KAFKA_CLIENT_PASSWORDS";

    /// The keys of each take some milliseconds.
    private static final int USERS_MAX = 100;

    /// The most different values of `--add-scram`: one for each user and mechanism.
    private static final int ADDED_MAX = 2 * USERS_MAX;

    private static final int SALT_BYTES = 24;
    private static final SecureRandom RANDOM = new SecureRandom();

    static boolean reads(String variable, String value) {
        return variable.equals(USERS)
                || variable.equals(PASSWORDS)
                || JaasUsers.fileIn(value).isPresent();
    }

    /// The listener's own users win.
    SaslConfig addTo(SaslConfig listener) {
        Map<String, String> passwords = passwords();
        List<ScramCredential> credentials = new ArrayList<>();
        passwords.forEach((user, password) -> {
            for (Scram mechanism : Scram.values()) {
                credentials.add(
                        ScramCredential.of(
                                user, mechanism, password, salt(), Scram.ITERATIONS_MIN));
            }
        });
        for (ScramCredential added : ofCommands()) {
            credentials.removeIf(
                    it -> it.user().equals(added.user()) && it.mechanism() == added.mechanism());
            credentials.add(added);
        }
        return new SaslConfig(
                listener.firstPort(),
                ofJaasFile().with(passwords).with(listener.users()),
                listener.nextPorts(),
                credentials);
    }

    private static byte[] salt() {
        byte[] salt = new byte[SALT_BYTES];
        RANDOM.nextBytes(salt);
        return salt;
    }

    /// A notice names an unreadable value by its position, because it may have a password.
    private List<ScramCredential> ofCommands() {
        Map<String, String> places = new LinkedHashMap<>();
        for (ComposeService service : services) {
            List<String> arguments = service.scramArguments(notices);
            for (int i = 0; i < arguments.size(); i++) {
                places.putIfAbsent(arguments.get(i), "#" + (i + 1) + " (" + service.name() + ")");
            }
        }
        if (places.size() > ADDED_MAX) {
            throw new CommandException(
                    "--add-scram has more than " + ADDED_MAX + " values, which is Vitrine's limit");
        }
        List<ScramCredential> credentials = new ArrayList<>();
        places.forEach((argument, place) ->
                ScramArgument.read(argument, salt())
                        .ifPresentOrElse(credentials::add, () -> notices.add(Kind.SCRAM, place)));
        return credentials;
    }

    private Map<String, String> passwords() {
        List<String> names = items(USERS);
        List<String> secrets = items(PASSWORDS);
        if (names.size() > USERS_MAX) {
            throw new CommandException(
                    USERS + " has more than " + USERS_MAX + " users, which is Vitrine's limit");
        }
        if (names.size() != secrets.size()) {
            int first = Math.min(names.size(), secrets.size()) + 1;
            notices.add(Kind.NO_VALUE, (names.size() < first ? USERS : PASSWORDS) + " #" + first);
        }
        Map<String, String> passwords = new TreeMap<>();
        for (int i = 0; i < Math.min(names.size(), secrets.size()); i++) {
            passwords.put(names.get(i), secrets.get(i));
        }
        return passwords;
    }

    private List<String> items(String variable) {
        return Stream.ofNullable(broker.environment().get(variable))
                .flatMap(value -> Stream.of(value.text().split("[,; ]+")))
                .filter(item -> !item.isEmpty())
                .toList();
    }

    private PlainUsers ofJaasFile() {
        for (ComposeVariables.Value value : broker.environment().values()) {
            Optional<String> inside = JaasUsers.fileIn(value.text());
            if (inside.isPresent()) {
                Optional<Path> outside =
                        inside.flatMap(broker::pathOutside).flatMap(variables::beside);
                if (outside.isPresent()) {
                    return JaasUsers.ofFile(outside.get());
                }
                notices.add(
                        Kind.UNREAD,
                        Message.of(
                                "the JAAS file %s, which no volume brings",
                                value.isPrivate() ? "(" + broker.name() + ")" : inside.get()));
            }
        }
        return PlainUsers.NONE;
    }
}
