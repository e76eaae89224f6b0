package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.common.WindowPreferences.Layout;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.run.Session;

import javafx.scene.control.Labeled;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/// A new user opens the window, kills a broker, starts the first lesson, and comes back another
/// day.
final class WelcomeJourneyTest {
    private static final StartOptions WELCOME = StartOptions.ofWelcome().onPort(0);
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    @TempDir private Path home;

    private WindowPreferences preferences() {
        return WindowPreferences.in(home.resolve("window.properties"));
    }

    @Test
    void newUserSeesAFailoverAndStartsTheFirstLesson() {
        try (OpenWindow open = OpenWindow.with(WELCOME, preferences(), LESSONS)) {
            LessonModel lesson = open.window().lesson();
            Await.until("an order on its way", () -> hasMovingRecord(open));
            Await.until("one control pulses", () -> control(open).isPresent());
            assertThat(Fx.on(() -> text(open, "#own-brokers")))
                    .contains("Vitrine's own", "Apache Kafka 4.4", "not affiliated");

            assertThat(Fx.on(() -> open.window().shown().controller().node()))
                    .as("the controller, which is not the leader")
                    .isEqualTo(1);
            open.click(open.window().layout().stage(), Fx.on(() -> control(open).orElseThrow()));
            awaitText(
                    open,
                    "#who-took-over",
                    "Broker 2 is dead, so nobody can write or read orders.");
            open.robot.type(KeyCode.RIGHT);
            awaitText(
                    open, "#who-took-over", "The controller waits for a heartbeat from broker 2.");
            open.click("#lesson-phases-skip");
            Await.until(
                    "who took over",
                    () ->
                            text(open, "#who-took-over")
                                    .equals(
                                            "Broker 2 was silent for 1.5 s, so broker 3 took"
                                                    + " over."));
            awaitText(open, "#sentence", "Orders lost: 0. The kitchen goes on cooking.");
            assertThat(Fx.on(() -> open.window().layout().stage().drawing().elements()))
                    .extracting(DrawnElement::id)
                    .contains("took-over-orders-0@3")
                    .anyMatch(id -> id.startsWith("cell-orders-0@3-"));
            assertThat(Fx.on(() -> open.has("#own-brokers")))
                    .as("the legal notice, a second time")
                    .isFalse();

            open.click(open.window().layout().stage(), "kill-1");
            awaitText(
                    open,
                    "#who-took-over",
                    "Nobody can choose a new leader, because brokers 1 and 2 are down.");
            assertThat(Fx.on(() -> text(open, "#sentence")))
                    .isEqualTo(
                            "The kitchen waits for orders. The brokers also manage the cluster, and"
                                    + " only that needs a majority. Restart a broker (↻).");
            open.click(open.window().layout().stage(), "restart-2");
            awaitText(open, "#sentence", "Orders lost: 0. The kitchen goes on cooking.");
            assertThat(Fx.on(() -> text(open, "#who-took-over"))).startsWith("Broker ");

            open.click("#main-button");
            Await.until(
                    "the first lesson", () -> lesson.titleProperty().get().equals("Why Kafka?"));
        }
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    void returningUserGoesOnWhereTheyWere() {
        try (OpenWindow open = OpenWindow.with(WELCOME, preferences(), LESSONS)) {
            awaitText(open, "#main-button", "Start “Why Kafka?”");
            open.robot.type(KeyCode.SPACE);
            LessonModel lesson = open.window().lesson();
            Await.until(
                    "the first lesson",
                    () ->
                            lesson.welcomeProperty().get() == null
                                    && lesson.stepProperty().get() == 1);
        }
        try (OpenWindow open = OpenWindow.with(WELCOME, preferences(), LESSONS)) {
            Await.until("the course", () -> open.has("#lesson-why-kafka"));
            assertThat(Fx.on(() -> open.node("#lesson-why-kafka").getAccessibleText()))
                    .contains("step 1 of");
            open.robot.type(KeyCode.ESCAPE);
            Await.until(
                    "the way back",
                    () -> text(open, "#main-button").equals("Go on with “Why Kafka?”"));
            open.click("#language");
            open.click("#language-de");
            Await.until(
                    "the first screen in German",
                    () -> open.window().lesson().narrationProperty().get().contains("Küche"));
            assertThat(Fx.on(() -> text(open, "#language"))).isEqualTo("Deutsch");
            open.click("#all-lessons");
            open.click("#explore");
            Await.until("it is stored", () -> isLeftInExplore());
        }
        try (OpenWindow open = OpenWindow.with(WELCOME, preferences(), LESSONS)) {
            assertThat(Fx.on(() -> open.window().layout().isShown())).isFalse();
        }
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    void welcomeThatDoesNotStartSaysWhyAndCanBeTriedAgain() throws IOException {
        String good = Files.readString(LESSONS.welcome().orElseThrow());
        String rate = "\"recordsPerSecond\": 0.4,";
        Path file = home.resolve("welcome.json");
        Files.writeString(
                file,
                good.replace(rate, rate + "\"settings\": {\"security.protocol\": \"SASL_SSL\"},"));
        LessonLibrary broken = new LessonLibrary(home, LessonLibrary.ENGLISH);
        try (OpenWindow open = OpenWindow.with(WELCOME, preferences(), broken)) {
            Await.until(
                    "the reason",
                    () ->
                            text(open, "#ending .v-sentence")
                                    .matches("(?s)The cluster did not start: .*shop.*"));

            Files.writeString(file, good);
            open.click("#start-again");
            Await.until("one control pulses", () -> control(open).isPresent());
        }
    }

    @Test
    @Tag("slow")
    @Tag(Sweep.ONLY_WHOLE)
    void ownWorkIsDiscardedOnlyIfTheUserAgrees() {
        // Without a folder for its settings, the window cannot keep a cluster.
        try (OpenWindow open = OpenWindow.with(WELCOME, WindowPreferences.none(), LESSONS)) {
            Await.until("one control pulses", () -> control(open).isPresent());
            open.click("#explore");
            Await.until(
                    "free play",
                    () ->
                            open.hasElement("client-shop")
                                    && open.window().shown().group("kitchen") != null
                                    && !open.window().layout().isShown());
            assertThat(Fx.on(() -> Menus.item(open.window().scene(), "picture-topics").isVisible()))
                    .isTrue();
            Session session = open.session();
            session.create(new Forms.Topic("mine", 1, 1, 1));

            open.choose("new-cluster-empty");
            assertThat(Fx.on(open.window()::session)).isSameAs(session);
            assertThat(Fx.on(() -> open.has("#discard-sheet"))).isTrue();
            open.robot.type(KeyCode.SPACE);
            Await.until("the end of the question", () -> !open.has("#discard-sheet"));
            assertThat(open.session()).isSameAs(session);

            open.choose("new-cluster-empty");
            open.click("#discard-cluster");
            Await.until("another cluster", () -> open.window().session() != null);
            assertThat(open.session()).isNotSameAs(session);
        }
    }

    private static void awaitText(OpenWindow open, String id, String wanted) {
        Await.until(wanted, () -> text(open, id).equals(wanted));
    }

    private boolean isLeftInExplore() {
        return preferences().layout().equals(Optional.of(Layout.EXPLORE));
    }

    private static boolean hasMovingRecord(OpenWindow open) {
        return open.window().layout().stage().drawing().elements().stream()
                .anyMatch(element -> element.role() == DrawnElement.Role.MESSAGE);
    }

    /// The control that pulses.
    private static Optional<String> control(OpenWindow open) {
        return open.window().layout().stage().drawing().elements().stream()
                .filter(element -> element.action() != null && element.state().equals("STOPS"))
                .map(DrawnElement::id)
                .findFirst();
    }

    private static String text(OpenWindow open, String id) {
        return open.window().scene().lookup(id) instanceof Labeled labeled
                ? Objects.requireNonNull(labeled.getText())
                : "";
    }
}
