package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ClientNames;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/// Validates and suggests names of topics, clients and groups.
final class Naming {
    private Naming() {}

    /// The error for the name of a producer or consumer, if any.
    static Optional<String> rejectionOfClient(String name) {
        return ClientNames.isValid(name)
                ? Optional.empty()
                : Optional.of(
                        say(
                                "A name has 1 to %s characters, and no # before a number.",
                                ClientNames.CHARS_MAX));
    }

    /// The error for the name of a topic or a group, if any.
    ///
    /// @param kind `topic` or `group`, for the error message
    static Optional<String> rejection(String kind, String name) {
        boolean legal =
                !name.isEmpty()
                        && name.length() <= Forms.NAME_CHARS_MAX
                        && !name.equals(".")
                        && !name.equals("..")
                        && name.chars().allMatch(Naming::isLegal);
        return legal
                ? Optional.empty()
                : Optional.of(
                        say(
                                "A %s name can only have letters, digits, dots, dashes and"
                                        + " underscores.",
                                say(kind)));
    }

    private static boolean isLegal(int c) {
        return (c >= 'a' && c <= 'z')
                || (c >= 'A' && c <= 'Z')
                || (c >= '0' && c <= '9')
                || c == '.'
                || c == '-'
                || c == '_';
    }

    /// The first of `names` that is not taken. If all are taken, a numbered name: after three names
    /// `stem-4`, `stem-5` and so on.
    static String free(List<String> names, String stem, Predicate<String> taken) {
        for (String name : names) {
            if (!taken.test(name)) {
                return name;
            }
        }
        return numbered(stem + "-", names.size() + 1, taken);
    }

    /// A free name like that of the others: `cook3` after `cook1` and `cook2`. Otherwise `stem-1`.
    static String next(List<String> others, String stem, Predicate<String> taken) {
        return numbered(
                others.stream()
                        .filter(name -> name.matches("[\\p{L}._-]+\\d{1,3}"))
                        .map(name -> name.replaceFirst("\\d+$", ""))
                        .findFirst()
                        .orElse(stem + "-"),
                1,
                taken);
    }

    private static String numbered(String beginning, int first, Predicate<String> taken) {
        int number = first;
        while (taken.test(beginning + number)) {
            number++;
        }
        return beginning + number;
    }
}
