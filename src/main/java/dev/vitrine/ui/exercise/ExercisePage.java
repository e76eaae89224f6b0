package dev.vitrine.ui.exercise;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.classroom.exercise.ExerciseText;
import dev.vitrine.classroom.exercise.ProgramCommand;
import dev.vitrine.classroom.exercise.TestResult;
import dev.vitrine.cluster.live.PortInUseException;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.Exercise;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.ui.command.Tools;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.Commands;
import dev.vitrine.ui.common.FilePrompt;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.ResponsiveRow;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.fxml.FXML;
import javafx.scene.Node;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.Labeled;
import javafx.scene.layout.BorderPane;

import org.jspecify.annotations.Nullable;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntConsumer;

/// The page of one exercise. Above is the task or the picture of a test. Below are the results, the
/// student's command and the program's output. All methods are for the JavaFX thread.
@SuppressWarnings("NullAway.Init")
public final class ExercisePage extends BorderPane implements AutoCloseable {
    /// An exercise and where it comes from.
    ///
    /// @param key its name in the preferences
    public record Source(Lesson lesson, Path file, String key) {}

    /// A moment in the recording of a test. The page still owns the recording.
    public record Moment(String title, Recording recording, long ms) {}

    @FXML private Label summary;
    @FXML private Label remark;
    @FXML private Button moment;
    @FXML private Button test;

    private final Lesson lesson;
    private final Exercise exercise;
    private final IntConsumer onTested;
    private final Runnable awaitNoCluster;
    private final Label title = PanelParts.label("", Styles.TITLE);
    private final Label address = new Label();
    private final StringProperty nextHint = new SimpleStringProperty("");

    /// Whether the task is shown, and not the picture of a test.
    private final BooleanProperty task = new SimpleBooleanProperty(true);

    private final Commands commands;
    private final CommandForm form;
    private final TaskPane taskPane;
    private final TestStage stage = new TestStage();
    private final ResultList results;
    private final OutputList output = new OutputList();

    /// The newest attempt; null before the first.
    private @Nullable Attempt attempt;

    private @Nullable WatchedTest shown;

    /// Why the command or the cluster did not start; empty if they did.
    private String trouble = "";

    /// @param onTested receives the number of passed tests, when all tests have a result
    /// @param awaitNoCluster blocks until the window's own cluster has ended; any thread may call
    public ExercisePage(
            Source source,
            IntConsumer onTested,
            Runnable awaitNoCluster,
            WindowPreferences preferences,
            FilePrompt files,
            Commands commands) {
        this.lesson = source.lesson();
        this.exercise = Objects.requireNonNull(lesson.exercise());
        this.onTested = onTested;
        this.awaitNoCluster = awaitNoCluster;
        this.commands = commands;
        form = new CommandForm(source.key(), preferences, files, this::startTests);
        taskPane = new TaskPane(exercise, source.file(), form::chooseFolder, commands);
        results = new ResultList(lesson.chapters(), this::choose);
        Map<String, Node> parts =
                Map.of(
                        "form",
                        form,
                        "taskPane",
                        taskPane,
                        "stage",
                        stage,
                        "results",
                        results,
                        "output",
                        output);
        Fxml.load("exercise.fxml", this, parts);
        title.setMinWidth(USE_PREF_SIZE);
        address.setId("exercise-address");
        address.setMinWidth(USE_PREF_SIZE);
        LiveText.setTip(
                address,
                english(
                        "Your program finds the brokers' address in the environment variable"
                                + " KAFKA_BOOTSTRAP_SERVERS."));
        title.setText(lesson.title());
        taskPane.visibleProperty().bind(task);
        stage.visibleProperty().bind(task.not());
        connectButtons();
        form.kafkaPortProperty().subscribe(this::arrange);
        LiveText.onChange(this, this::arrange);
        arrange();
    }

    private void connectButtons() {
        moment.setOnAction(event -> {
            task.set(false);
            Objects.requireNonNull(shown).showMoment();
            output.showKill();
        });
        test.setOnAction(event -> {
            if (isRunning()) {
                stop();
            } else {
                startTests();
            }
        });
    }

    /// The tools of the exercise, with the buttons of its two commands.
    public Tools tools(Node taskButton, Labeled hintButton) {
        hintButton.textProperty().bind(nextHint);
        PanelParts.show(hintButton, !exercise.hints().isEmpty());
        return new Tools(
                List.of(title, Tools.gap(), taskButton, hintButton, address),
                ResponsiveRow.hiding(address, title));
    }

    public boolean hasHint() {
        return taskPane.shownHints() < exercise.hints().size();
    }

    public void showHint() {
        taskPane.showHint();
        task.set(true);
        arrange();
    }

    public boolean showsTask() {
        return task.get();
    }

    /// Before the first test there is no picture to change to.
    public boolean hasTestPicture() {
        return shown != null;
    }

    public void toggleTask() {
        task.set(!task.get() || !hasTestPicture());
    }

    /// Whether broker 1 listens on `localhost:9092`.
    public BooleanProperty kafkaPortProperty() {
        return form.kafkaPortProperty();
    }

    public void applyTheme(Appearance.Style style) {
        stage.applyTheme(style);
    }

    /// Gives the focus to the command.
    public void focus() {
        form.focus();
    }

