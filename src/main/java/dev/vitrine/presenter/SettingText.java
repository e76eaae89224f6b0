package dev.vitrine.presenter;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ConsumerPlan.Commit;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.ChangeableSetting.Owner;
import dev.vitrine.lesson.ShownNames;

import java.time.Duration;

/// The labels for the settings that a student may change in a challenge, and for their owners and
/// values.
public final class SettingText {
    private SettingText() {}

    /// The label of the setting's owner, such as `Producer shop`.
    public static String owner(ChangeableSetting setting, ShownNames names) {
        if (setting.owner() == Owner.BROKERS
                && !setting.name().equals(ChangeableSetting.ALL_BROKERS)) {
            return setting.name();
        }
        return say(
                phrase(setting.owner()),
                setting.owner() == Owner.TOPIC ? setting.name() : names.of(setting.name()));
    }

    private static String phrase(Owner owner) {
        return switch (owner) {
            case PRODUCER -> english("Producer %s");
            case CONSUMER -> english("Consumer %s");
            case TOPIC -> english("Topic %s");
            case PARTITION -> english("Partition %s");
            case GROUP -> english("Group %s");
            case BROKERS -> english("all brokers");
        };
    }

    public static String name(ChangeableSetting setting) {
        return switch (setting.setting()) {
            case ChangeableSetting.KEYS -> say("keys");
            case ChangeableSetting.COMMIT -> say("commits");
            case ChangeableSetting.SKIPS_FAILURES -> say("skips a record that fails");
            case ChangeableSetting.PARTITIONS -> say("number of partitions");
            case ChangeableSetting.CONSUMERS -> say("number of consumers");
            case ChangeableSetting.REPLICAS -> say("brokers with a copy");
            default -> explained(setting.setting());
        };
    }

    /// Adds a short explanation to the name of a Kafka setting, because a puzzle may offer it
    /// before a lesson has explained it.
    private static String explained(String name) {
        return switch (name) {
            case "min.insync.replicas" -> say("copies needed (%s)", name);
            case "isolation.level" -> say("which records it may read (%s)", name);
            case "partitioner.class" -> say("how it picks a partition (%s)", name);
            case "max.poll.interval.ms" -> say("time limit for its work (%s)", name);
            case "transaction.timeout.ms" -> say("time limit for a transaction (%s)", name);
            case "retention.ms" -> say("time to keep (%s)", name);
            case "cleanup.policy" -> say("how it cleans up (%s)", name);
            default -> name;
        };
    }

    /// Formats a value for students. A class name is shown without its package.
    public static String value(ChangeableSetting setting, String value) {
        if (value.equals(ChangeableSetting.DEFAULT)) {
            return say(setting.setting().equals(ChangeableSetting.KEYS) ? "no keys" : "default");
        }
        if (value.equals(Commit.BEFORE_PROCESSING.text())) {
            return say("before processing");
        }
        if (value.equals(Commit.AFTER_PROCESSING.text())) {
            return say("after processing");
        }
        if (setting.setting().endsWith(".ms") && value.matches("\\d{8,18}")) {
            Duration time = Duration.ofMillis(Long.parseLong(value));
            if (time.equals(Duration.ofDays(time.toDays()))) {
                return say("%s (%s {day|days})", value, time.toDays());
            }
        }
        return value.replaceFirst("^([a-z]\\w*\\.)+(?=[A-Z])", "");
    }
}
