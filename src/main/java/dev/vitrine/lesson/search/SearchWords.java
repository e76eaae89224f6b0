package dev.vitrine.lesson.search;

import java.text.Normalizer;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;

/// Brings English and German words into a form in which their spellings and endings do not count.
final class SearchWords {
    private static final Pattern SEPARATOR = Pattern.compile("[^\\p{L}\\p{N}]+");
    private static final Pattern ACCENT = Pattern.compile("\\p{M}");
    private static final Pattern UMLAUT = Pattern.compile("(?<=[aou])(?<!qu)e");
    private static final Pattern PLURAL = Pattern.compile("(?<=...)(?<!s)s$");
    private static final Pattern ENDING = Pattern.compile("(?<=...)(ing|ungen|ung|ed|en|e)$");
    private static final Pattern DOUBLE_LETTER = Pattern.compile("(\\p{L})\\1");

    /// The words of a question that say nothing about its subject.
    static final Set<String> FILLERS =
            new HashSet<>(
                    of(
"""
a an and are by can do does for from happens how i if in is it kafka my of on or the to vs what when which why with
am auf bei das dem den der die ein eine einem einen einer es für ich im ist mein meine mit oder passiert und von
wann warum was wenn wie zu zum zur
"""));

    private SearchWords() {}

    /// The words of a text in small letters, without umlauts. Dots and hyphens separate words. A k
    /// is a c, because `Replikation` and `replication` differ only in that.
    static List<String> of(String text) {
        String letters = Normalizer.normalize(text.toLowerCase(Locale.ROOT), Normalizer.Form.NFD);
        String plain = ACCENT.matcher(letters).replaceAll("").replace("ß", "ss").replace('k', 'c');
        return SEPARATOR
                .splitAsStream(UMLAUT.matcher(plain).replaceAll(""))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    static List<String> withoutFillers(List<String> words) {
        return words.stream().filter(word -> !FILLERS.contains(word)).toList();
    }

    /// One form for `commit`, `commits`, `committed` and `comitting`.
    static String stem(String word) {
        String singular = PLURAL.matcher(word.replaceFirst("(?<=..)ie[sd]$", "y")).replaceFirst("");
        return DOUBLE_LETTER.matcher(ENDING.matcher(singular).replaceFirst("")).replaceAll("$1");
    }

    /// How many letters at their beginning are the same.
    static int shared(String one, String other) {
        int count = 0;
        while (count < Math.min(one.length(), other.length())
                && one.charAt(count) == other.charAt(count)) {
            count++;
        }
        return count;
    }

    /// Whether one letter is wrong, missing or too many, or two letters are swapped.
    static boolean differByATypo(String one, String other) {
        int same = shared(one, other);
        String first = one.substring(same);
        String second = other.substring(same);
        boolean isSwapped =
                first.length() > 1
                        && second.equals(
                                "" + first.charAt(1) + first.charAt(0) + first.substring(2));
        return isSwapped
                || rest(first).equals(rest(second))
                || rest(first).equals(second)
                || first.equals(rest(second));
    }

    private static String rest(String word) {
        return word.isEmpty() ? "" : word.substring(1);
    }
}
