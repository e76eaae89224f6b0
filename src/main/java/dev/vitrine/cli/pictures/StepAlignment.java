package dev.vitrine.cli.pictures;

import dev.vitrine.ui.still.PictureText;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Says which kept step each step of a new run is, after steps were inserted or removed. Like a
/// diff, it keeps the order of the steps, and chooses the pairs whose texts are the most similar.
final class StepAlignment {
    /// Nothing is aligned: each picture belongs to the kept one with its name.
    static final StepAlignment NONE = new StepAlignment(Map.of(), Map.of(), Map.of());

    /// The alignment compares each step with each kept step. A longer lesson is not aligned.
    private static final int STEPS_MAX = 1_000;

    /// The words count more than the stage, because an inserted action changes all later stages.
    private static final double WORDS_WEIGHT = 8;

    private static final double STAGE_WEIGHT = 2;

    /// Decides between pairs that are equally similar.
    private static final double SAME_NUMBER_WEIGHT = 0.01;

    private static final Pattern NAME = Pattern.compile("(\\d{1,9})\\.(\\d{1,9})(-[a-z]+|)");

    private record Position(int chapter, int step) {
        static final Comparator<Position> ORDER =
                Comparator.comparingInt(Position::chapter).thenComparingInt(Position::step);

        /// Empty for a picture that belongs to no step.
        static Optional<Position> of(String picture) {
            Matcher name = NAME.matcher(picture);
            return name.matches()
                    ? Optional.of(
                            new Position(
                                    Integer.parseInt(name.group(1)),
                                    Integer.parseInt(name.group(2))))
                    : Optional.empty();
        }

        String number() {
            return chapter + "." + step;
        }
    }

    /// @param texts by the end of their pictures' names: `-ask`, `-before` or nothing
    private record Step(Position position, SortedMap<String, PictureText> texts) {
        /// The first line that its student reads.
        String quote() {
            return List.of("-ask", "-before", "").stream()
                    .filter(name -> texts.containsKey(name))
                    .map(name -> texts.get(name))
                    .flatMap(text -> text.words().stream())
                    .findFirst()
                    .map(line -> " (\"" + line + "\")")
                    .orElse("");
        }
    }

    /// The kept step of each new step that has one, in their order.
    private final Map<Position, Position> pairs;

    private final Map<Position, Step> inserted;
    private final Map<Position, Step> removed;

    private StepAlignment(
            Map<Position, Position> pairs,
            Map<Position, Step> inserted,
            Map<Position, Step> removed) {
        this.pairs = pairs;
        this.inserted = inserted;
        this.removed = removed;
    }

    /// Both maps have the texts by the names of their pictures.
    static StepAlignment of(Map<String, PictureText> keptTexts, Map<String, PictureText> newTexts) {
        List<Step> kept = steps(keptTexts);
        List<Step> taken = steps(newTexts);
        if (kept.isEmpty() || Math.max(kept.size(), taken.size()) > STEPS_MAX) {
            return NONE;
        }
        // The best sum of similarities for the steps from i and j on.
        double[][] best = new double[kept.size() + 1][taken.size() + 1];
        for (int i = kept.size() - 1; i >= 0; i--) {
            for (int j = taken.size() - 1; j >= 0; j--) {
                best[i][j] =
                        Math.max(
                                best[i + 1][j + 1] + similarity(kept.get(i), taken.get(j)),
                                Math.max(best[i + 1][j], best[i][j + 1]));
            }
        }
        StepAlignment found =
                new StepAlignment(new LinkedHashMap<>(), new HashMap<>(), new HashMap<>());
        int i = 0;
        int j = 0;
        while (i < kept.size() || j < taken.size()) {
            if (i < kept.size()
                    && j < taken.size()
                    && best[i + 1][j + 1] + similarity(kept.get(i), taken.get(j)) >= best[i][j]) {
                found.pairs.put(taken.get(j++).position, kept.get(i++).position);
            } else if (j == taken.size() || (i < kept.size() && best[i + 1][j] >= best[i][j + 1])) {
                found.removed.put(kept.get(i).position, kept.get(i++));
            } else {
                found.inserted.put(taken.get(j).position, taken.get(j++));
            }
        }
        return found;
    }

