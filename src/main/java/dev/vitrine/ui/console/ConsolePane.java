package dev.vitrine.ui.console;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.tools.OutputLines;
import dev.vitrine.cluster.tools.OutputReader;
import dev.vitrine.cluster.tools.OutputValue;
import dev.vitrine.cluster.tools.PastedCommand;
import dev.vitrine.cluster.tools.PastedText;
import dev.vitrine.cluster.tools.Tool;
import dev.vitrine.cluster.tools.ToolCommand;
import dev.vitrine.cluster.tools.ToolException;
import dev.vitrine.cluster.tools.ToolProcess;
import dev.vitrine.cluster.tools.TutorialCommands;
import dev.vitrine.engine.config.Secrets;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.presenter.ConsoleLine;
import dev.vitrine.run.LiveRun;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.action.CommandRunner;
import dev.vitrine.ui.draw.Modifiers;
import dev.vitrine.ui.theme.LiveText;

import javafx.geometry.Pos;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ToggleButton;
import javafx.scene.input.KeyCode;
import javafx.scene.input.KeyEvent;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.HBox;
import javafx.scene.layout.Priority;
import javafx.scene.layout.Region;
import javafx.scene.layout.StackPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;

/// The console tab: runs Kafka's tools on the shown cluster, one at a time, and lists the past
/// actions as commands. Use it only on the JavaFX thread.
public final class ConsolePane extends VBox implements AutoCloseable {
    /// The id of its tab.
    public static final String ID = "console";

    /// The minimum interval between two updates of the output.
    private static final long REFRESH_MS = 100;

    private static final double GAP = 6;

    private final Supplier<Optional<LiveRun>> shownRun;
    private final Consumer<Consumer<LiveRun>> whenReady;
    private final Supplier<Snapshot> cluster;
    private final OutputPane output = new OutputPane();
    private final OutputPane actions = new OutputPane();
    private final Label prompt = new Label();
    private final CommandField field = new CommandField();
    private final Button stop = new Button();
    private final ToggleButton showsActions = new ToggleButton();
    private @Nullable Running running;

    /// The commands of the entered line that have not run yet.
    private final Deque<PastedCommand> waiting = new ArrayDeque<>();

    /// The run that the output is about; null for none.
    private @Nullable LiveRun printedFor;

    private @Nullable List<ActionLog.Done> listed;
    private long refreshedMs = Long.MIN_VALUE / 2;

    /// Whether the output has only the introduction.
    private boolean isFresh;

    /// Whether this console belongs to a diagnosis, which hides the stage and the past actions.
    private boolean isForDiagnosis;

    private record Running(Tool tool, ToolProcess process, OutputReader reader) {}

    /// @param shownRun the live run of the window, if there is one
    /// @param whenReady passes the run to a callback if the run accepts commands now, and otherwise
    ///   tells the user why not
    /// @param cluster the current snapshot of that run
    public ConsolePane(
            Supplier<Optional<LiveRun>> shownRun,
            Consumer<Consumer<LiveRun>> whenReady,
            Supplier<Snapshot> cluster) {
        super(GAP);
        this.shownRun = shownRun;
        this.whenReady = whenReady;
        this.cluster = cluster;
        setId(ID);
        getStylesheets().add(OutputPane.sheet());
        getStyleClass().add("v-console");
        output.setId("console-output");
        actions.setId("console-actions");
        actions.visibleProperty().bind(showsActions.selectedProperty());
        output.visibleProperty().bind(showsActions.selectedProperty().not());
        StackPane pages = new StackPane(output, actions);
        pages.setMinSize(0, 0);
        pages.setPrefSize(0, 0);
        VBox.setVgrow(pages, Priority.ALWAYS);
        // Without the focus in the field, the next typed letters would trigger the window's
        // shortcuts.
        pages.addEventFilter(MouseEvent.MOUSE_RELEASED, event -> field.requestFocus());
        getChildren().addAll(pages, inputRow());
        LiveText.onChange(this, this::renewTexts);
        clear();
        showPrompt();
    }

    /// Creates a console that reveals only the tools' output: it has no snapshot and no list of
    /// actions.
    public static ConsolePane ofDiagnosis(
            Supplier<Optional<LiveRun>> shownRun, Consumer<Consumer<LiveRun>> whenReady) {
        ConsolePane console = new ConsolePane(shownRun, whenReady, () -> Snapshot.EMPTY);
        console.isForDiagnosis = true;
        console.showsActions.setVisible(false);
        console.showsActions.setManaged(false);
        console.clear();
        return console;
    }

    /// Kills the running tool, if any, and runs the command.
    public void run(ToolCommand command) {
        close();
        whenReady.accept(run -> start(command.text(), run));
    }

