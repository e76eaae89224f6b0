package dev.vitrine.export.handout;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Puzzle;

import java.util.Map;
import java.util.Objects;

/// Writes the sections that the hand-out and the web page of a puzzle share.
public record PuzzleText(Lesson lesson, Html html) {
    private Puzzle puzzle() {
        return Objects.requireNonNull(lesson.puzzle());
    }

    public void rules() {
        html.text("h2", say("The rules"))
                .open("ul")
                .text("li", say("A solution has at most %s {move|moves}.", puzzle().movesMax()));
        puzzle().forbidden().forEach(rule -> html.text("li", rule.why()));
        html.close("ul");
    }

    /// The remedy for the first solution, and its cost.
    public void remedy() {
        Puzzle.Prevention prevention = puzzle().prevention();
        Map<String, String> values = puzzle().solutions().getFirst().remedy();

        TaskPage.changes(prevention.mayChange(), values, lesson.names())
                .forEach(each -> html.open("p").text("b", each).close("p"));
        prevention
                .remedyOf(values)
                .ifPresent(it ->
                        html.text("p", it.explanation()).text("p", say("The cost: %s", it.cost())));
    }
}
