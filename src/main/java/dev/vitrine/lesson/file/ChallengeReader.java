package dev.vitrine.lesson.file;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.ChangeableSetting.Owner;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Expectation.When;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.expression.SymbolTable;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.support.text.SpellingSuggestion;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/// Reads what a challenge has in place of chapters.
final class ChallengeReader {
    private final String source;
    private final SymbolTable symbols;
    private final Topology topology;

    /// The number of partitions of each topic that is there before the test.
    private final Map<String, Integer> topics;

    /// The groups that are there before the test.
    private final List<String> groups;

    /// The settings that were read, by their keys.
    private final Map<String, ChangeableSetting> mayChange = new LinkedHashMap<>();

    ChallengeReader(String source, SymbolTable symbols, Topology topology) {
        this.source = source;
        this.symbols = symbols;
        this.topology = topology;
        this.topics = new LinkedHashMap<>(symbols.partitions());
        this.groups = List.copyOf(symbols.groups());
    }

    /// After [#test], because a text can refer to what the test starts.
    Challenge challenge(SchemaFields fields, StepReader steps) {
        ReferenceReader marked = steps.referenceReader();
        String success = marked.text(fields, "success", true);
        return new Challenge(
                fields.parts("mayChange", this::setting),
                fields.texts("hints"),
                values(fields, "solution"),
                success,
                marked.references());
    }

    // ---- what may be changed -------------------------------------------------------------------

    ChangeableSetting setting(SchemaFields fields) {
        String kind = fields.chosen();
        Owner owner = Owner.valueOf(kind.toUpperCase(Locale.ROOT));
        String name = fields.existingName(kind, kind, names(owner));
        String setting = fields.text("setting");
        Collection<String> known = ChangeableSetting.settingsOf(owner);
        if (!known.contains(setting)) {
            String hint =
                    known.size() == 1
                            ? "; it has " + known.iterator().next()
                            : SpellingSuggestion.guess(setting, known);
            throw fields.wrong(
                    "setting", "a " + kind + " has no setting \"" + setting + "\"" + hint);
        }
        ChangeableSetting read =
                new ChangeableSetting(owner, name, setting, fields.texts("values"));
        read.values()
                .forEach(value ->
                        fields.check("values", () -> read.check(value, topology.brokers())));
        if (mayChange.put(read.key(), read) != null) {
            throw fields.wrong("\"" + read.key() + "\" is in the list twice");
        }
        return read;
    }

    /// Only clients that run from the start can be changed before the test.
    private Collection<String> names(Owner owner) {
        return switch (owner) {
            case PRODUCER ->
                    topology.clients().producers().stream()
                            .map(each -> each.plan().name())
                            .toList();
            case CONSUMER ->
                    topology.clients().consumers().stream()
                            .map(each -> each.plan().name())
                            .toList();
            case TOPIC -> topics.keySet();
            case PARTITION -> partitions();
            case GROUP -> groups;
            case BROKERS -> List.of();
        };
    }

    private List<String> partitions() {
        List<String> all = new ArrayList<>();
        topics.forEach((topic, count) -> {
            for (int number = 0; number < count; number++) {
                all.add(topic + "-" + number);
            }
        });
        return all;
    }

    /// Values for the settings that were read; none without the field.
    Map<String, String> values(SchemaFields fields, String name) {
        if (!fields.has(name)) {
            return Map.of();
        }
        Map<String, String> solution =
                ChallengeSolution.read(source, fields.required(name), mayChange);
        solution.forEach((key, value) -> {
            ChangeableSetting setting = Objects.requireNonNull(mayChange.get(key));
            fields.check(name, () -> setting.check(value, topology.brokers()));
        });
        return solution;
    }

    // ---- the test ------------------------------------------------------------------------------

    Chapter test(SchemaFields fields, ActionReader actions, StepReader steps) {
        actions.collectNames(fields.list("test"));
        symbols.lets().put(Challenge.CHANGES, Value.Type.NUMBER);
        List<Step> read = fields.numberedParts("test", (step, place) -> step(step, place, steps));
        if (read.stream().map(Step::expectations).allMatch(List<Expectation>::isEmpty)) {
            throw fields.wrong("test", "a test needs at least one fact in \"expect\"");
        }
        return new Chapter(fields.text("about"), List.of(), read);
    }

    private static Step step(SchemaFields fields, int place, StepReader steps) {
        // A step of a test has fewer fields than one of a lesson.
        Step step = steps.step(fields.as(LessonSchema.STEP), "1." + place);
        if (step.actions().stream().anyMatch(Action.Time.class::isInstance)) {
            throw fields.wrong("a test does not change the cluster's time");
        }
        if (step.expectations().stream().anyMatch(fact -> fact.when() == When.EVENTUALLY)) {
            throw fields.wrong(
                    "a test checks its facts when the cluster has settled; use \"now\" instead"
                            + " of \"eventually\"");
        }
        return step;
    }
}
