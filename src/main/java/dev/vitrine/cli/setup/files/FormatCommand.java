package dev.vitrine.cli.setup.files;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/// Finds the values of `kafka-storage format --add-scram` in a container's command, also in the
/// scripts that it passes to a shell or writes into a file. It runs nothing.
final class FormatCommand {
    /// The most scripts inside each other.
    private static final int DEPTH_MAX = 5;

    private static final Pattern OPTION =
            Pattern.compile("(?s)(--add-scram|-S)(?:(?:=|(?=SCRAM-))(.*))?");

    private final Map<String, String> environment;
    private final ComposeVariables variables;
    private final List<String> found = new ArrayList<>();

    /// Other programs have an option `-S` too, so it counts only after the word `format`.
    private boolean formats;

    private FormatCommand(Map<String, String> environment, ComposeVariables variables) {
        this.environment = environment;
        this.variables = variables;
    }

    /// @param words those of the entrypoint, then those of the command
    /// @param environment the variables of the container
    static List<String> scramArguments(
            List<String> words, Map<String, String> environment, ComposeVariables variables) {
        FormatCommand command = new FormatCommand(environment, variables);
        command.search(words, 0);
        return command.found;
    }

    private void search(List<String> words, int depth) {
        for (int i = 0; i < words.size(); i++) {
            String word = words.get(i).strip();
            formats |= word.equals("format");
            Matcher option = OPTION.matcher(word);
            if (option.matches()) {
                String next = i + 1 < words.size() ? words.get(i + 1) : "";
                String value = option.group(2) == null ? next : option.group(2);
                if (option.group(1).equals("--add-scram") || (formats && mayBeScram(value))) {
                    found.add(value);
                }
            } else if (depth < DEPTH_MAX && word.chars().anyMatch(Character::isWhitespace)) {
                search(ShellWords.ofScript(word, environment, variables::counted), depth + 1);
            }
        }
    }

    private static boolean mayBeScram(String value) {
        return value.contains("=[") || value.indexOf(ShellWords.UNKNOWN) == 0;
    }
}
