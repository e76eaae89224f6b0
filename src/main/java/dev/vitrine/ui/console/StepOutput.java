package dev.vitrine.ui.console;

import dev.vitrine.cluster.tools.CommandOutput;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.ConsoleLine;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.ValueMarks;

import javafx.scene.Node;

import java.util.List;
import java.util.function.LongConsumer;

/// The commands of a lesson's step with their output, for the strip below the stage.
public final class StepOutput {
    /// About seven lines. The stage needs the rest of the window.
    private static final double HEIGHT_MAX = 190;

    /// The range of the font size, in pixels. A line that is too long at the smallest size scrolls.
    private static final int LETTER_MIN = 15;

    private static final int LETTER_MAX = 18;

    /// The width of a character, as a fraction of the font size.
    private static final double LETTER_WIDTH = 0.6;

    /// The border and the padding on both sides.
    private static final double SIDES = 40;

    private StepOutput() {}

    /// @param width the available width in pixels, which determines the font size; 0 for the
    ///   console's font size
    /// @param choose receives the answer whose value the student has clicked
    public static Node of(LessonModel model, double width, LongConsumer choose) {
        List<ConsoleLine> lines = ConsoleLine.of(model.references().outputsProperty().get());
        ShownQuestion asked = model.questionProperty().get();
        OutputPane pane = new OutputPane();
        pane.setId("step-output");
        pane.setPrefViewportWidth(1);
        pane.setMaxHeight(HEIGHT_MAX);
        pane.setOnPoint(model.references().pointedProperty()::set);
        if (width > 0) {
            pane.setLetterSize(letterSize(lines, width));
        }
        pane.show(lines);
        pane.mark(
                ValueMarks.of(model),
                value -> {
                    if (asked != null) {
                        asked.answerBy(value).ifPresent(choose);
                    }
                });
        return pane;
    }

    /// Returns the commands and their output as lines of plain text.
    public static List<String> texts(List<CommandOutput> outputs) {
        return ConsoleLine.of(outputs).stream().map(ConsoleLine::text).toList();
    }

    static int letterSize(List<ConsoleLine> lines, double width) {
        int longest =
                lines.stream()
                        .filter(line -> line.kind() == ConsoleLine.Kind.OUTPUT)
                        .mapToInt(line -> line.text().length())
                        .reduce(1, Math::max);
        return Math.clamp((int) ((width - SIDES) / longest / LETTER_WIDTH), LETTER_MIN, LETTER_MAX);
    }
}
