package dev.vitrine.lesson;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.ChangeableSetting.Owner;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Follows what the moves in a puzzle do to the settings that the student may change afterwards. A
/// replay starts with these values. Otherwise a move would overwrite the student's remedy.
final class MovedSettings {
    private final List<ChangeableSetting> settings = new ArrayList<>();
    private final Map<ChangeableSetting, String> atStart = new HashMap<>();
    private final Map<ChangeableSetting, String> present = new HashMap<>();

    /// The last value that differs from the one at the start. The harm may outlast an undo.
    private final Map<ChangeableSetting, String> moved = new LinkedHashMap<>();

    private final Lesson.Topology start;

    /// The settings that the moves change, and that the puzzle's file does not list. The move stays
    /// in the replay, and sets the student's choice.
    private final List<ChangeableSetting> ofMoves = new ArrayList<>();

    /// The last start of each client that runs at this point of the replay.
    private final Map<String, Action> running = new HashMap<>();

    /// For each setting of a client that the moves add: the one of the puzzle's own client.
    private final Map<ChangeableSetting, ChangeableSetting> added = new LinkedHashMap<>();

    /// @param offered those of the puzzle
    /// @param moves all that [#take] will get
    MovedSettings(Lesson.Topology start, List<ChangeableSetting> offered, List<Puzzle.Move> moves) {
        this.start = start;
        List<Action> actions =
                moves.stream().flatMap(each -> each.step().actions().stream()).toList();
        for (ChangeableSetting own : offered) {
            List<ChangeableSetting> others =
                    actions.stream()
                            .filter(each -> isLike(each, own))
                            .map(each ->
                                    new ChangeableSetting(
                                            own.owner(),
                                            each.startedClient(),
                                            own.setting(),
                                            own.values()))
                            .distinct()
                            .toList();
            if (others.isEmpty() || !isStopped(own.name(), actions)) {
                settings.add(own);
            }
            others.stream()
                    .filter(each -> added.putIfAbsent(each, own) == null)
                    .forEach(settings::add);
        }
        for (ChangeableSetting setting : settings) {
            start.actions()
                    .forEach(action ->
                            setting.setBy(action).ifPresent(value -> atStart.put(setting, value)));
        }
        present.putAll(atStart);
        start.actions().forEach(this::follow);
        actions.stream()
                .flatMap(this::changedBy)
                .forEach(each -> {
                    if (settings.stream().noneMatch(own -> own.key().equals(each.key()))) {
                        ofMoves.removeIf(earlier -> earlier.key().equals(each.key()));
                        ofMoves.add(each);
                    }
                });
    }

    /// The settings to which a move gives another value than they have at the start.
    private Stream<ChangeableSetting> changedBy(Action move) {
        if (move.startedClient().isEmpty()) {
            return setBy(move)
                    .flatMap(each ->
                            valueAtStart(each).flatMap(before -> each.changedBy(before, move)))
                    .stream();
        }
        return start.actions().stream()
                .filter(first -> first.startedClient().equals(move.startedClient()))
                .flatMap(first -> ClientPlans.differences(first, move).stream());
    }

    /// Empty for a setting of a client or topic that only a move creates.
    private Optional<String> valueAtStart(ChangeableSetting setting) {
        return switch (setting.owner()) {
            case BROKERS, GROUP ->
                    Optional.of(
                            setting.name().equals(ChangeableSetting.ALL_BROKERS)
                                    ? start.settings()
                                            .getOrDefault(
                                                    setting.setting(), ChangeableSetting.DEFAULT)
                                    : ChangeableSetting.DEFAULT);
            case PRODUCER, CONSUMER, TOPIC, PARTITION ->
                    start.actions().stream()
                            .flatMap(each -> setting.setBy(each).stream())
                            .findFirst();
        };
    }

    /// The setting that an action sets, unless it starts a client.
    private static Optional<ChangeableSetting> setBy(Action action) {
        if (action instanceof Action.Configure set) {
            return Optional.of(ChangeableSetting.of(set));
        }
        if (action instanceof Action.CreatePartitions more) {
            return Optional.of(
                    new ChangeableSetting(
                            Owner.TOPIC, more.topic(), ChangeableSetting.PARTITIONS, List.of()));
        }
        return action instanceof Action.Reassign move
                ? Optional.of(
                        new ChangeableSetting(
                                Owner.PARTITION,
                                move.partition().toString(),
                                ChangeableSetting.REPLICAS,
                                List.of()))
                : Optional.empty();
    }

