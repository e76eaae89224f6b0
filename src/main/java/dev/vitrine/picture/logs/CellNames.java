package dev.vitrine.picture.logs;

import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.run.RecordRow;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Chooses the labels for the cells of one row. The records of a lesson have short names. Records
/// of external clients often have the same key or begin alike, so their cells show the words in
/// which they differ: `Ann` and `Ben` for two orders in JSON, `kafka 1` and `kafka 2` for two
/// counts.
///
/// @param lines the labels for cells with one line. A record without an entry keeps its usual text
/// @param keys the upper labels for cells with two lines; `values` has the lower labels
record CellNames(
        Map<RecordRow, String> lines, Map<RecordRow, String> keys, Map<RecordRow, String> values) {
    static final CellNames NONE = new CellNames(Map.of(), Map.of(), Map.of());

    /// The padding in a cell, for both sides together.
    private static final double SPACING = 3;

    /// Matches a name that ends in a number or an id. The group is the number without its leading
    /// zeros, or an id such as `a91f`.
    private static final Pattern NUMBERED =
            Pattern.compile(
                    ".{1,80}[-_.](?:0*(?=\\d{2,12}$))?(\\d{2,12}|(?=[a-zA-Z]*\\d)\\p{Alnum}{3,12})");

    private static final String SEPARATORS = "-_./";

    /// If this text fits into a cell, the label continues after the first word that differs.
    private static final String WIDE = "0".repeat(12);

    /// @param width the width of a cell
    /// @param isTall whether two lines fit into a cell
    /// @param otherKeys the keys that other rows of the topic may have
    static CellNames of(
            List<Cell> cells,
            double width,
            boolean isTall,
            List<String> otherKeys,
            TextMeasure measure) {
        List<RecordRow> records = new ArrayList<>();
        for (Cell cell : cells) {
            RecordRow record = cell.record();
            if (record != null
                    && record.isFromOutside()
                    && !cell.isTombstone()
                    && !RecordText.isCopy(record)) {
                records.add(record);
            }
        }
        DistinctTexts small = shortener(width - SPACING, TextStyle.SMALL, measure);
        Map<RecordRow, String> own = withoutSharedStart(cells, otherKeys, width, measure);
        own.putAll(alike(cells, width, small, measure));
        // Shorten all keys of a topic alike, as soon as one would touch the edges of its cell.
        boolean areCut =
                otherKeys.stream()
                        .anyMatch(key ->
                                NUMBERED.matcher(key).matches()
                                        && measure.width(key, TextStyle.SMALL) + CellLabel.SPACING
                                                > width);
        own.putAll(numbered(cells, areCut ? otherKeys : List.of(), small));
        Map<RecordRow, String> lines = new LinkedHashMap<>(own);
        lines.putAll(names(records, Name::ofLine, small));
        if (!isTall) {
            return new CellNames(lines, Map.of(), Map.of());
        }
        List<RecordRow> keyed = records.stream().filter(RecordText::hasKey).toList();
        Map<RecordRow, String> keys = new LinkedHashMap<>(own);
        keys.putAll(names(keyed, Name::ofKey, small));
        DistinctTexts body = shortener(width - CellLabel.SPACING - 1, TextStyle.BODY, measure);
        return new CellNames(lines, keys, names(keyed, Name::ofValue, body));
    }

    /// Labels without the common prefix, for a lesson's records with names such as `tenant-acme`
    /// and `tenant-globex`. Empty unless one of the names is too long.
    private static Map<RecordRow, String> withoutSharedStart(
            List<Cell> cells, List<String> otherKeys, double width, TextMeasure measure) {
        Map<RecordRow, String> names = new LinkedHashMap<>();
        for (Cell cell : cells) {
            RecordRow record = cell.record();
            if (record != null && record.id() != null && !cell.isDuplicate()) {
                names.put(record, cell.text());
            }
        }
        TreeSet<String> all = new TreeSet<>(otherKeys);
        all.addAll(names.values());
        // The names are sorted, so all have the common prefix of the first and the last.
        int start = all.size() < 2 ? 0 : sharedWords(all.first(), all.last());
        if (start == 0
                || all.stream()
                        .allMatch(name -> CellLabel.of(name, width, measure).text().equals(name))) {
            names.clear();
        }
        names.replaceAll((_, name) -> "…" + name.substring(start));
        return names;
    }

    /// The length of the common prefix of two texts, up to and including its last separator. The
    /// prefix is never a whole text.
    private static int sharedWords(String one, String other) {
        int length = 0;
        int most = Math.min(one.length(), other.length()) - 1;
        for (int i = 0; i < most && one.charAt(i) == other.charAt(i); i++) {
            length = SEPARATORS.indexOf(one.charAt(i)) < 0 ? length : i + 1;
        }
        return length;
    }

    /// Distinct labels for a lesson's records whose names would be cut to the same beginning, such
    /// as `cust-1041` and `cust-2177`.
    private static Map<RecordRow, String> alike(
            List<Cell> cells, double width, DistinctTexts shortener, TextMeasure measure) {
        Map<String, List<RecordRow>> byLabel = new LinkedHashMap<>();
        for (Cell cell : cells) {
            RecordRow record = cell.record();
            if (record != null && record.id() != null && !cell.isDuplicate()) {
                byLabel.computeIfAbsent(
                                CellLabel.of(cell.text(), width, measure).text(),
                                _ -> new ArrayList<>())
                        .add(record);
            }
        }
        Map<RecordRow, String> names = new LinkedHashMap<>();
        for (List<RecordRow> records : byLabel.values()) {
            List<String> texts = records.stream().map(RecordText::onCell).distinct().toList();
            if (texts.size() > 1) {
                Map<String, String> shortened = shortener.of(texts);
                records.forEach(each ->
                        names.put(each, shortened.getOrDefault(RecordText.onCell(each), "")));
            }
        }
        return names;
    }

    /// Labels with only the number, for a lesson's records whose name is too long and ends in one,
    /// such as `acct-1013`. The number says more than the beginning, even if a row has only one
    /// such name. Empty if two names would get the same label.
    private static Map<RecordRow, String> numbered(
            List<Cell> cells, List<String> cutKeys, DistinctTexts shortener) {
        Map<RecordRow, String> names = new LinkedHashMap<>();
        Map<String, String> wholes = new HashMap<>();
        for (Cell cell : cells) {
            RecordRow record = cell.record();
            Matcher number = NUMBERED.matcher(cell.text());
            if (record == null
                    || record.id() == null
                    || (shortener.fits(cell.text()) && !cutKeys.contains(cell.text()))
                    || !number.matches()) {
                continue;
            }
            for (String name : List.of("…" + number.group(1), number.group(1))) {
                if (shortener.fits(name)) {
                    if (!wholes.computeIfAbsent(name, _ -> cell.text()).equals(cell.text())) {
                        return Map.of();
                    }
                    names.put(record, name);
                    break;
                }
            }
        }
        return names;
    }

    private static DistinctTexts shortener(double room, TextStyle style, TextMeasure measure) {
        return new DistinctTexts(room, letter -> measure.width(letter, style));
    }

    private static Map<RecordRow, String> names(
            List<RecordRow> records, Function<RecordRow, Name> nameOf, DistinctTexts shortener) {
        List<Name> all = records.stream().map(nameOf).toList();
        tellApart(all, 0);
        Map<RecordRow, String> names = new LinkedHashMap<>();
        all.forEach(name -> names.put(name.record, name.text(shortener)));
        List<Name> tooLong =
                all.stream()
                        .filter(name -> name.telling.size() > 1 && !shortener.fits(WIDE))
                        .filter(name -> !shortener.fits(name.text(shortener)))
                        .toList();
        if (!rename(tooLong, name -> name.initial() + "…" + name.last(), names, shortener)) {
            rename(tooLong, Name::last, names, shortener);
        }
        Map<String, String> shortened = shortener.of(names.values());
        names.replaceAll((_, name) -> shortened.getOrDefault(name, name));
        return names;
    }

    /// Replaces the labels of some records, if all new labels fit and the number of distinct labels
    /// stays the same.
    ///
    /// @return whether it replaced them
    private static boolean rename(
            List<Name> some,
            Function<Name, String> text,
            Map<RecordRow, String> names,
            DistinctTexts shortener) {
        Map<RecordRow, String> next = new LinkedHashMap<>(names);
        some.forEach(name -> next.put(name.record, text.apply(name)));
        boolean works =
                some.stream().map(text).allMatch(shortener::fits)
                        && new HashSet<>(next.values()).size()
                                == new HashSet<>(names.values()).size();
        if (works) {
            names.putAll(next);
        }
        return works;
    }

    /// Adds to each name the indexes of the words that distinguish it from the others.
    ///
    /// @param alike names that have the same words before the index `from`
    private static void tellApart(List<Name> alike, int from) {
        int longest = alike.stream().mapToInt(name -> name.words.size()).max().orElse(0);
        for (int at = from; at < longest && alike.size() > 1; at++) {
            Map<String, List<Name>> byWord = new LinkedHashMap<>();
            for (Name name : alike) {
                String word = at < name.words.size() ? name.words.get(at) : "";
                byWord.computeIfAbsent(word, _ -> new ArrayList<>()).add(name);
            }
            if (byWord.size() > 1) {
                int next = at + 1;
                byWord.forEach((word, same) -> {
                    if (!word.isEmpty()) {
                        same.forEach(name -> name.telling.add(next - 1));
                        tellApart(same, next);
                    }
                });
                return;
            }
        }
    }

    /// A record's text, split into words.
    ///
    /// @param whole the full text, shown if it fits
    /// @param hasKey whether the first word is a key, which stays if it fits
    /// @param telling the indexes of the words that distinguish the record from others
    private record Name(
            RecordRow record,
            String whole,
            List<String> words,
            boolean hasKey,
            List<Integer> telling) {
        static Name ofKey(RecordRow record) {
            String key = RecordText.onCell(record);
            return new Name(record, key, List.of(key), true, new ArrayList<>());
        }

        static Name ofValue(RecordRow record) {
            String value = RecordText.withoutType(record.value());
            return new Name(record, value, RecordText.words(record), false, new ArrayList<>());
        }

        static Name ofLine(RecordRow record) {
            Name value = ofValue(record);
            if (!RecordText.hasKey(record)) {
                return value;
            }
            String key = RecordText.onCell(record);
            List<String> words = new ArrayList<>(value.words);
            words.addFirst(key);
            return new Name(record, key + " " + value.whole, words, true, new ArrayList<>());
        }

        /// The first letter of the first distinguishing word.
        String initial() {
            return Character.toString(words.get(telling.getFirst()).codePointAt(0));
        }

        /// The last distinguishing word.
        String last() {
            return words.get(telling.getLast());
        }

        String text(DistinctTexts shortener) {
            if (shortener.fits(whole)) {
                return whole;
            }
            int first = telling.isEmpty() ? 0 : telling.getFirst();
            String rest = String.join(" ", words.subList(first, words.size()));
            String brief = rest;
            if (!shortener.fits(rest) && !shortener.fits(WIDE)) {
                brief =
                        telling.isEmpty()
                                ? words.getFirst()
                                : String.join(" ", telling.stream().map(words::get).toList());
            }
            String keyed = words.getFirst() + " " + brief;
            return hasKey && first > 0 && shortener.fits(keyed) ? keyed : brief;
        }
    }

    /// The text of a cell with one line.
    String line(Cell cell) {
        return of(lines, cell.record(), cell.text());
    }

    /// The upper of two lines.
    String key(Cell cell) {
        return of(keys, cell.record(), cell.text());
    }

    /// The lower of two lines; empty for none.
    String value(Cell cell) {
        RecordRow record = cell.record();
        if (record == null) {
            return "";
        }
        String name = values.get(record);
        return name == null ? RecordText.belowKey(record) : name;
    }

    private static String of(
            Map<RecordRow, String> names, @Nullable RecordRow record, String otherwise) {
        return record == null || names.isEmpty()
                ? otherwise
                : names.getOrDefault(record, otherwise);
    }
}
