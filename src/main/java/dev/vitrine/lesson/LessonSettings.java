package dev.vitrine.lesson;

import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.ChangeableSetting.Owner;
import dev.vitrine.support.text.SpellingSuggestion;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// The settings of a lesson that can get other values, and their names. A name is that of a
/// challenge's solution: the owner, a space and the setting.
///
/// ```text
/// shop linger.ms=5                   a producer or consumer
/// orders min.insync.replicas=2       a topic
/// topic shop compression.type=zstd   a topic whose name a client with this setting has, too
/// brokers log.flush.interval.ms=10   all brokers
/// ```
public record LessonSettings(Lesson lesson) {
    private static final int CHARS_MAX = 2_000;

    private static final Pattern CHANGE =
            Pattern.compile("(\\S.*?)\\s++([\\w.-]++)\\s*+=(.*)", Pattern.DOTALL);

    /// Something in the lesson that has settings.
    public record Holder(Owner owner, String name) {
        /// `producer shop`
        String text() {
            return owner == Owner.BROKERS
                    ? "the brokers"
                    : owner.name().toLowerCase(Locale.ROOT) + " " + name;
        }
    }

    /// Producers, consumers, topics, what only a challenge can change, and the brokers.
    public List<Holder> holders() {
        Set<Holder> all = new LinkedHashSet<>();
        for (Action each : lesson.actions()) {
            switch (each instanceof Action.Unawaited(var request) ? request : each) {
                case Action.StartProducer(var plan) ->
                        all.add(new Holder(Owner.PRODUCER, plan.name()));
                case Action.StartConsumer(var plan) ->
                        all.add(new Holder(Owner.CONSUMER, plan.name()));
                case Action.CreateTopic(var topic) ->
                        all.add(new Holder(Owner.TOPIC, topic.name()));
                case Action.Administrative _,
                        Action.Unawaited _,
                        Action.OfRunningClient _,
                        Action.OfTable _,
                        Action.OfProgram _,
                        Action.Settle _,
                        Action.AddBroker _,
                        Action.Command _,
                        Action.Break _,
                        Action.Time _ -> {}
            }
        }
        Challenge challenge = lesson.challenge();
        if (challenge != null) {
            challenge.mayChange().forEach(each -> all.add(new Holder(each.owner(), each.name())));
        }
        all.add(new Holder(Owner.BROKERS, ChangeableSetting.ALL_BROKERS));
        return all.stream().sorted(Comparator.comparing(Holder::owner)).toList();
    }

    /// The names of the settings of an owner.
    public static SortedSet<String> settingsOf(Owner owner) {
        SortedSet<String> all = new TreeSet<>(ChangeableSetting.settingsOf(owner));
        if (owner == Owner.TOPIC) {
            all.add(ChangeableSetting.REPLICATION_FACTOR);
        }
        // Vitrine finds a client and its records by these.
        all.removeIf(each -> each.equals("client.id") || each.endsWith("serializer"));
        return all;
    }

    /// Reads a setting with several values: `shop linger.ms=0,5,50`.
    ///
    /// @throws WorkloadException with one sentence if the lesson has no such setting, or the
    ///   setting cannot have one of the values
    public ChangeableSetting parse(String text) {
        return parse(text, LessonSettings::values);
    }

    /// The values in a list. Commas separate them, or semicolons if it has any.
    public static List<String> values(String list) {
        return Stream.of(list.split(list.contains(";") ? ";" : ",", -1))
                .map(String::strip)
                .toList();
    }

    ChangeableSetting parse(String text, Function<String, List<String>> toValues) {
        Matcher parts = CHANGE.matcher(text.strip());
        if (text.length() > CHARS_MAX || !parts.matches()) {
            throw new WorkloadException(
                    "name a client, a topic or \"brokers\", then a setting and its value, as in"
                            + " \"shop linger.ms=5\"");
        }
        String setting = parts.group(2);
        return checked(
                holder(parts.group(1), setting), setting, toValues.apply(parts.group(3).strip()));
    }

    /// A setting with values that it can have in this lesson.
    ///
    /// @throws WorkloadException with one sentence if there is no such setting, or it cannot have
    ///   one of the values
    public ChangeableSetting checked(Holder holder, String setting, List<String> values) {
        SortedSet<String> known = settingsOf(holder.owner());
        if (!known.contains(setting)) {
            throw noSetting(List.of(holder), setting);
        }
        ChangeableSetting read =
                new ChangeableSetting(holder.owner(), holder.name(), setting, values);
        for (String value : values) {
            if (value.isEmpty()) {
                throw new WorkloadException("a value of " + setting + " is missing");
            }
            if (!value.equals(ChangeableSetting.DEFAULT) || !hasDefault(read)) {
                read.check(value, lesson.topology().brokers());
            }
            new SettingChange(read, value).applyTo(lesson);
        }
        return read;
    }

    private boolean hasDefault(ChangeableSetting setting) {
        return setting.owner() == Owner.BROKERS
                || (setting.owner() == Owner.TOPIC && !lesson.isChallenge());
    }

    private Holder holder(String name, String setting) {
        List<Holder> all = holders();
        List<Holder> named =
                all.stream()
                        .filter(each -> each.name().equals(name) || each.text().equals(name))
                        .toList();
        if (named.isEmpty()) {
            throw new WorkloadException(
                    "the lesson has no client or topic \""
                            + name
                            + "\""
                            + SpellingSuggestion.hint(
                                    name, all.stream().map(Holder::name).distinct().toList()));
        }
        return named.stream()
                .filter(each -> settingsOf(each.owner()).contains(setting))
                .findFirst()
                .orElseThrow(() -> noSetting(named, setting));
    }

    private static WorkloadException noSetting(List<Holder> holders, String setting) {
        List<String> known = new ArrayList<>();
        holders.forEach(each -> known.addAll(settingsOf(each.owner())));
        return new WorkloadException(
                "\""
                        + setting
                        + "\" is no setting of "
                        + holders.getFirst().text()
                        + " that can be changed"
                        + SpellingSuggestion.guess(setting, known));
    }
}
