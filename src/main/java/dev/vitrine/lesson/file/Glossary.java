package dev.vitrine.lesson.file;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.support.text.SpellingSuggestion;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The terms in one language: what each means, and the words by which texts name it.
public final class Glossary {
    /// Explains nothing.
    public static final Glossary NONE = new Glossary(Map.of(), Map.of());

    /// Not a part of a longer word or name, such as `replica` in `replica.lag.time.max.ms`.
    private static final String BEFORE = "(?<![\\p{L}\\p{N}_.-])";

    private static final String AFTER = "(?![\\p{L}\\p{N}_]|[.-][\\p{L}\\p{N}_])";

    private static final Pattern NO_LETTER = Pattern.compile("\\P{L}+");

    private final Map<GlossaryTerm, GlossaryEntry> entries;
    private final Map<GlossaryTerm, List<String>> words;
    private final Map<String, GlossaryTerm> terms = new HashMap<>();
    private final Pattern pattern;

    /// A term in a text.
    ///
    /// @param to exclusive
    public record Mention(GlossaryTerm term, int from, int to) {}

    /// @param words of each term, its name first; a term without words is named as in lesson files
    Glossary(Map<GlossaryTerm, GlossaryEntry> entries, Map<GlossaryTerm, List<String>> words) {
        this.entries = entries;
        this.words = words;
        for (GlossaryTerm term : entries.keySet()) {
            for (String word : words.getOrDefault(term, List.of(term.word()))) {
                terms.put(word, term);
                terms.put(atStart(word), term);
            }
        }
        // Longer ones first, so that "leader epoch" is not taken for a leader.
        String all =
                terms.keySet().stream()
                        .sorted(
                                Comparator.comparingInt(String::length)
                                        .reversed()
                                        .thenComparing(Comparator.naturalOrder()))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("|"));
        this.pattern = Pattern.compile(BEFORE + "(?:" + all + ")" + AFTER);
    }

    /// The word as the first one of a sentence.
    private static String atStart(String word) {
        return word.substring(0, 1).toUpperCase(Locale.ROOT) + word.substring(1);
    }

    /// Reads the words of a language.
    ///
    /// @param explained the names in the glossary, which may have a teacher's own terms
    /// @throws LessonFileException if the file has a mistake
    static Map<GlossaryTerm, List<String>> words(
            String source, String text, Collection<String> explained) {
        if (!(Json.parse(source, text) instanceof Json.Obj object)) {
            throw new IllegalStateException("what is parsed is an object");
        }
        Map<GlossaryTerm, List<String>> words = new LinkedHashMap<>();
        object.fields()
                .forEach((name, field) -> {
                    GlossaryTerm term = GlossaryTerm.of(name);
                    if (term instanceof GlossaryTerm.Own && !explained.contains(name)) {
                        throw new LessonFileException(
                                source,
                                field.nameAt(),
                                "there is no term \""
                                        + name
                                        + "\""
                                        + SpellingSuggestion.hint(name, Term.words()));
                    }
                    words.put(term, list(source, field.value()));
                });
        return words;
    }

    private static List<String> list(String source, Json json) {
        if (!(json instanceof Json.Arr(Json.At at, List<Json> items)) || items.isEmpty()) {
            throw json.isNot(source, "a list of words");
        }
        List<String> words = new ArrayList<>();
        for (Json item : items) {
            if (!(item instanceof Json.Str(Json.At _, String word)) || word.isBlank()) {
                throw item.isNot(source, "a word");
            }
            words.add(word);
        }
        return List.copyOf(words);
    }

    /// Two sentences; empty if it is not explained.
    public String meaning(GlossaryTerm term) {
        return entry(term).meaning();
    }

    /// All that it says about a term; nothing if it is not explained.
    public GlossaryEntry entry(GlossaryTerm term) {
        return entries.getOrDefault(term, GlossaryEntry.NONE);
    }

    /// The terms that are explained, in the order of the file.
    public Set<GlossaryTerm> terms() {
        return entries.keySet();
    }

    /// The term in this language: `Schlüssel`.
    public String name(GlossaryTerm term) {
        return words.containsKey(term) ? words.get(term).getFirst() : term.word();
    }

    /// All words by which texts of this language name the term.
    public List<String> words(GlossaryTerm term) {
        return words.getOrDefault(term, List.of(term.word()));
    }

    /// Whether a person who types this looks for the term: it is the beginning of one of its words,
    /// here or in English, or of one of its other names or settings. Or it contains an error
    /// message that the entry explains.
    public boolean isFound(GlossaryTerm term, String typed) {

        return errorLength(term, typed) > 0
                || hasWord(term, typed)
                || namesAndSettings(term).anyMatch(name -> begins(name, typed));
    }

    /// The terms that a person who types this looks for. First come those that are called exactly
    /// so, then those whose name begins so, and then those with such a word of their own. Of
    /// entries with the same setting, the one with the fewest others is most about it.
    public List<GlossaryTerm> find(String typed) {
        return terms().stream()
                .filter(term -> isFound(term, typed))
                .sorted(
                        Comparator.comparingInt((GlossaryTerm term) -> -errorLength(term, typed))
                                .thenComparing(term -> !isCalled(term, typed.strip()))
                                .thenComparing(term -> !begins(name(term), typed))
                                .thenComparing(term -> !hasWord(term, typed))
                                .thenComparingInt(term ->
                                        hasWord(term, typed) ? 0 : entry(term).settings().size()))
                .toList();
    }

    /// The text to search lessons for. For a pasted error message it is the name of the term that
    /// explains the message.
    public String subjectOf(String typed) {
        return find(typed).stream()
                .limit(1)
                .filter(term -> errorLength(term, typed) > 0)
                .map(this::name)
                .findFirst()
                .orElse(typed);
    }

    /// The length of the longest error message of a term in a text; 0 for none. Only letters count,
    /// so that `NOT_ENOUGH_REPLICAS` is found in `NotEnoughReplicasException`.
    private int errorLength(GlossaryTerm term, String typed) {
        List<String> errors = entry(term).errors();
        String text = errors.isEmpty() ? "" : letters(typed);
        return errors.stream()
                .map(Glossary::letters)
                .filter(text::contains)
                .mapToInt(String::length)
                .max()
                .orElse(0);
    }

    private static String letters(String text) {
        return NO_LETTER.matcher(text).replaceAll("").toLowerCase(Locale.ROOT);
    }

    /// The other names of a term, and the names of its settings that have no entry of their own.
    public Stream<String> namesAndSettings(GlossaryTerm term) {
        GlossaryEntry entry = entry(term);
        return Stream.concat(
                entry.otherNames().stream(),
                entry.settings().stream()
                        .map(GlossaryEntry.Setting::name)
                        .filter(name -> !terms.containsKey(name)));
    }

    private static boolean begins(String name, String typed) {
        String start = typed.strip();
        return name.regionMatches(true, 0, start, 0, start.length());
    }

    private boolean isCalled(GlossaryTerm term, String name) {
        return Stream.concat(words(term).stream(), namesAndSettings(term))
                .anyMatch(name::equalsIgnoreCase);
    }

    private boolean hasWord(GlossaryTerm term, String typed) {
        Pattern wanted = Pattern.compile("(?iu)(?<![\\p{L}\\p{N}])" + Pattern.quote(typed.strip()));
        return Stream.concat(Stream.of(term.word()), words.getOrDefault(term, List.of()).stream())
                .anyMatch(word -> wanted.matcher(word).find());
    }

    /// The first mention of each explained term, in order.
    public List<Mention> mentions(String text) {
        List<Mention> found = new ArrayList<>();
        Set<GlossaryTerm> seen = new LinkedHashSet<>();
        Matcher matcher = pattern.matcher(text);
        while (matcher.find()) {
            GlossaryTerm term = terms.get(matcher.group());
            if (term != null && seen.add(term)) {
                found.add(new Mention(term, matcher.start(), matcher.end()));
            }
        }
        return found;
    }

    /// The terms in the texts of a lesson.
    public Set<GlossaryTerm> mentions(Lesson lesson) {
        Set<GlossaryTerm> found = new LinkedHashSet<>();
        lesson.chapters().stream()
                .flatMap(chapter -> chapter.steps().stream())
                .flatMap(step -> {
                    Question question = step.question();
                    return Stream.of(
                            step.narration(),
                            question == null ? "" : question.text(),
                            step.explanation(),
                            step.guidance().turn());
                })
                .forEach(text -> mentions(text).forEach(each -> found.add(each.term())));
        return found;
    }
}
