package dev.vitrine.ui.command;

import static dev.vitrine.support.text.Texts.say;

import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The keys of all commands as a table, for the sheet of keys, the manual and screen readers.
public final class KeyTable {
    /// @param keys each of them runs the command
    public record Row(List<String> keys, String does) {}

    public record Section(String title, List<Row> rows) {}

    private KeyTable() {}

    public static List<Section> sections() {
        return List.of(
                section(say("Everywhere"), KeyTable::isEverywhere),
                section(say("In a lesson"), KeyTable::isOfLesson),
                ofDrawings(),
                section(say("Explore freely"), each -> isOfPanels(each) && !isOfSelection(each)),
                section(say("Selected item"), each -> isOfPanels(each) && isOfSelection(each)),
                ofSpeaker());
    }

    /// The keys that only a lecture has.
    public static Section ofSpeaker() {
        return section(say("In a lecture"), each -> each.group() == MenuGroup.LECTURING);
    }

    /// All keys that work during a lecture.
    public static Section ofLecture() {
        return section(say("In a lecture"), each -> !each.keysIn(Scope.LECTURE).isEmpty());
    }

    /// The keys of a lecture as a text for screen readers.
    public static String spoken() {
        return ofSpeaker().rows.stream()
                .map(row -> String.join(", ", row.keys) + ": " + row.does + ".")
                .collect(Collectors.joining(" "));
    }

    /// A drawing handles these keys itself, like any other control.
    private static Section ofDrawings() {
        return new Section(
                say("In a drawing"),
                List.of(
                        new Row(
                                List.of(say("Tab"), say("Enter")),
                                say("Go through its items, and select one")),
                        new Row(
                                List.of("←", "→", say("Home"), say("End")),
                                say("Move along a log"))));
    }

    private static boolean isEverywhere(Command command) {
        return command.group() != MenuGroup.LECTURING
                && (command.keys().stream().anyMatch(Key::hasShortcut)
                        || !command.keysIn(Scope.COURSE).isEmpty());
    }

    private static boolean isOfLesson(Command command) {
        return !isEverywhere(command) && !command.keysIn(Scope.LESSON).isEmpty();
    }

    private static boolean isOfPanels(Command command) {
        return !isEverywhere(command)
                && !isOfLesson(command)
                && !command.keysIn(Scope.EXPLORE).isEmpty();
    }

    private static boolean isOfSelection(Command command) {
        return List.of(MenuGroup.SELECTING, MenuGroup.FAULTS, MenuGroup.INSPECTING)
                .contains(command.group());
    }

    private static Section section(String title, Predicate<Command> belongs) {
        return new Section(
                title,
                Stream.of(Command.values())
                        .filter(each -> !each.keys().isEmpty() && belongs.test(each))
                        .map(each ->
                                new Row(each.keys().stream().map(Key::text).toList(), each.text()))
                        .toList());
    }
}
