package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.paint.Picture;
import dev.vitrine.presenter.ChallengeModel;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.ui.command.Command;
import dev.vitrine.ui.command.Scope;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.side.SideTab;

import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.Scene;
import javafx.scene.control.ButtonBase;
import javafx.scene.control.ContextMenu;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;
import javafx.stage.PopupWindow;
import javafx.stage.Window;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import java.awt.Graphics2D;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Stream;

/// Walks through every screen, menu and form, and runs the [ControlChecks] on each. With
/// `-Dpictures=FOLDER` it also saves a picture of each, in both themes.
@Tag("slow")
final class AllScreensTest {
    private static final List<Command> FORMS =
            List.of(
                    Command.ADD_TOPIC,
                    Command.ADD_PRODUCER,
                    Command.ADD_CONSUMER,
                    Command.ADD_RECORD,
                    Command.ADD_FAULT,
                    Command.WATCH,
                    Command.COMPARE,
                    Command.TIMINGS,
                    Command.KEYS,
                    Command.ABOUT);

    /// The most controls that one mode adds to the toolbar.
    private static final int TOOLS_MAX = 5;

    @TempDir private Path home;
    private final Set<String> faults = new LinkedHashSet<>();
    private Screens screens;
    private OpenWindow open;
    private String prefix = "";
    private int count;

    static Stream<Arguments> windows() {
        return Sweep.of(
                Stream.of(
                        Arguments.of(1_024, 640, "de"),
                        Arguments.of(1_024, 640, "en"),
                        Arguments.of(1_920, 1_080, "de"),
                        Arguments.of(1_920, 1_080, "en")),
                Stream.of(Arguments.of(1_024, 640, "de")));
    }

    @ParameterizedTest
    @MethodSource("windows")
    void everyControlIsFinished(int width, int height, String language) throws IOException {
        prefix = width + "-" + language;
        try (Screens opened = new Screens(home, width, height, language)) {
            screens = opened;
            open = opened.open;
            walkThroughLessons();
            walkThroughFreePlay();
            walkThroughMenus();
        }

        assertThat(faults).isEmpty();
    }

    private void walkThroughLessons() {
        LessonModel lesson = open.window().lesson();
        Await.until(
                "the first screen",
                () -> lesson.stepProperty().get() == 1 && open.enabled("#main-button").isPresent());
        check("first screen");
        assertThat(Fx.on(this::toolbarButtons))
                .containsExactly("all-lessons", "explore", "show-words", "language");
        run(Command.LESSONS);
        check("list of lessons");
        run(Command.HAND_IN);
        check("hand in");
        screens.enter(Scope.LESSON);
        check("lesson");
        run(Command.GLOSSARY);
        check("glossary");
        run(Command.GLOSSARY);
        checkForm(Command.MEASURE);
        screens.startOwnLesson(2);
        check("question");
        open.click("#answer-1");
        Await.until(
                "the last page",
                () -> {
                    open.window().layout().goOn();
                    return lesson.phaseProperty().get() == Phase.FINISHED;
                });
        check("last page");
        screens.start("challenge-1");
        Await.until(
                "the challenge",
                () -> lesson.challenge().stateProperty().get() == ChallengeModel.State.CHANGING);
        check("challenge");
        for (Scope each : List.of(Scope.PUZZLE, Scope.ASKING, Scope.EXERCISE, Scope.EDITOR)) {
            screens.enter(each);
            check(each.name().toLowerCase(Locale.ROOT));
        }
    }

    private void walkThroughFreePlay() {
        screens.enter(Scope.EXPLORE);
        check("free play");
        FORMS.forEach(this::checkForm);
        open.offer("broker-2");
        check("menu of a broker");
        open.click("#offered-kill");
        Await.until(
                "the failover",
                () ->
                        open.enabled("#problems").isPresent()
                                && open.window().playback().hasPhases());
        check("failover");
        Await.until(
                "its result",
                () -> {
                    open.window().playback().skip();
                    return open.enabled("#news-menu").isPresent();
                });
        check("after a kill");
        run(Command.INSPECTOR);
        for (SideTab tab : SideTab.values()) {
            open.click("#side-" + tab.id());
            check("side panel, " + tab.id());
        }
        run(Command.INSPECTOR);
        run(Command.EARLIER);
        Await.until("the past", () -> open.enabled("#time-fork").isPresent());
        run(Command.EXPORT_FILM);
        check("film bar in the past");
        open.click("#film-close");
        run(Command.GO_LIVE);
    }

