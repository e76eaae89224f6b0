package dev.vitrine.ui.console;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.fault.FaultSyntaxException;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.presenter.ConsoleLine;
import dev.vitrine.ui.model.InvalidInput;

import javafx.scene.control.Button;
import javafx.scene.layout.Priority;
import javafx.scene.layout.VBox;

import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/// A page of a form that shows the form's actions as commands, with a button to copy them.
public final class CommandPage extends VBox {
    private static final double GAP = 8;
    private static final double WIDTH_MIN = 240;
    private static final double HEIGHT_MIN = 100;

    private final OutputPane output = new OutputPane();
    private final Button copy = new Button(say("Copy"));

    public CommandPage() {
        super(GAP);
        output.setPrefViewportWidth(WIDTH_MIN);
        output.setPrefViewportHeight(HEIGHT_MIN);
        VBox.setVgrow(output, Priority.ALWAYS);
        getChildren().addAll(output, copy);
    }

    /// @param actions may throw if the values of the form are invalid; the page then shows the
    ///   error
    public void show(Supplier<List<Action>> actions, Snapshot cluster) {
        try {
            List<ActionCommands.Shown> all =
                    actions.get().stream().map(new ActionCommands(cluster)::of).toList();
            output.show(all.stream().flatMap(each -> each.lines().stream()).distinct().toList());
            String lines =
                    all.stream().map(ActionCommands.Shown::line).collect(Collectors.joining("\n"));
            copy.setOnAction(event -> OutputPane.copy(lines));
            copy.setDisable(all.isEmpty());
        } catch (WorkloadException | FaultSyntaxException e) {
            reject(say("These values make no command: %s.", e.getMessage()));
        } catch (InvalidInput e) {
            reject(String.valueOf(e.getMessage()));
        }
    }

    private void reject(String sentence) {
        output.show(List.of(ConsoleLine.note(sentence)));
        copy.setDisable(true);
    }

    /// Summarises the actions in at most two lines: their Kafka commands, or else what an operator
    /// or a program would do. Administrative actions take precedence.
    public static String inShort(List<Action> actions, Snapshot cluster) {
        List<Action> requests =
                actions.stream().filter(Action.Administrative.class::isInstance).toList();
        return (requests.isEmpty() ? actions : requests)
                .stream()
                        .map(new ActionCommands(cluster)::of)
                        .map(ActionCommands.Shown::inShort)
                        .filter(each -> !each.isEmpty())
                        .distinct()
                        .limit(2)
                        .collect(Collectors.joining("\n"));
    }
}
