package dev.vitrine.ui.console;

import dev.vitrine.tools.CommandOutput;
import dev.vitrine.tools.OutputReader;
import dev.vitrine.tools.OutputValue;

import javafx.scene.Node;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// The commands of a lesson's step with their output, for the strip below the stage.
public final class StepOutput {
    /// About seven lines. The stage needs the rest of the window.
    private static final double HEIGHT_MAX = 160;

    private StepOutput() {}

    /// @param onPoint gets the value that the student points at, and null when that ends
    public static Node of(List<CommandOutput> outputs, Consumer<@Nullable OutputValue> onPoint) {
        List<ConsoleLine> lines = new ArrayList<>();
        for (CommandOutput output : outputs) {
            lines.add(ConsoleLine.typed("$ " + output.line()));
            output.input().forEach(line -> lines.add(ConsoleLine.typed(">" + line)));
            OutputReader reader = new OutputReader(output.command());
            lines.addAll(ConsoleLine.output(reader, output.dropped(), output.lines()));
        }
        OutputPane pane = new OutputPane();
        pane.setId("step-output");
        pane.setPrefViewportWidth(1);
        pane.setMaxHeight(HEIGHT_MAX);
        pane.setOnPoint(onPoint);
        pane.show(lines);
        return pane;
    }
}
