package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.playback.SlowMotion;
import dev.vitrine.presenter.AutoModel;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.CommandSet;
import dev.vitrine.ui.command.Handlers;
import dev.vitrine.ui.command.Scope;
import dev.vitrine.ui.run.Session;

import javafx.scene.control.Button;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.stage.PopupWindow;
import javafx.stage.Window;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/// Goes through all declared commands in all scopes. Each is in the menu bar. If it is not grey,
/// the robot clicks it, and the window must change. If it is grey in one of its own scopes, the
/// test runs its effect anyway, and the window must not change.
@Tag("slow")
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class AllCommandsTest {
    /// How long the test watches a window that must not change.
    private static final int QUIET_FRAMES = 10;

    /// These say where the user is, so they are not grey there, and change nothing.
    private static final Set<Command> PLACES =
            Set.of(Command.LESSONS, Command.EXPLORE_FREELY, Command.FIT);

    /// While these are grey, their effect would be a wrong one: it would edit one of Vitrine's
    /// lessons, leave the present, or show a lesson view without a lesson.
    private static final Set<Command> WOULD_BE_WRONG =
            Set.of(Command.EDIT_LESSON, Command.LATER, Command.BACK);

    @TempDir private Path home;
    private final List<String> faults = new ArrayList<>();
    private final Set<Command> worked = EnumSet.noneOf(Command.class);
    private Screens screens;
    private OpenWindow open;
    private CommandSet commands;
    private int dialogs;

    /// Phases also go on by themselves, unless the test has paused them.
    private boolean watchesPhases;

    /// Whether the next command begins in the same state as the last one.
    private boolean isRestored = true;

    @BeforeEach
    void openWindow() throws IOException {
        screens = new Screens(home, 1_366, 768, "en");
        open = screens.open;
        commands = screens.window().commands();
        screens.run(() ->
                screens.window()
                        .files()
                        .answer((_, _) -> {
                            dialogs++;
                            return null;
                        }));
    }

    @AfterEach
    void closeWindow() {
        screens.close();
    }

    @ParameterizedTest
    @Tag(Sweep.ONLY_WHOLE)
    @EnumSource(value = Scope.class, names = "LECTURE", mode = EnumSource.Mode.EXCLUDE)
    void eachCommandWorksFromTheMenuBarOrIsGrey(Scope scope) {
        screens.enter(scope);
        for (Command command : Command.values()) {
            if (command != Command.QUIT) {
                check(command, scope);
            }
        }

        assertThat(faults).isEmpty();
        assertThat(worked).contains(Command.ABOUT, Command.OPEN);
    }

    /// Each of these commands is grey in a scope that has just begun.
    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void commandsThatNeedAStateWorkInIt() {
        for (Command each :
                List.of(
                        Command.KILL,
                        Command.LOSE_POWER,
                        Command.STOP,
                        Command.PAUSE_BROKER,
                        Command.CUT_OFF,
                        Command.SLOW_DISK,
                        Command.SHOW_OFFERS,
                        Command.DISMISS)) {
            checkAfter(each, Scope.EXPLORE, () -> select(new Subject.OfNode(2)));
        }
        checkAfter(Command.REMOVE, Scope.EXPLORE, () -> select(new Subject.OfTopic("orders")));
        for (Command each : List.of(Command.RESTART, Command.UNDO, Command.PREVIOUS_PROBLEM)) {
            checkAfter(each, Scope.EXPLORE, this::kill);
        }
        for (Command each :
                List.of(Command.NEXT_PHASE, Command.PREVIOUS_PHASE, Command.REPLAY_EPISODE)) {
            checkAfter(each, Scope.EXPLORE, this::pauseInAFailover);
        }
        checkAfter(Command.STEP, Scope.EXPLORE, () -> now(Command.PAUSE));
        checkAfter(
                Command.DELIVER,
                Scope.EXPLORE,
                () ->
                        open.session()
                                .cluster()
                                .apply(Fault.parse("hold PRODUCE clients->any"))
                                .join());
        for (Command each : List.of(Command.LATER, Command.GO_LIVE, Command.FORK)) {
            checkAfter(each, Scope.EXPLORE, () -> now(Command.EARLIER));
        }
        checkAfter(
                Command.SHOW_RUN,
                Scope.EXPLORE,
                () -> {
                    now(Command.EARLIER);
                    now(Command.FORK);
                });
        checkAfter(
                Command.NEXT_PROBLEM,
                Scope.EXPLORE,
                () -> {
                    kill();
                    await(Command.PREVIOUS_PROBLEM);
                    screens.run(() ->
                            open.window()
                                    .travel()
                                    .goTo(open.window().travel().recording().firstMs()));
                });
        checkAfter(Command.SMALLER, Scope.COURSE, () -> now(Command.LARGER));
        checkAfter(
                Command.OPEN_RECENT,
                Scope.COURSE,
                () -> screens.run(() -> screens.preferences.addRecentFile(screens.own)));
        checkAfter(Command.CONTINUE_CLUSTER, Scope.COURSE, () -> {});
        checkAfter(Command.DELETE_CLUSTER, Scope.COURSE, () -> {});
        checkAfter(Command.ANSWER, Scope.LESSON, () -> screens.startOwnLesson(2));
        checkAfter(Command.STEP_BACK, Scope.LESSON, () -> screens.startOwnLesson(2));
        checkAfter(Command.REPLAY_STEP, Scope.LESSON, () -> now(Command.GO_ON));
        checkAfter(
                Command.REDO,
                Scope.EDITOR,
                () -> {
                    screens.run(() ->
                            ((ListView<?>) open.node("#edit-steps")).getSelectionModel().select(1));
                    open.click("#edit-delete");
                    now(Command.UNDO);
                });

        assertThat(faults).isEmpty();
    }

    @Test
    void quitClosesTheWindow() {
        open.clickInMenuBar("quit");

        Await.until("a closed window", () -> !open.window().scene().getWindow().isShowing());
    }

    /// A lecture hides the menu bar, so its commands are keys. The menu lists them.
    @Test
    void lectureHasNoBars() {
        screens.enter(Scope.LECTURE);

        assertThat(Fx.on(() -> Menus.isShown(Menus.bar(open.window().scene())))).isFalse();
        assertThat(Stream.of(Command.values()).filter(each -> each.worksIn(Scope.LECTURE)))
                .allMatch(each -> !each.keysIn(Scope.LECTURE).isEmpty());
    }

    private void select(Subject thing) {
        screens.run(() -> open.window().model().selectionProperty().set(thing));
    }

    private void kill() {
        select(new Subject.OfNode(open.partition("orders", 0).leader()));
        now(Command.KILL);
    }

    private void pauseInAFailover() {
        screens.run(() -> open.window().playback().setSlowMotion(SlowMotion.ALWAYS));
        kill();
        Await.until(
                "the second phase",
                () ->
                        open.window().playback().hasPhases()
                                && open.window().playback().frame().phase() != null
                                && open.window().playback().frame().phase().index() > 0);
        screens.run(() -> open.window().playback().setPaused(true));
        watchesPhases = true;
    }

    private void await(Command command) {
        Await.until(
                command + " to be possible",
                () ->
                        commands.isPossible(command)
                                && Handlers.choices(commands, command)
                                        .map(all -> !all.isEmpty())
                                        .orElse(true));
    }

    private void now(Command command) {
        await(command);
        screens.run(() -> commands.run(command));
    }

    private void checkAfter(Command command, Scope scope, Runnable prepare) {
        screens.enter(scope);
        watchesPhases = false;
        prepare.run();
        await(command);
        isRestored = false;
        check(command, scope);
        assertThat(worked).as(faults.toString()).contains(command);
    }

    private void check(Command command, Scope scope) {
        List<MenuItem> items = Fx.on(() -> itemsOf(command));
        Optional<MenuItem> target =
                items.stream()
                        .filter(each -> !each.isDisable() && !(each instanceof Menu))
                        .filter(each ->
                                !(each instanceof RadioMenuItem value && value.isSelected()))
                        .findFirst();
        if (items.isEmpty() && !Handlers.isInline(commands, command)) {
            faults.add(command + " is in no menu");
        } else if (!command.worksIn(scope)) {
            items.stream()
                    .filter(each -> !each.isDisable())
                    .forEach(_ -> faults.add(command + " is not grey"));
        } else if (target.isPresent()) {
            click(command, target.get().getId(), scope);
        } else if (!WOULD_BE_WRONG.contains(command)
                && Fx.on(() -> Handlers.choices(commands, command).isEmpty())) {
            force(command, scope);
        }
    }

    /// The item of a command in the menu bar, and the items of its choices.
    private List<MenuItem> itemsOf(Command command) {
        Set<String> ids = new HashSet<>(Set.of(command.id()));
        Handlers.choices(commands, command).orElse(List.of()).forEach(each -> ids.add(each.id()));
        Menu menu =
                Menus.bar(open.window().scene()).getMenus().get(command.group().title().ordinal());
        return Menus.all(Menus.itemsOf(menu))
                .filter(each -> each.getId() != null && ids.contains(each.getId()))
                .toList();
    }

    private void click(Command command, String id, Scope scope) {
        screens.run(() -> {
            open.window().notifications().info("");
            Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, "before"));
        });
        WindowState before = Fx.on(this::state);
        open.clickInMenuBar(id);
        try {
            if (!PLACES.contains(command) || isElsewhere(command, scope)) {
                Await.until(
                        "an effect of " + command,
                        () -> !state().equals(before),
                        Math.min(10, Fx.PATIENCE_S));
            }
            worked.add(command);
        } catch (AssertionError _) {
            faults.add(command + " has no effect: " + Fx.on(open.window().notifications()::shown));
        }
        restore(before, scope);
    }

    private static boolean isElsewhere(Command command, Scope scope) {
        return command == Command.LESSONS
                ? scope != Scope.COURSE
                : command == Command.EXPLORE_FREELY && !Scope.PANELS.contains(scope);
    }

    private void force(Command command, Scope scope) {
        WindowState before = Fx.on(this::state);
        screens.run(() -> Handlers.force(commands, command));
        waitForFrames();
        WindowState after = Fx.on(this::state);
        if (!after.equals(before)) {
            faults.add(command + " is grey, but has an effect: " + after.without(before));
        }
        restore(before, scope);
    }

    private static void waitForFrames() {
        int[] frames = {0};
        Await.until("some frames", () -> ++frames[0] > QUIET_FRAMES);
    }

    private void restore(WindowState before, Scope scope) {
        WindowParts window = open.window();
        screens.run(() -> {
            List.copyOf(Window.getWindows()).stream()
                    .filter(PopupWindow.class::isInstance)
                    .forEach(Window::hide);
            window.overlays().hide();
            window.glossary().hide();
            window.lesson().auto().stateProperty().set(AutoModel.State.OFF);
            window.model().selectionProperty().set(null);
            window.drawer().openProperty().set(false);
            window.tabs().besideGridProperty().set(false);
            window.appearance().setProjector(false);
            window.appearance().setPercent(100);
            window.stageLayout().choose(null);
            if (window.scene().lookup("#film-close") instanceof Button close) {
                close.fire();
            }
            if (!window.lessonList().library().language().equals("en")) {
                window.lessonList().setLanguage("en");
            }
            Menus.find(window.scene(), "picture-brokers").ifPresent(MenuItem::fire);
        });
        if (isRestored && !Fx.on(this::state).run().equals(before.run())) {
            screens.enter(scope);
        }
    }

    /// What commands change. A running cluster changes none of it by itself.
    ///
    /// @param run the part that only a new start of the scope restores
    private record WindowState(List<Object> run, List<Object> rest) {
        List<Object> without(WindowState other) {
            return Stream.concat(run.stream(), rest.stream())
                    .filter(each -> !other.run.contains(each) && !other.rest.contains(each))
                    .toList();
        }
    }

    private WindowState state() {
        WindowParts window = open.window();
        LessonModel lesson = window.lesson();
        Optional<Session> session = Optional.ofNullable(window.session());
        return new WindowState(
                Arrays.asList(
                        commands.scope(),
                        window.mode().getClass(),
                        session.map(System::identityHashCode),
                        session.map(it -> it.run().executor().actionLog().newest().size()),
                        session.filter(_ -> commands.scope() == Scope.EXPLORE)
                                .map(it ->
                                        it.cluster().clock().isPaused()
                                                ? it.cluster().clock().nowMs()
                                                : -1),
                        session.map(it -> it.cluster().clock().slowdown()),
                        window.travel().pastMs(),
                        window.travel().branches().shown().number(),
                        window.playback().isReplay(),
                        Optional.ofNullable(window.playback().frame().phase())
                                .filter(_ -> watchesPhases)
                                .map(it -> it.index()),
                        lesson.stepProperty().get(),
                        lesson.promptProperty().get(),
                        lesson.selectedProperty().get(),
                        Optional.ofNullable(lesson.questionProperty().get()).map(it -> it.given()),
                        lesson.puzzle().hint(),
                        Stream.of("#hint", "#edit-steps").map(this::contentOf).toList()),
                Arrays.asList(
                        dialogs,
                        screens.preferences.text().replaceAll("#.*", ""),
                        Clipboard.getSystemClipboard().getString(),
                        window.overlays().isShown(),
                        Window.getWindows().stream()
                                .filter(each ->
                                        each instanceof ContextMenu menu
                                                && "offer".equals(menu.getId()))
                                .count(),
                        window.glossary().openProperty().get(),
                        window.model().selectionProperty().get(),
                        window.appearance().isForProjector(),
                        window.lesson().auto().stateProperty().get(),
                        window.scene().getFocusOwner(),
                        Stream.of("#film-close", "#checks", "#student-name")
                                .map(id -> open.enabled(id).isPresent())
                                .toList()));
    }

    private String contentOf(String query) {
        return switch (open.window().scene().lookup(query)) {
            case Labeled button -> button.getText();
            case ListView<?> list -> list.getItems().toString();
            case null, default -> "";
        };
    }
}
