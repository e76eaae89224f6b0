package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.ChangeableSetting.Owner;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonSettings;
import dev.vitrine.lesson.LessonSettings.Holder;

import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/// Lists the settings of a lesson that the user can vary, and validates the values that the user
/// enters.
///
/// @param valuesMax the maximum number of values to compare; at least two
public record SettingOffer(Lesson lesson, int valuesMax) {
    private record Suggestion(Owner owner, String setting, String values) {}

    private static final List<Suggestion> SUGGESTIONS =
            List.of(
                    new Suggestion(Owner.PRODUCER, "acks", "all,1"),
                    new Suggestion(Owner.PRODUCER, "linger.ms", "0,5,50,500"),
                    new Suggestion(Owner.PRODUCER, "batch.size", "256,1024,16384"),
                    new Suggestion(Owner.PRODUCER, "compression.type", "none,lz4,gzip"),
                    new Suggestion(Owner.CONSUMER, "auto.offset.reset", "earliest,latest"),
                    new Suggestion(Owner.CONSUMER, "max.poll.records", "1,10,500"),
                    new Suggestion(Owner.CONSUMER, "fetch.min.bytes", "1,1000,100000"),
                    new Suggestion(Owner.TOPIC, "min.insync.replicas", "1,2"),
                    new Suggestion(Owner.TOPIC, "partitions", "1,3,6"),
                    new Suggestion(Owner.TOPIC, "unclean.leader.election.enable", "false,true"),
                    new Suggestion(Owner.TOPIC, "compression.type", "producer,gzip"),
                    new Suggestion(Owner.BROKERS, "replica.lag.time.max.ms", "3000,30000"),
                    new Suggestion(Owner.BROKERS, "auto.leader.rebalance.enable", "true,false"));

    /// The owners of settings in the lesson. Owners that the lesson measures come first.
    public List<Holder> holders() {
        return new LessonSettings(lesson)
                .holders().stream()
                        .sorted(Comparator.comparing(each -> !isMeasured(each)))
                        .toList();
    }

    private boolean isMeasured(Holder holder) {
        return lesson.measures().stream()
                .anyMatch(each -> each.value().expression().names(holder.name()));
    }

    /// The holder's label, such as `Producer shop`.
    public static String nameOf(Holder holder) {
        return switch (holder.owner()) {
            case PRODUCER -> say("Producer %s", holder.name());
            case CONSUMER -> say("Consumer %s", holder.name());
            case TOPIC -> say("Topic %s", holder.name());
            case PARTITION -> say("Partition %s", holder.name());
            case GROUP -> say("Group %s", holder.name());
            case BROKERS -> say("All brokers");
        };
    }

    /// All settings of a holder. Those with suggested values come first, and among them those in
    /// the lesson's tags.
    public List<String> settings(Holder holder) {
        return Stream.concat(
                        suggestions(holder)
                                .map(Suggestion::setting)
                                .sorted(
                                        Comparator.comparing(
                                                each -> !lesson.tags().contains(each))),
                        LessonSettings.settingsOf(holder.owner()).stream())
                .distinct()
                .toList();
    }

    /// Suggested values, separated by commas as the user would type them. Empty for most settings.
    public String values(Holder holder, String setting) {
        return suggestions(holder)
                .filter(each -> each.setting.equals(setting))
                .map(each -> LessonSettings.values(each.values))
                .map(all -> all.size() > valuesMax ? List.of(all.getFirst(), all.getLast()) : all)
                .map(all -> String.join(", ", all))
                .findFirst()
                .orElse("");
    }

    private static Stream<Suggestion> suggestions(Holder holder) {
        return SUGGESTIONS.stream().filter(each -> each.owner == holder.owner());
    }

    /// Parses and validates the entered setting and its comma-separated values.
    ///
    /// @throws WorkloadException with a text for the window, if the setting is unknown or the
    ///   values cannot be compared
    public ChangeableSetting read(Holder holder, String setting, String list) {
        if (!settings(holder).contains(setting)) {
            throw new WorkloadException(
                    say("There is no setting “%s” here. Choose one from the list.", setting));
        }
        List<String> values =
                LessonSettings.values(list).stream()
                        .map(each -> NumberInput.ofSetting(setting, each))
                        .toList();
        if (values.size() < 2 || values.size() > valuesMax || values.contains("")) {
            throw new WorkloadException(
                    valuesMax == 2
                            ? say("Enter two values, with a comma between them.")
                            : say("Enter 2 to %s values, with commas between them.", valuesMax));
        }
        for (String value : values) {
            if (Collections.frequency(values, value) > 1) {
                throw new WorkloadException(say("“%s” is in the list twice.", value));
            }
            try {
                new LessonSettings(lesson).checked(holder, setting, List.of(value));
            } catch (WorkloadException e) {
                throw new WorkloadException(
                        say("%s cannot be “%s”: %s", setting, value, e.getMessage()), e);
            }
        }
        return new ChangeableSetting(holder.owner(), holder.name(), setting, values);
    }
}