    private void walkThroughMenus() {
        for (Menu menu : Fx.on(() -> List.copyOf(Menus.bar(open.window().scene()).getMenus()))) {
            open.clickInMenus(menu.getId());
            Await.until(menu.getId(), menu::isShowing);
            check(menu.getId());
            for (MenuItem item : Fx.on(() -> List.copyOf(menu.getItems()))) {
                if (item instanceof Menu submenu && !submenu.isDisable()) {
                    open.clickInMenus(submenu.getId());
                    Await.until(submenu.getId(), () -> submenu.isShowing() && menus().size() == 2);
                    check("submenu " + submenu.getId());
                    screens.run(submenu::hide);
                }
            }
            screens.run(menu::hide);
        }
    }

    private List<String> toolbarButtons() {
        return RandomInputs.shown(open.node("#toolbar"))
                .filter(each ->
                        each instanceof ButtonBase && !each.getStyleClass().contains("v-step"))
                .map(Node::getId)
                .toList();
    }

    private void run(Command command) {
        Await.until(command.name(), () -> open.window().commands().isPossible(command));
        screens.run(() -> open.window().commands().run(command));
    }

    private void checkForm(Command command) {
        run(command);
        Await.until("the form", open.window().overlays()::isShown);
        check("form " + command.id());
        screens.run(open.window().overlays()::hide);
    }

    private void check(String name) {
        // Some parts arrange themselves in the frame after they appear.
        int[] frames = {0};
        Await.until("two frames", () -> ++frames[0] > 2);
        screens.run(() -> {
            Scene scene = open.window().scene();
            ScaledRoot.settle(scene);
            save(name);
            assertThat(toolbarButtons().stream().filter(id -> !id.matches("problems|bootstrap")))
                    .as(name)
                    .startsWith("all-lessons", "explore")
                    .hasSizeLessThanOrEqualTo(2 + TOOLS_MAX);
            List<Window> menus = menus();
            ControlChecks.of(menus.isEmpty() ? front(scene) : menus.getLast().getScene().getRoot())
                    .forEach(each -> faults.add(name + ": " + each));
            menus.stream()
                    .filter(each -> each.getHeight() > scene.getHeight())
                    .forEach(_ -> faults.add(name + " is higher than the window"));
        });
    }

    private static List<Window> menus() {
        return Window.getWindows().stream().filter(ContextMenu.class::isInstance).toList();
    }

    /// The open form or sheet, or else the whole window.
    private static Parent front(Scene scene) {
        return RandomInputs.shown(scene.getRoot())
                .filter(each ->
                        each.getStyleClass().contains("v-form")
                                || each.getStyleClass().contains("v-sheet"))
                .map(Parent.class::cast)
                .findFirst()
                .orElse(scene.getRoot());
    }

    private void save(String name) {
        String folder = System.getProperty("pictures");
        if (folder == null) {
            return;
        }
        count++;
        Scene scene = open.window().scene();
        for (WindowPreferences.Look look :
                List.of(WindowPreferences.Look.DARK, WindowPreferences.Look.LIGHT)) {
            open.window().appearance().setLook(look);
            BufferedImage picture = Picture.pixels(scene.snapshot(null));
            Graphics2D pen = picture.createGraphics();
            for (Window each : Window.getWindows()) {
                if (each instanceof PopupWindow) {
                    pen.drawImage(
                            Picture.pixels(each.getScene().snapshot(null)),
                            (int) (each.getX() - scene.getWindow().getX() - scene.getX()),
                            (int) (each.getY() - scene.getWindow().getY() - scene.getY()),
                            null);
                }
            }
            try {
                Picture.write(
                        picture,
                        Files.createDirectories(Path.of(folder))
                                .resolve(
                                        "%s-%s-%02d-%s.png"
                                                .formatted(
                                                        prefix,
                                                        look,
                                                        count,
                                                        name.replace(' ', '-'))));
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }
}