    private static List<Step> steps(Map<String, PictureText> texts) {
        SortedMap<Position, Step> all = new TreeMap<>(Position.ORDER);
        texts.forEach((name, text) ->
                Position.of(name)
                        .map(at -> all.computeIfAbsent(at, _ -> new Step(at, new TreeMap<>())))
                        .ifPresent(step -> step.texts.put(suffix(name), text)));
        return List.copyOf(all.values());
    }

    private static String suffix(String picture) {
        return picture.replaceFirst("[\\d.]+", "");
    }

    /// Always positive, so that a step whose words were all changed still has its pair.
    private static double similarity(Step kept, Step taken) {
        double sum = 0;
        for (Map.Entry<String, PictureText> each : kept.texts.entrySet()) {
            PictureText other = taken.texts.get(each.getKey());
            if (other != null) {
                sum +=
                        1
                                + WORDS_WEIGHT * commonShare(each.getValue().words(), other.words())
                                + STAGE_WEIGHT
                                        * commonShare(each.getValue().stage(), other.stage());
            }
        }
        return 1 + sum + (kept.position.equals(taken.position) ? SAME_NUMBER_WEIGHT : 0);
    }

    /// From 0 to 1.
    private static double commonShare(List<String> one, List<String> other) {
        if (one.equals(other)) {
            return 1;
        }
        Set<String> lines = new HashSet<>(one);
        return other.stream().distinct().filter(lines::contains).count()
                / (double) Math.max(one.size(), other.size());
    }

    /// Whether a step is new, was removed or has another number.
    boolean hasEdits() {
        return !inserted.isEmpty() || !removed.isEmpty() || !renumbering().isEmpty();
    }

    /// The name of the kept picture for a new one; empty if its step is new.
    Optional<String> keptName(String picture) {
        Position at = Position.of(picture).orElse(null);
        if (at == null) {
            return Optional.of(picture);
        }
        return inserted.containsKey(at)
                ? Optional.empty()
                : Optional.of(pairs.getOrDefault(at, at).number() + suffix(picture));
    }

    /// `Step 1.1 is new ("It is morning.")`, for a picture of the new run.
    Optional<String> insertion(String picture) {
        return Position.of(picture)
                .map(inserted::get)
                .map(step -> "Step " + step.position.number() + " is new" + step.quote());
    }

    /// `Step 1.1 was removed ("It is morning.")`, for a kept picture.
    Optional<String> removal(String picture) {
        return Position.of(picture)
                .map(removed::get)
                .map(step -> "Step " + step.position.number() + " was removed" + step.quote());
    }

    /// A sentence for each row of steps that have moved together.
    List<String> renumbering() {
        Map<Integer, List<Map.Entry<Position, Position>>> rows = new LinkedHashMap<>();
        int row = 0;
        List<Integer> before = List.of();
        for (Map.Entry<Position, Position> pair : pairs.entrySet()) {
            Position now = pair.getKey();
            Position kept = pair.getValue();
            List<Integer> shift = List.of(kept.chapter, now.chapter, now.step - kept.step);
            row += shift.equals(before) ? 0 : 1;
            before = shift;
            if (!now.equals(kept)) {
                rows.computeIfAbsent(row, _ -> new ArrayList<>()).add(pair);
            }
        }
        return rows.values().stream().map(StepAlignment::sentence).toList();
    }

    private static String sentence(List<Map.Entry<Position, Position>> row) {
        Map.Entry<Position, Position> first = row.getFirst();
        Map.Entry<Position, Position> last = row.getLast();
        return row.size() == 1
                ? "Step %s is now %s.".formatted(first.getValue().number(), first.getKey().number())
                : "Steps %s to %s are now %s to %s."
                        .formatted(
                                first.getValue().number(),
                                last.getValue().number(),
                                first.getKey().number(),
                                last.getKey().number());
    }
}
