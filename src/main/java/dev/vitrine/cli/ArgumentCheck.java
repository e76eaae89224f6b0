package dev.vitrine.cli;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds arguments that Java could not decode. The packaged launcher starts Java in a UTF-8 locale
/// if the system has one.
final class ArgumentCheck {
    /// Java's replacement for a byte that the locale cannot decode.
    private static final char UNREADABLE = '\uFFFD';

    private ArgumentCheck() {}

    /// An error message if an argument could not be decoded.
    static Optional<String> rejection(String... args) {
        return Stream.of(args)
                .filter(arg -> arg.indexOf(UNREADABLE) >= 0)
                .findFirst()
                .map(arg ->
                        "\"%s\" cannot be read in the locale %s; set LC_ALL=C.UTF-8."
                                .formatted(arg, locale()));
    }

    private static String locale() {
        return Stream.of("LC_ALL", "LC_CTYPE", "LANG")
                .map(name -> Objects.requireNonNullElse(System.getenv(name), ""))
                .filter(value -> !value.isEmpty())
                .findFirst()
                .orElse("C");
    }
}
