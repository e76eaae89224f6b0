package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.draw.DrawingView;

import javafx.geometry.Bounds;
import javafx.geometry.Point2D;
import javafx.scene.Node;
import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.IntStream;

/// A student opens free play, and it explains what the student does: once by mouse, once by keys.
@Tag("slow")
final class ExploreJourneyTest {
    private static final String FAILOVER =
            "Broker 2 was silent for 1.5 s, so broker 3 now leads orders-1.";

    private static OpenWindow open() {
        WindowPreferences preferences = WindowPreferences.none();
        preferences.size(1_366, 768);
        return OpenWindow.of(() ->
                new WindowParts(
                        new VitrineWindow(
                                StartOptions.ofWelcome().onPort(0),
                                preferences,
                                LessonLibrary.shipped(LessonLibrary.ENGLISH))));
    }

    @Test
    void byMouse() {
        try (OpenWindow open = open()) {
            DrawingView stage = open.window().stage();
            open.click("#all-lessons");
            open.click("#explore");
            awaitKitchen(open);

            open.click(stage, "kill-2");
            awaitFailover(open);
            SentenceCommands.run(open, "news-again");
            awaitReplay(open);
            SentenceCommands.run(open, "news-why");
            open.side().awaitText("#details-answer", "because broker 2 is killed");
            open.click("#side-close");

            open.click(".v-time-news");
            open.click("#time-play");
            awaitPlaying(open);
            open.click("#time-live");

            open.click("#addConsumer");
            open.submit("#add-consumer");
            awaitThirdCook(open);
            open.click(stage, Fx.on(() -> member(open, "cook3").id()), new Point2D(12, 12));
            assertThat(Fx.on(() -> open.window().model().inspectionProperty().get().title()))
                    .isEqualTo("cook3");
            open.click(stage, "crash-cook3");
            awaitCrash(open);

            open.click("#addBroker");
            awaitFourthBroker(open);
            open.clickBroker(4);
            open.side().act("remove");
            open.submit("#ask-remove");
            Await.until(
                    "three brokers",
                    () ->
                            !open.hasElement("broker-4")
                                    && open.session().cluster().nodeIds().size() == 3);
            open.click("#undo");
            Await.until(
                    "that it stays",
                    () ->
                            open.window()
                                    .notifications()
                                    .shown()
                                    .startsWith(
                                            "Your last action cannot be undone. Broker 4 is"
                                                    + " removed"));
            for (String tab : Fx.on(open.window().drawer()::ids)) {
                open.click("#tab-" + tab);
            }

            open.click("#new-cluster-empty");
            open.agreeToDiscard();
            awaitEmpty(open);
            open.click("#new-cluster-pipeline");
            Await.until("a waiter", () -> member(open, "waiter1") != null);
        }
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void byKeys() {
        try (OpenWindow open = open()) {
            tabTo(open, "explore");
            awaitKitchen(open);

            open.robot.type(KeyCode.DIGIT2, KeyCode.K);
            awaitFailover(open);
            open.robot.type(KeyCode.A);
            awaitReplay(open);

            open.robot
                    .press(KeyCode.SHIFT)
                    .type(KeyCode.LEFT, 3)
                    .release(KeyCode.SHIFT)
                    .type(KeyCode.SPACE);
            awaitPlaying(open);
            open.robot.press(KeyCode.SHIFT).type(KeyCode.END).release(KeyCode.SHIFT);
            undo(open);
            Await.until(
                    "all in sync",
                    () ->
                            open.window().shown().brokersDown() == 0
                                    && open.window().shown().underReplicated() == 0);

            addByKeys(open, 4);
            Await.until("the form", () -> open.has("#add-consumer"));
            open.robot.type(KeyCode.ENTER);
            awaitThirdCook(open);
            Fx.on(() -> {
                open.window().stage().requestFocus();
                return true;
            });
            for (int i = 0;
                    i < 200
                            && !Fx.on(() ->
                                    open.window()
                                            .model()
                                            .selectedClient()
                                            .equals(Optional.of("cook3")));
                    i++) {
                open.robot.type(KeyCode.TAB);
                if (Fx.on(
                        () ->
                                String.valueOf(open.window().stage().getAccessibleText())
                                        .contains("cook3"))) {
                    open.robot.type(KeyCode.ENTER);
                }
            }
            open.robot.type(KeyCode.K);
            awaitCrash(open);

            addByKeys(open, 1);
            awaitFourthBroker(open);
            open.robot.type(KeyCode.DIGIT4, KeyCode.DELETE);
            // The key asks the same question as the menu.
            Await.until("the question", () -> open.has("#ask-remove"));
            open.robot.type(KeyCode.ENTER);
            Await.until(
                    "three brokers",
                    () ->
                            !open.hasElement("broker-4")
                                    && open.session().cluster().nodeIds().size() == 3);

            open.robot.type(KeyCode.N, KeyCode.DOWN, KeyCode.DOWN, KeyCode.ENTER);
            tabTo(open, "discard-cluster");
            awaitEmpty(open);
        }
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void aCrashedConsumerStartsAgainFromItsCard() {
        try (OpenWindow open = open()) {
            DrawingView stage = open.window().stage();
            open.click("#all-lessons");
            open.click("#explore");
            awaitKitchen(open);
            open.click("#time-pause");

            open.click(stage, "crash-cook2");
            Await.until("the button to start it", () -> open.hasElement("restart-cook2"));
            open.click(stage, "restart-cook2");
            open.click("#time-pause");
            Await.until("cook2 to run again", () -> open.hasElement("crash-cook2"));
        }
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void undoTakesBackTheLastActionWhateverItWas() {
        try (OpenWindow open = OpenWindow.ofThreeBrokers()) {
            open.click("#addTopic");
            open.submit("#add-topic");
            open.click("#addBroker");
            awaitFourthBroker(open);

            undo(open);
            Await.until(
                    "three brokers",
                    () ->
                            open.window()
                                            .notifications()
                                            .shown()
                                            .equals("Undone: the new broker is removed.")
                                    && !open.hasElement("broker-4"));
            undo(open);
            Await.until("no topic", () -> open.window().shown().topic("orders") == null);
        }
    }

    @Test
    @Tag(Sweep.ONLY_WHOLE)
    void theInputOfAHighConsoleStaysInTheWindow() {
        try (OpenWindow open = OpenWindow.ofThreeBrokers()) {
            open.click("#tab-console");
            Fx.on(() -> {
                open.window().drawer().chosenHeightProperty().set(5_000);
                return true;
            });

            Bounds input =
                    Fx.on(() ->
                            open.node("#console-input")
                                    .localToScene(open.node("#console-input").getLayoutBounds()));
            assertThat(input.getMaxY())
                    .isLessThanOrEqualTo(Fx.on(open.window().scene()::getHeight));
        }
    }

    private static void undo(OpenWindow open) {
        open.robot.press(KeyCode.SHORTCUT).type(KeyCode.Z).release(KeyCode.SHORTCUT);
    }

    private static void addByKeys(OpenWindow open, int item) {
        open.robot.type(KeyCode.ESCAPE);
        for (int i = 0; i < 8 && !Fx.on(() -> open.node("#toolbar").isFocusWithin()); i++) {
            open.robot.type(KeyCode.F6);
        }
        tabTo(open, "add");
        open.robot.type(KeyCode.DOWN, item).type(KeyCode.ENTER);
    }

    /// Moves the focus to a control, and presses it.
    private static void tabTo(OpenWindow open, String id) {
        Await.until(id, () -> open.has("#" + id));
        Callable<Boolean> isThere =
                () ->
                        Optional.ofNullable(open.window().scene().getFocusOwner())
                                .map(Node::getId)
                                .filter(id::equals)
                                .isPresent();
        for (int i = 0; i < 200 && !Fx.on(isThere); i++) {
            open.robot.type(KeyCode.TAB);
        }
        assertThat(Fx.on(isThere)).as("the focus reaches %s", id).isTrue();
        open.robot.type(KeyCode.SPACE);
    }

    private static String text(OpenWindow open, String id) {
        return open.window().scene().lookup(id) instanceof Labeled label ? label.getText() : "";
    }

    private static void awaitSentence(OpenWindow open, String sentence) {
        Await.until(
                sentence,
                () ->
                        text(open, "#news-text").equals(sentence)
                                || text(open, "#news-more").startsWith(sentence));
    }

    private static @Nullable DrawnElement member(OpenWindow open, String name) {
        return open.window().stage().drawing().elements().stream()
                .filter(each ->
                        each.subject() instanceof Subject.OfMember && each.text().equals(name))
                .findFirst()
                .orElse(null);
    }

    private static void awaitText(OpenWindow open, String pattern) {
        Await.until(
                pattern,
                () ->
                        open.window().stage().drawing().elements().stream()
                                .anyMatch(each -> each.text().matches(pattern)));
    }

    private static void awaitKitchen(OpenWindow open) {
        awaitSentence(open, "A shop sends orders to three partitions, and two cooks share them.");
        // The lessons are read in the background. Until then no sentence offers one.
        Await.until(
                "the lessons", () -> open.window().lessonList().catalogueProperty().get() != null);
        Await.until(
                "two cooks at work",
                () ->
                        open.window().shown().groups().stream()
                                                .flatMap(group -> group.members().stream())
                                                .filter(each -> !each.assignment().isEmpty())
                                                .count()
                                        == 2
                                && open.hasElement("replica-orders-2@3"));
    }

    private static void awaitFailover(OpenWindow open) {
        awaitSentence(open, FAILOVER);
        awaitText(open, "(just )?took over");
        assertThat(Fx.on(() -> Menus.item(open.window().scene(), "news-lesson").getText()))
                .isEqualTo("Open the lesson “Kill the leader”");
    }

    private static void awaitReplay(OpenWindow open) {
        Await.until(
                "the first phase",
                () ->
                        open.window().playback().isReplay()
                                && text(open, "#news-text").contains("roker 2")
                                && open.node("#past-frame").isVisible());
        assertThat(open.session().cluster().clock().isPaused()).isFalse();
        assertThat(open.session().cluster().clock().slowdown()).isEqualTo(1);
        Await.until("the present", () -> !open.window().playback().isReplay());
    }

    private static void awaitPlaying(OpenWindow open) {
        long fromMs = Fx.on(() -> open.window().travel().pastMs().orElseThrow());
        Await.until(
                "that the past moves",
                () ->
                        open.window().travel().isPast()
                                && open.window().model().nowMs() > fromMs + 300
                                && open.window().playback().isPlaying());
    }

    private static void awaitThirdCook(OpenWindow open) {
        // The episode shows the move, in place of a label on the partition.
        // The number of the phase depends on when the members send their heartbeats.
        Await.until(
                "the phases of the rebalance",
                () ->
                        IntStream.rangeClosed(1, Episode.PHASES_MAX)
                                .anyMatch(number ->
                                        open.enabled(number + "  New assignment").isPresent()));
        awaitSentence(
                open, "cook3 joined the group kitchen, so its partitions were shared out again.");
        Await.until("its card", () -> member(open, "cook3") != null);
    }

    private static void awaitCrash(OpenWindow open) {
        Await.until("the phase of the crash", () -> open.enabled("1  No heartbeat").isPresent());
        Await.until(
                "the rebalance",
                () ->
                        (text(open, "#news-text") + text(open, "#news-more"))
                                .matches(
                                        ".*(cook3 was silent for|because cook3 crashed before).*"));
    }

    private static void awaitFourthBroker(OpenWindow open) {
        Await.until("a fourth broker", () -> open.hasElement("broker-4"));
        open.session().awaitReady();
    }

    private static void awaitEmpty(OpenWindow open) {
        awaitSentence(open, "The cluster has no topics yet.");
        Await.until(
                "three brokers",
                () ->
                        open.hasElement("broker-3")
                                && open.window().shown().partitionsOfUsers().isEmpty());
    }
}