    private void follow(Action action) {
        running.remove(action.endedClient());
        if (!action.startedClient().isEmpty()) {
            running.put(action.startedClient(), action);
        }
    }

    /// Whether an action restarts a client only to change settings that the student chooses before
    /// the replay.
    private boolean isNeedlessRestart(Action action) {
        Action before = running.get(action.startedClient());
        return before != null
                && added.keySet().stream()
                        .noneMatch(each -> each.name().equals(action.startedClient()))
                && !ClientPlans.differOnlyIn(List.of(), action, before)
                && ClientPlans.differOnlyIn(settings, action, before);
    }

    /// Whether the values undo a move, and change nothing else.
    boolean undoOnly(Map<String, String> values) {
        return values.entrySet().stream()
                .allMatch(value ->
                        ofMoves.stream()
                                .anyMatch(each ->
                                        each.key().equals(value.getKey())
                                                && each.values()
                                                        .getFirst()
                                                        .equals(value.getValue())));
    }

    /// Whether an action starts a new client that does the job of a setting's owner.
    private boolean isLike(Action action, ChangeableSetting setting) {
        if (start.actions().stream()
                .anyMatch(each -> each.startedClient().equals(action.startedClient()))) {
            return false;
        }
        return start.actions().stream()
                .filter(each -> each.startedClient().equals(setting.name()))
                .anyMatch(own ->
                        (setting.owner() == ChangeableSetting.Owner.PRODUCER
                                        && own instanceof Action.StartProducer(var first)
                                        && action instanceof Action.StartProducer(var second)
                                        && first.topic().equals(second.topic()))
                                || (setting.owner() == ChangeableSetting.Owner.CONSUMER
                                        && own instanceof Action.StartConsumer(var one)
                                        && action instanceof Action.StartConsumer(var other)
                                        && one.group().equals(other.group())));
    }

    /// Whether the moves stop a client cleanly and for good. A crashed client has taken part: its
    /// settings decide what it leaves behind.
    private static boolean isStopped(String client, List<Action> actions) {
        return actions.reversed().stream()
                .filter(each ->
                        each.startedClient().equals(client) || each.endedClient().equals(client))
                .limit(1)
                .anyMatch(each -> each instanceof Action.StopClient);
    }

    /// Values for the puzzle's own clients, as values for the clients of the moves.
    Map<String, String> forTheirClients(Map<String, String> values) {
        Map<String, String> theirs = new LinkedHashMap<>();
        for (ChangeableSetting each : settings) {
            String value = values.get(added.getOrDefault(each, each).key());
            if (value != null) {
                theirs.put(each.key(), value);
            }
        }
        return theirs;
    }

    /// Whether a replay would start with something else than these values.
    boolean differ(Map<String, String> values) {
        return settings.stream()
                .anyMatch(each ->
                        values.containsKey(each.key())
                                && !values.get(each.key())
                                        .equals(
                                                isFromStart(each)
                                                        ? moved.getOrDefault(
                                                                each, atStart.get(each))
                                                        : atStart.get(each)));
    }

    /// The next move, as the replay has it. The challenge gives its clients the chosen values.
    Lesson.Step take(Lesson.Step move) {
        List<String> sentences = new ArrayList<>();
        List<Action> left = new ArrayList<>(move.actions());
        for (Action restart : move.actions()) {
            if (isNeedlessRestart(restart)) {
                left.removeAll(List.of(restart, new Action.StopClient(restart.startedClient())));
            }
        }
        for (Action action : move.actions()) {
            follow(action);
            ofMoves.stream()
                    .filter(each -> each.setBy(action).equals(Optional.of(each.values().getLast())))
                    .forEach(each ->
                            sentences.add(
                                    say("This move sets %s to your choice.", each.setting())));
            for (ChangeableSetting setting : settings) {
                setting.setBy(action)
                        .ifPresent(value -> {
                            if (!value.equals(atStart.get(setting))) {
                                moved.put(setting, value);
                            }
                            if (!value.equals(present.put(setting, value))
                                    && !added.containsKey(setting)) {
                                sentences.add(
                                        isFromStart(setting)
                                                ? say(
                                                        "This move changed %s. The test keeps your"
                                                                + " choice.",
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
        return Stream.concat(settings.stream(), ofMoves.stream())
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
