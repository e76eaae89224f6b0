package dev.vitrine.lesson;

import static dev.vitrine.support.text.Texts.say;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Follows what the moves in a puzzle do to the settings that the student may change afterwards. A
/// replay starts with these values. Otherwise a move would overwrite the student's remedy.
final class MovedSettings {
    private final List<ChangeableSetting> settings;
    private final Map<ChangeableSetting, String> atStart = new HashMap<>();
    private final Map<ChangeableSetting, String> present = new HashMap<>();

    /// The last value that differs from the one at the start. The harm may outlast an undo.
    private final Map<ChangeableSetting, String> moved = new LinkedHashMap<>();

    private final Lesson.Topology start;

    MovedSettings(Lesson.Topology start, List<ChangeableSetting> settings) {
        this.start = start;
        this.settings = settings;
        for (ChangeableSetting setting : settings) {
            start.actions()
                    .forEach(action ->
                            setting.setBy(action).ifPresent(value -> atStart.put(setting, value)));
        }
        present.putAll(atStart);
    }

    /// The next move, as the replay has it. The challenge gives its clients the chosen values.
    Lesson.Step take(Lesson.Step move) {
        List<String> sentences = new ArrayList<>();
        List<Action> left = new ArrayList<>(move.actions());
        for (Action action : move.actions()) {
            for (ChangeableSetting setting : settings) {
                setting.setBy(action)
                        .ifPresent(value -> {
                            if (!value.equals(atStart.get(setting))) {
                                moved.put(setting, value);
                            }
                            if (!value.equals(present.put(setting, value))) {
                                sentences.add(
                                        isFromStart(setting)
                                                ? say(
                                                        "You changed %s. The test keeps your new"
                                                                + " choice instead.",
                                                        setting.setting())
                                                : say(
                                                        "%s gets %s partitions, if it has fewer.",
                                                        setting.name(), value));
                            }
                            if (action instanceof Action.Configure) {
                                left.remove(action);
                            }
                        });
            }
        }
        return Lesson.Step.of(
                sentences.isEmpty() ? move.narration() : String.join(" ", sentences), left);
    }

    /// With partitions, the harm comes from the change, and not from the value.
    private static boolean isFromStart(ChangeableSetting setting) {
        return !setting.setting().equals(ChangeableSetting.PARTITIONS);
    }

    Lesson.Topology topology() {
        Lesson.Topology changed = start;
        for (Map.Entry<ChangeableSetting, String> each : moved.entrySet()) {
            if (isFromStart(each.getKey())) {
                changed = new SettingChange(each.getKey(), each.getValue()).applyTo(changed);
            }
        }
        return changed;
    }

    /// The student can also choose the values of the moves.
    List<ChangeableSetting> mayChange() {
        return settings.stream()
                .map(each ->
                        new ChangeableSetting(
                                each.owner(),
                                each.name(),
                                each.setting(),
                                Stream.concat(
                                                each.values().stream(),
                                                Stream.ofNullable(moved.get(each)))
                                        .distinct()
                                        .toList()))
                .toList();
    }
}
