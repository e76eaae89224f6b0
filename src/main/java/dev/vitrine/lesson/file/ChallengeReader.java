package dev.vitrine.lesson.file;

import dev.vitrine.config.Settings;
import dev.vitrine.config.TopicSettings;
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
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.lesson.json.SpellingSuggestion;
import dev.vitrine.workload.ConsumerPlan;
import dev.vitrine.workload.ProducerPlan;
import dev.vitrine.workload.WorkloadException;

import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;

import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/// Reads what a challenge has in place of chapters.
final class ChallengeReader {
    private final String source;
    private final ActionReader actions;
    private final StepReader steps;

    ChallengeReader(String source, ActionReader actions, StepReader steps) {
        this.source = source;
        this.actions = actions;
        this.steps = steps;
    }

    Challenge challenge(Json json, Topology topology, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.CHALLENGE, json);
        Map<String, ChangeableSetting> mayChange = new LinkedHashMap<>();
        for (Json each : fields.list("mayChange")) {
            ChangeableSetting read = setting(each, topology, symbols);
            if (mayChange.put(read.key(), read) != null) {
                throw new LessonFileException(
                        source, each.at(), "\"" + read.key() + "\" is in the list twice");
            }
        }
        return new Challenge(
                List.copyOf(mayChange.values()),
                fields.texts("hints"),
                solution(fields, mayChange, topology),
                fields.text("success", ""));
    }

    // ---- what may be changed -------------------------------------------------------------------

    private ChangeableSetting setting(Json json, Topology topology, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.CHANGEABLE, json);
        String kind = fields.chosen();
        Owner owner = Owner.valueOf(kind.toUpperCase(Locale.ROOT));
        String name = fields.existingName(kind, kind, names(owner, topology, symbols));
        String setting = fields.text("setting");
        Collection<String> known = settings(owner);
        if (!known.contains(setting)) {
            throw fields.wrong(
                    "setting",
                    "a "
                            + kind
                            + " has no setting \""
                            + setting
                            + "\""
                            + (known.size() == 1
                                    ? "; it has " + known.iterator().next()
                                    : SpellingSuggestion.to(setting, known)
                                            .map(near -> "; did you mean \"" + near + "\"?")
                                            .orElse("")));
        }
        ChangeableSetting read =
                new ChangeableSetting(owner, name, setting, fields.scalars("values"));
        read.values().forEach(value -> check(read, value, topology, fields, "values"));
        return read;
    }

    /// Only clients that run from the start can be changed before the test.
    private static Collection<String> names(Owner owner, Topology topology, SymbolTable symbols) {
        return switch (owner) {
            case PRODUCER ->
                    topology.clients().producers().stream()
                            .map(each -> each.plan().name())
                            .toList();
            case CONSUMER ->
                    topology.clients().consumers().stream()
                            .map(each -> each.plan().name())
                            .toList();
            case TOPIC -> symbols.partitions().keySet();
            case PARTITION -> partitions(symbols);
            case GROUP -> symbols.groups();
        };
    }

    private static List<String> partitions(SymbolTable symbols) {
        List<String> all = new ArrayList<>();
        symbols.partitions()
                .forEach((topic, count) -> {
                    for (int number = 0; number < count; number++) {
                        all.add(topic + "-" + number);
                    }
                });
        return all;
    }

    private static Collection<String> settings(Owner owner) {
        return switch (owner) {
            case PRODUCER ->
                    with(
                            ProducerConfig.configNames(),
                            ChangeableSetting.ACKS,
                            ChangeableSetting.KEYS);
            case CONSUMER -> with(ConsumerConfig.configNames(), ChangeableSetting.COMMIT);
            case TOPIC -> with(TopicSettings.ALL.keySet(), ChangeableSetting.PARTITIONS);
            case PARTITION -> List.of(ChangeableSetting.REPLICAS);
            case GROUP -> List.of(ChangeableSetting.CONSUMERS);
        };
    }

    private static Set<String> with(Collection<String> names, String... more) {
        Set<String> all = new TreeSet<>(names);
        all.addAll(List.of(more));
        return all;
    }

    /// Checks that the owner of a setting can have a value.
    ///
    /// @param field the field that has the value, for the error message
    private static void check(
            ChangeableSetting setting,
            String value,
            Topology topology,
            SchemaFields fields,
            String field) {
        try {
            switch (setting.owner()) {
                case PRODUCER -> setting.in(ProducerPlan.of(setting.name(), "any"), value);
                case CONSUMER -> setting.in(ConsumerPlan.of(setting.name(), "any", "any"), value);
                case GROUP -> ChangeableSetting.number(value);
                case TOPIC -> {
                    if (setting.setting().equals(ChangeableSetting.PARTITIONS)) {
                        ChangeableSetting.number(value);
                    } else {
                        Settings.ofTopic(
                                Map.of(setting.setting(), value), Settings.ofBroker(Map.of()));
                    }
                }
                case PARTITION -> {
                    List<Integer> brokers = ChangeableSetting.brokers(value);
                    if (brokers.isEmpty()
                            || new TreeSet<>(brokers).size() < brokers.size()
                            || brokers.stream().anyMatch(each -> each > topology.brokers())) {
                        throw new WorkloadException(
                                "\""
                                        + value
                                        + "\" must list different brokers from 1 to "
                                        + topology.brokers());
                    }
                }
            }
        } catch (WorkloadException | IllegalArgumentException e) {
            throw fields.wrong(field, String.valueOf(e.getMessage()));
        }
    }

    private Map<String, String> solution(
            SchemaFields fields, Map<String, ChangeableSetting> mayChange, Topology topology) {
        Map<String, String> solution = new LinkedHashMap<>();
        if (fields.has("solution")) {
            solution.putAll(ChallengeSolution.read(source, fields.required("solution"), mayChange));
            solution.forEach((key, value) -> {
                ChangeableSetting setting = mayChange.get(key);
                if (setting != null) {
                    check(setting, value, topology, fields, "solution");
                }
            });
        }
        return solution;
    }

    // ---- the test ------------------------------------------------------------------------------

    Chapter test(Json json, SymbolTable symbols) {
        SchemaFields fields = SchemaFields.of(source, ObjectSchema.CHALLENGE, json);
        List<Json> all = fields.list("test");
        actions.collectNamesOfSteps(all, symbols);
        symbols.lets().put(Challenge.CHANGES, Value.Type.NUMBER);
        List<Step> read = new ArrayList<>();
        for (Json each : all) {
            // A step of a test has fewer fields than one of a lesson.
            SchemaFields.of(source, ObjectSchema.TEST_STEP, each);
            Step step = steps.step("1." + (read.size() + 1), each, symbols);
            for (Action action : step.actions()) {
                if (action instanceof Action.Time) {
                    throw new LessonFileException(
                            source, each.at(), "a test does not change the cluster's time");
                }
            }
            if (step.expectations().stream().anyMatch(fact -> fact.when() == When.EVENTUALLY)) {
                throw new LessonFileException(
                        source,
                        each.at(),
                        "a test checks its facts when the cluster has settled; use \"now\" instead"
                                + " of \"eventually\"");
            }
            read.add(step);
        }
        if (read.stream().map(Step::expectations).allMatch(List<Expectation>::isEmpty)) {
            throw fields.wrong("test", "a test needs at least one fact in \"expect\"");
        }
        return new Chapter(fields.text("about"), List.of(), List.copyOf(read));
    }
}
