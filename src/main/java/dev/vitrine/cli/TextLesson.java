package dev.vitrine.cli;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.lesson.AnswerResult;
import dev.vitrine.lesson.Challenge;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Quantity;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.challenge.ChallengeSettings;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.run.player.Audience;

import org.jspecify.annotations.Nullable;

import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/// Prints a lesson as text while it is played. Nobody answers the questions; the right answers are
/// printed.
final class TextLesson implements Audience {
    private static final int COLUMNS = 92;
    private static final String INDENT = "     ";
    private static final double MS_PER_SECOND = 1_000;

    private final PrintWriter out;
    private final @Nullable Map<String, String> solution;

    /// @param solution the settings with which a challenge is tested; null for its own solution
    TextLesson(PrintWriter out, @Nullable Map<String, String> solution) {
        this.out = out;
        this.solution = solution;
    }

    void open(Lesson lesson, String timings) {
        out.println(lesson.title() + " (" + timings + " timings)");
        wrap("", lesson.summary());
        wrap("", lesson.watchFor());
        Diagnosis diagnosis = lesson.diagnosis();
        if (diagnosis != null) {
            out.println("Case " + diagnosis.number());
        }
        out.flush();
    }

    @Override
    public Map<String, String> awaitChanges(Challenge challenge, ChallengeSettings settings) {
        Map<String, String> values = solution == null ? challenge.solution() : solution;
        out.println();
        if (values.isEmpty()) {
            wrap("", "Nothing is changed before the test.");
        }
        values.forEach((name, value) -> wrap("", name + " = " + value));
        return values;
    }

    @Override
    public void onChapter(int number, Lesson.Chapter chapter) {
        out.println();
        out.println(number + "  " + chapter.title());
    }

    @Override
    public void onStep(String number, Lesson.Step step) {
        out.println();
        out.println(number);
    }

    @Override
    public void onNarration(String words) {
        wrap(INDENT, words);
    }

    @Override
    public void onAction(String words) {
        wrap(INDENT + "· ", words);
    }

    @Override
    public void onOutput(CommandOutput output) {
        String lead = INDENT + "  ";
        output.input().forEach(line -> out.println(lead + ">" + line));
        if (output.dropped() > 0) {
            out.println(lead + "(" + output.dropped() + " earlier lines are left out)");
        }
        output.lines().forEach(line -> out.println(lead + line));
        out.flush();
    }

    @Override
    public void onWait(String words) {
        wrap(INDENT + "… ", words);
    }

    @Override
    public OptionalLong awaitAnswer(Question question) {
        wrap(INDENT + "? ", question.text());
        if (question instanceof Question.OfChoice(String _, List<Question.Choice> choices, var _)) {
            char letter = 'a';
            for (Question.Choice choice : choices) {
                wrap(INDENT + "  " + letter++ + ") ", choice.text());
            }
        }
        return OptionalLong.empty();
    }

    @Override
    public void onVerdict(AnswerResult verdict) {
        wrap(INDENT + "= ", verdict.text());
    }

    @Override
    public void onFact(FactResult result) {
        if (result.holds()) {
            wrap(INDENT + "✓ ", result.fact().text());
        } else {
            wrap(INDENT + "✗ ", result.fact().text());
            wrap(
                    INDENT + "  ",
                    result.otherwise().isEmpty()
                            ? claim(result) + ", but " + result.found()
                            : result.otherwise());
            onFindings(result.findings());
        }
    }

    @Override
    public void onFindings(List<String> lines) {
        lines.forEach(line -> wrap(INDENT + "  ", line));
    }

    @Override
    public void onExplanation(String words) {
        wrap(INDENT, words);
    }

    @Override
    public void onEnd(LessonOutcome outcome) {
        out.println();
        int facts = outcome.facts().size();
        if (outcome.passed()) {
            out.printf(
                    "%s, after %.1f s.%n",
                    switch (facts) {
                        case 0 -> "The lesson is over";
                        case 1 -> "The fact holds";
                        default -> "All " + facts + " facts hold";
                    },
                    outcome.tookMs() / MS_PER_SECOND);
        } else {
            out.printf(
                    "%d of %s held.%n", facts - outcome.wrong().size(), Quantity.of(facts, "fact"));
        }
        if (!outcome.broken().isEmpty()) {
            wrap("", "The lesson stopped: " + outcome.broken() + ".");
        }
        out.flush();
    }

    /// Names a fact that does not hold, in one line: `Fact 2.3.2 does not hold: "Five …" means
    /// eventually lost(payments) == 4, but lost(payments) is 5`.
    static String wrong(FactResult result) {
        return "Fact "
                + result.fact().id()
                + " does not hold: \""
                + result.fact().text()
                + "\" "
                + (result.otherwise().isEmpty()
                        ? "means " + claim(result) + ", but " + result.found()
                        : result.otherwise());
    }

    private static String claim(FactResult result) {
        return result.fact().when().word() + " " + new ParsedExpression(result.falsePart());
    }

    private void wrap(String lead, String text) {
        String blank = " ".repeat(lead.length());
        StringBuilder line = new StringBuilder(lead);
        boolean empty = true;
        for (String word : text.split(" ")) {
            if (!empty && line.length() + 1 + word.length() > COLUMNS) {
                out.println(line);
                line = new StringBuilder(blank);
                empty = true;
            }
            line.append(empty ? "" : " ").append(word);
            empty = false;
        }
        out.println(line);
        out.flush();
    }
}
