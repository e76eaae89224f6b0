package dev.vitrine.cli.setup.files;

import dev.vitrine.engine.security.Scram;
import dev.vitrine.engine.security.ScramCredential;

import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Reads the value of `--add-scram`, such as `SCRAM-SHA-256=[name=ann,password=secret]`.
final class ScramArgument {
    private static final Pattern FORM = Pattern.compile("(?s)([\\w-]++)=\\[(.*)]");
    private static final String NAME = "name";
    private static final String PASSWORD = "password";
    private static final String SALT = "salt";
    private static final String SALTED = "saltedpassword";
    private static final String ITERATIONS = "iterations";
    private static final Set<String> KEYS = Set.of(NAME, PASSWORD, SALT, SALTED, ITERATIONS);

    /// A longer value might not fit into a record of the metadata log.
    private static final int CHARS_MAX = 4_000;

    private ScramArgument() {}

    /// Empty if the value is invalid, or if a part of it is unknown.
    ///
    /// @param randomSalt counts if the value has no salt
    static Optional<ScramCredential> read(String argument, byte[] randomSalt) {
        Matcher form = FORM.matcher(argument.strip());
        if (argument.length() > CHARS_MAX
                || argument.indexOf(ShellWords.UNKNOWN) >= 0
                || !form.matches()) {
            return Optional.empty();
        }
        try {
            Map<String, String> fields = fields(form.group(2));
            return Scram.named(form.group(1)).map(it -> credential(it, fields, randomSalt));
        } catch (IllegalArgumentException e) {
            // Its message may quote the password.
            return Optional.empty();
        }
    }

    private static Map<String, String> fields(String list) {
        Map<String, String> fields = new TreeMap<>();
        for (String field : list.split(",", -1)) {
            String[] parts = field.split("=", 2);
            String key = parts[0].strip();
            String value = parts.length < 2 ? "" : parts[1].replaceFirst("(?s)^\"(.*)\"$", "$1");
            if (!KEYS.contains(key) || value.isEmpty() || fields.put(key, value) != null) {
                throw new IllegalArgumentException("a field is unknown, empty or repeated");
            }
        }
        return fields;
    }

    private static ScramCredential credential(
            Scram mechanism, Map<String, String> fields, byte[] randomSalt) {
        int iterations =
                fields.containsKey(ITERATIONS)
                        ? Integer.parseInt(required(fields, ITERATIONS))
                        : Scram.ITERATIONS_MIN;
        if (iterations < Scram.ITERATIONS_MIN || iterations > Scram.ITERATIONS_MAX) {
            throw new IllegalArgumentException("too few or too many iterations");
        }
        String user = required(fields, NAME);
        if (fields.containsKey(SALTED)) {
            return new ScramCredential(
                    user,
                    mechanism,
                    mechanism.keys(decoded(fields, SALT), decoded(fields, SALTED), iterations));
        }
        byte[] salt = fields.containsKey(SALT) ? decoded(fields, SALT) : randomSalt;
        return ScramCredential.of(user, mechanism, required(fields, PASSWORD), salt, iterations);
    }

    private static byte[] decoded(Map<String, String> fields, String key) {
        return Base64.getDecoder().decode(required(fields, key));
    }

    private static String required(Map<String, String> fields, String key) {
        String value = fields.get(key);
        if (value == null) {
            throw new IllegalArgumentException(key + " is missing");
        }
        return value;
    }
}