    private HBox inputRow() {
        prompt.getStyleClass().add("v-console-prompt");
        field.setId("console-input");
        field.setOnAction(event -> enter());
        field.addEventFilter(KeyEvent.KEY_PRESSED, this::key);
        HBox.setHgrow(field, Priority.ALWAYS);
        stop.setId("console-stop");
        LiveText.setText(stop, english("Stop"));
        stop.setOnAction(event -> stop());
        MenuButton examples = new MenuButton();
        examples.setId("console-examples");
        LiveText.setText(examples, english("Examples"));
        // JavaFX does not open a menu without items.
        examples.getItems().setAll(new MenuItem(""));
        examples.setOnShowing(event -> examples.getItems().setAll(examples()));
        showsActions.setId("console-show-actions");
        showsActions
                .selectedProperty()
                .subscribe(isOn ->
                        LiveText.setText(
                                showsActions,
                                isOn
                                        ? english("Back to the output")
                                        : english("Actions as commands")));
        showsActions.setOnAction(event -> {
            listActions();
            field.requestFocus();
        });
        for (Region part : List.of(prompt, stop, examples, showsActions)) {
            part.setMinWidth(USE_PREF_SIZE);
        }
        HBox row = new HBox(GAP, prompt, field, stop, examples, showsActions);
        row.setAlignment(Pos.CENTER_LEFT);
        return row;
    }

    /// @param onPoint receives the value that the user points at, and null when the user leaves it
    public void setOnPoint(Consumer<@Nullable OutputValue> onPoint) {
        output.setOnPoint(onPoint);
    }

    @Override
    public void requestFocus() {
        field.requestFocus();
    }

    private void renewTexts() {
        if (isFresh) {
            clear();
        }
        listed = null;
        showPrompt();
    }

    private List<ConsoleLine> introduction() {
        if (isForDiagnosis) {
            return List.of(
                    ConsoleLine.note(
                            say("Press a button above, or type one of Kafka's commands below.")));
        }
        return List.of(
                ConsoleLine.note(
                        say(
                                "This console runs Kafka's own tools on this cluster. Try"
                                    + " kafka-topics --describe, and point at a value to see it on"
                                    + " the stage.")),
                ConsoleLine.note(
                        say(
                                "Examples has a command for each tool. The keys up and down show"
                                        + " earlier commands.")));
    }

    private void clear() {
        output.show(introduction());
        isFresh = true;
    }

    private void print(ConsoleLine line) {
        isFresh = false;
        showsActions.setSelected(false);
        output.add(List.of(line));
        output.scrollToEnd();
    }

    private List<MenuItem> examples() {
        String topic =
                cluster.get().topics().stream()
                        .filter(each -> !each.internal())
                        .map(Snapshot.TopicView::name)
                        .findFirst()
                        .orElse("orders");
        List<MenuItem> items = new ArrayList<>();
        for (ToolCommand command : Tool.examples(topic)) {
            MenuItem item = new MenuItem(command.text());
            item.setMnemonicParsing(false);
            item.setOnAction(event -> {
                field.setText(command.text());
                field.requestFocus();
                field.end();
            });
            items.add(item);
        }
        return items;
    }

    // ---- the user ------------------------------------------------------------------------------

    private void key(KeyEvent event) {
        OutputPane shown = showsActions.isSelected() ? actions : output;
        boolean isC = event.getCode() == KeyCode.C && field.getSelectedText().isEmpty();
        if (isC && Modifiers.isShortcut(event) && shown.hasSelection()) {
            shown.copy();
        } else if (isC && Modifiers.isControl(event)) {
            stop();
        } else if (event.getCode() == KeyCode.D && Modifiers.isControl(event) && running != null) {
            running.process.endInput();
        } else {
            return;
        }
        event.consume();
    }

    private void enter() {
        String line = field.getText();
        Running now = running;
        if (now != null && now.tool == Tool.CONSOLE_PRODUCER) {
            if (now.process.type(line)) {
                field.clear();
                print(ConsoleLine.typed(">" + line));
            }
        } else if (now != null) {
            print(ConsoleLine.note(say("%s still runs. Stop it first.", now.tool.script())));
        } else if (line.strip().equals("help")) {
            field.clear();
            print(ConsoleLine.note(say("The tools: %s.", Tool.words())));
        } else if (line.strip().equals("clear")) {
            field.clear();
            clear();
        } else if (!line.isBlank()) {
            whenReady.accept(run -> start(line.strip(), run));
        }
    }

    private void start(String line, LiveRun run) {
        forgetOtherRun();
        printedFor = run;
        field.remember(line);
        field.clear();
        try {
            waiting.addAll(PastedText.commands(line));
        } catch (ToolException e) {
            refuse(line, say(e.sentence()));
        }
        startNext(run, true);
    }

    /// Starts the next waiting command. As in a shell, a failure skips only the commands after
    /// `&&`. A refused command counts as failed.
    private void startNext(LiveRun run, boolean lastSucceeded) {
        boolean hasSucceeded = lastSucceeded;
        while (running == null && !waiting.isEmpty()) {
            PastedCommand next = waiting.remove();
            if (hasSucceeded || !next.needsSuccess()) {
                startOne(next.text(), run);
            } else {
                // The output does not scroll, so the reason of the failure stays in sight.
                output.add(
                        List.of(
                                ConsoleLine.note(
                                        say(
                                                "Skipped, because the command before && did not"
                                                        + " succeed: %s",
                                                shown(next.text())))));
            }
            hasSucceeded = false;
        }
        showPrompt();
    }