    /// The moment that the picture shows; empty before the first test.
    public Optional<Moment> moment() {
        return Optional.ofNullable(shown)
                .filter(each -> each.recording().size() > 0)
                .map(each ->
                        new Moment(
                                lesson.chapters().get(each.number() - 1).title(),
                                each.recording(),
                                each.shownMsProperty().get()));
    }

    // ---- testing -------------------------------------------------------------------------------

    public boolean isRunning() {
        return attempt != null && attempt.isRunning();
    }

    private void startTests() {
        trouble = "";
        try {
            form.entered().ifPresent(this::start);
        } catch (IllegalArgumentException e) {
            trouble = String.valueOf(e.getMessage());
            form.focus();
        }
        arrange();
    }

    private void start(ProgramCommand command) {
        Attempt before = attempt;
        attempt = null;
        shown = null;
        stage.show(null);
        if (before != null) {
            before.close();
        }
        int port = kafkaPortProperty().get() ? ClusterSetup.KAFKA_PORT : 0;
        attempt = new Attempt(lesson, command, port, commands, this::follow);
        attempt.start(() -> {
            awaitNoCluster.run();
            if (before != null) {
                before.awaitEnd();
            }
        });
        task.set(false);
        test.requestFocus();
    }

    /// Shows the test that runs, and at the end the first one that has failed.
    private void follow() {
        Attempt now = attempt;
        if (now == null) {
            return;
        }
        List<WatchedTest> tests = now.tests();
        shown = tests.isEmpty() ? null : tests.getLast();
        if (!now.isRunning() && hasAllResults(now)) {
            now.results().stream()
                    .filter(result -> !result.passed())
                    .findFirst()
                    .ifPresent(failed -> shown = tests.get(failed.number() - 1));
            onTested.accept((int) now.results().stream().filter(TestResult::passed).count());
        }
        now.failure().ifPresent(failure -> trouble = explain(failure));
        if (!now.isRunning() && (now.failure().isPresent() || moment().isEmpty())) {
            task.set(true);
        }
        arrange();
    }

    private boolean hasAllResults(Attempt of) {
        return of.results().size() == lesson.chapters().size();
    }

    private static String explain(RuntimeException failure) {
        return failure instanceof PortInUseException taken
                ? say(
                        "Port %s is in use by another program, such as Kafka in Docker or a"
                                + " second Vitrine.",
                        taken.port())
                : say("The cluster did not start: %s", failure.getMessage());
    }

    private void choose(int number) {
        shown = Objects.requireNonNull(attempt).tests().get(number - 1);
        task.set(false);
        arrange();
    }

    /// Ends the tests and the program, if they run.
    public void stop() {
        if (attempt != null) {
            attempt.stop();
        }
    }

    /// Blocks until the program and the cluster of stopped tests are gone.
    public void awaitEnd() {
        if (attempt != null) {
            attempt.awaitEnd();
        }
    }

    // ---- what it shows -------------------------------------------------------------------------

    private void arrange() {
        arrangeTools();
        Attempt now = attempt;
        List<TestResult> known = now == null ? List.of() : now.results();
        boolean hasPassed =
                now != null && hasAllResults(now) && known.stream().allMatch(TestResult::passed);
        summary.setText(summary());
        remark.setText((trouble.isEmpty() && hasPassed) ? exercise.success() : trouble);
        remark.getStyleClass().removeAll("v-tone-good", "v-tone-bad");
        remark.getStyleClass().add(trouble.isEmpty() ? "v-tone-good" : "v-tone-bad");
        PanelParts.show(remark, !remark.getText().isEmpty());
        results.show(
                known,
                now == null ? 0 : now.tests().size(),
                shown == null ? 0 : shown.number(),
                isRunning());
        stage.show(shown);
        output.show(shown == null ? FXCollections.observableArrayList() : shown.output());
        PanelParts.show(moment, !isRunning() && shown != null && shown.hasMoment());
        form.setDisable(isRunning());
        if (now == null) {
            test.setText(say("Test my program"));
        } else {
            test.setText(isRunning() ? say("Stop the tests") : say("Test again"));
        }
    }

    private void arrangeTools() {
        String live = shown == null ? "" : shown.address();
        if (kafkaPortProperty().get()) {
            address.setText("localhost:" + ClusterSetup.KAFKA_PORT);
        } else {
            address.setText(live.isEmpty() ? "KAFKA_BOOTSTRAP_SERVERS" : live);
        }
        int hints = exercise.hints().size();
        nextHint.set(
                hints == 0
                        ? ""
                        : say("Hint %d of %d", Math.min(taskPane.shownHints() + 1, hints), hints));
    }

    private String summary() {
        int count = lesson.chapters().size();
        Attempt now = attempt;
        if (now == null) {
            return say("Your program must pass %s {test|tests}.", count);
        }
        if (now.isRunning()) {
            return say("Test %s of %s runs …", Math.max(1, now.tests().size()), count);
        }
        return hasAllResults(now)
                ? ExerciseText.summary(now.results())
                : say("The tests have stopped.");
    }

    /// Ends the tests. Blocks until the program and the cluster are gone.
    @Override
    public void close() {
        Attempt last = attempt;
        attempt = null;
        shown = null;
        stage.show(null);
        if (last != null) {
            last.close();
            last.awaitEnd();
        }
    }
}