    private void startOne(String line, LiveRun run) {
        CommandRunner brokers = run.executor().commands();
        try {
            ToolCommand command =
                    TutorialCommands.parse(line, brokers::address)
                            .onlyAt(brokers.address(), brokers.ports());
            ToolProcess process = ToolProcess.start(command, true);
            running = new Running(command.tool(), process, new OutputReader(command));
            print(ConsoleLine.typed("$ " + command.shownText()));
            if (run.cluster().clock().isPaused()) {
                print(ConsoleLine.note(say("Time is paused. The brokers answer when it goes on.")));
            }
        } catch (ToolException e) {
            refuse(line, say(e.sentence()));
        }
    }

    private void refuse(String line, String sentence) {
        print(ConsoleLine.typed("$ " + shown(line)));
        print(ConsoleLine.note(Secrets.hiddenIn(sentence)));
    }

    private static String shown(String line) {
        return Secrets.hiddenIn(
                line.substring(0, Math.min(line.length(), OutputLines.LINE_CHARS_MAX)));
    }

    private void stop() {
        if (running != null) {
            running.process.stop();
        }
        field.requestFocus();
    }

    private void showPrompt() {
        Tool tool = running == null ? null : running.tool;
        prompt.setText(tool == null ? "$" : tool == Tool.CONSOLE_PRODUCER ? ">" : "…");
        field.setTakesLines(tool == Tool.CONSOLE_PRODUCER);
        String hint =
                tool == null
                        ? say("Type a command of Kafka")
                        : tool == Tool.CONSOLE_PRODUCER
                                ? say("Each line becomes a record. Ctrl+C ends the input.")
                                : say("%s runs. Ctrl+C stops it.", tool.script());
        field.setPromptText(hint);
        field.setAccessibleText(hint);
        stop.setDisable(tool == null);
    }

    // ---- the tool ------------------------------------------------------------------------------

    /// Shows what the tool has printed since the last frame.
    ///
    /// @param frameMs the pulse's time
    public void frame(long frameMs) {
        if (frameMs - refreshedMs < REFRESH_MS) {
            return;
        }
        refreshedMs = frameMs;
        listActions();
        forgetOtherRun();
        Running now = running;
        if (now == null) {
            return;
        }
        boolean hasEnded = now.process.ended().isDone();
        OutputLines.Taken said = now.process.output().take();
        // A tool may repeat an argument that it rejects. Records are shown as they are.
        List<String> lines =
                now.tool.isConsumer()
                        ? said.lines()
                        : said.lines().stream().map(Secrets::hiddenIn).toList();
        output.add(ConsoleLine.output(now.reader, said.dropped(), lines));
        if (hasEnded) {
            end(now);
        }
    }

    /// Stops the tool and clears the output if the shown run has changed. Otherwise the user would
    /// mistake the old cluster's output for the current one's.
    private void forgetOtherRun() {
        if (printedFor == null || shownRun.get().filter(printedFor::equals).isPresent()) {
            return;
        }
        printedFor = null;
        Running stopped = running;
        close();
        clear();
        if (stopped != null) {
            print(
                    ConsoleLine.note(
                            say(
                                    "%s was stopped, because its cluster has ended.",
                                    stopped.tool.script())));
        }
    }

    private void end(Running ended) {
        running = null;
        showPrompt();
        int exitCode = ended.process.ended().join();
        if (ended.process.isStopped()) {
            output.add(List.of(ConsoleLine.note(say("Stopped."))));
        } else if (exitCode != 0) {
            output.add(List.of(ConsoleLine.note(say("The exit code is %s.", exitCode))));
            // The tools say first what is wrong, and then print their help or a stack trace.
            output.scrollToCommand();
        }
        boolean hasSucceeded = exitCode == 0 && !ended.process.isStopped();
        shownRun.get().ifPresent(run -> startNext(run, hasSucceeded));
    }

    private void listActions() {
        if (!showsActions.isSelected()) {
            return;
        }
        List<ActionLog.Done> done =
                shownRun.get().map(run -> run.executor().actionLog().newest()).orElse(List.of());
        if (done.equals(listed)) {
            return;
        }
        listed = done;
        ActionCommands commands = new ActionCommands(cluster.get());
        actions.show(
                done.isEmpty()
                        ? List.of(
                                ConsoleLine.note(
                                        say(
                                                "Do something in the window, and its command"
                                                        + " appears here.")))
                        : done.stream()
                                .flatMap(each -> commands.of(each.action()).lines().stream())
                                .toList());
        actions.scrollToEnd();
    }

    /// Kills the running tool, and discards the waiting commands.
    @Override
    public void close() {
        waiting.clear();
        if (running != null) {
            running.process.close();
            running = null;
            showPrompt();
        }
    }
}
