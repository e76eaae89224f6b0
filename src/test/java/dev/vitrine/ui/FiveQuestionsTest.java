package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.words.History;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.course.StartOptions;
import dev.vitrine.ui.side.Place;

import javafx.geometry.Orientation;
import javafx.scene.control.Label;
import javafx.scene.control.ListView;
import javafx.scene.control.ScrollBar;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;

/// Five questions that the side panel answers, each from the stage in at most three clicks. The
/// window shows a stored run: a second cook joins, a leader dies with records that nobody has
/// copied, and a cook pauses.
@Tag(Generated.WRITES)
final class FiveQuestionsTest {
    private static final Path RUN = Path.of("src/test/resources/episodes/five-questions.vitrine");
    private static final LessonLibrary LESSONS =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    private OpenWindow open;
    private SideOfWindow side;
    private Snapshot end;

    @BeforeAll
    static void records() throws IOException {
        if (Generated.isWriting() && !Files.exists(RUN)) {
            FiveQuestionsRun.record(RUN);
        }
    }

    @BeforeEach
    void opens() {
        WindowPreferences preferences = WindowPreferences.none();
        preferences.size(1_366, 768);
        preferences.look(WindowPreferences.Look.LIGHT);
        preferences.motion(WindowPreferences.Motion.REDUCED);
        Recording recording = RecordingFile.open(RUN);
        end = recording.at(recording.size());
        open =
                OpenWindow.of(() ->
                        new WindowParts(
                                new VitrineWindow(StartOptions.ofFreePlay(0), preferences, LESSONS),
                                play -> play.show(recording)));
        side = open.side();
        Await.until(
                "the end of the run", () -> open.window().model().moment().atMs() == end.atMs());
    }

    @AfterEach
    void closes() {
        open.close();
    }

    /// The broker that has died.
    private int dead() {
        return end.nodes().stream().filter(each -> !each.isUp()).findFirst().orElseThrow().id();
    }

    private void compare(String name) throws IOException {
        Mouse.leave();
        Golden.check(
                name,
                Fx.on(() -> {
                    open.window().stage().requestFocus();
                    ScaledRoot.settle(open.window().scene());
                    return open.window().side().snapshot(null, null);
                }));
    }

    /// The viewer has just seen the failover, so its phases stand below the stage.
    @Test
    void theAnswerThatNamedTheNewLeaderWithItsBytes() throws IOException {
        Fx.on(() -> {
            Episode failover =
                    History.newestEpisodeOf(new Subject.OfNode(dead()), end).orElseThrow();
            open.window().playback().holdAt(failover.id(), 0, -1);
            return true;
        });

        open.click("#phases-messages");
        side.awaitText("#messages-title", "Failover of broker " + dead());
        side.clickMessage(row -> row.form() == Arrow.Form.ANSWER && row.term().equals("Metadata"));

        String leader = "" + end.partition("orders", 0).leader();
        Await.until(
                "the deciding fields",
                () ->
                        side.rows("Fields that decide")
                                .contains(List.of("leaderId", leader, "the broker that leads")));
        Await.until(
                "the same message on the stage",
                () ->
                        open.window().stage().drawing().elements().stream()
                                .anyMatch(each -> each.id().startsWith("episode-arrow-LEADER")));
        assertThat(Fx.on(() -> open.node("#messages-list").lookupAll(".scroll-bar")))
                .as("the failover needs no scrolling")
                .noneMatch(bar ->
                        bar.isVisible()
                                && ((ScrollBar) bar).getOrientation() == Orientation.VERTICAL);
        compare("side-messages");

        open.click("#message-all");
        Await.until(
                "the four bytes of the leader's id",
                () ->
                        open.window().side().lookupAll(".v-hex-marked").stream()
                                .map(each -> ((Label) each).getText())
                                .filter(text -> text.length() > 1)
                                .collect(Collectors.joining())
                                .equals("00 00 00 0" + leader + " "));
        compare("side-bytes");
    }

    @Test
    void theRecordAtACommittedOffset() throws IOException {
        Snapshot.Lag lag =
                end.group("kitchen").lags().stream()
                        .filter(each -> each.lag() > 0)
                        .findFirst()
                        .orElseThrow();

        open.click(open.window().stage(), "bar-committed-" + lag.id() + "-kitchen");

        side.awaitText("#record-title", lag.id() + ", offset " + lag.committed());
        side.awaitText("#record-fate", "acknowledged");
        Await.until("its row", () -> side.selectedOffset() == lag.committed());
        compare("side-records");
    }

    @Test
    void whoOwnedAPartitionBeforeTheLastRebalance() throws IOException {
        open.click(() -> open.cornerOf("group-kitchen"));

        Await.until(
                "the owners",
                () -> side.rows("owners").contains(List.of("orders-1", "cook2", "cook1")));
        compare("side-owners");
    }

    @Test
    void whyAnAcknowledgedRecordIsLost() throws IOException {
        open.click(() -> open.cornerOf("row-orders-0"));

        side.awaitText("#details-answer", "lost");
        side.awaitText("#details-remarks", "acknowledged with acks=1 and then lost");
        compare("side-lost");
    }

    @Test
    void whichControllerVotedForWhom() throws IOException {
        int controller = end.controller().node();

        open.clickBroker(controller);

        Await.until(
                "a vote for it",
                () ->
                        side.rows("Votes, newest first").stream()
                                .anyMatch(row ->
                                        row.subList(2, 4)
                                                .equals(
                                                        List.of(
                                                                "broker " + controller,
                                                                "granted"))));
        compare("side-votes");
    }

    @Test
    @Tag("slow")
    void aLineOfTheHistoryLeadsToItsMomentAndStays() {
        open.clickBroker(dead());
        open.click("#side-history");
        side.awaitText("#story-list", "Failover of broker " + dead());

        open.click("#story-filter").write("was killed");
        Await.until(
                "one line", () -> ((ListView<?>) open.node("#story-list")).getItems().size() == 1);
        open.click(".v-history-time");

        long killedMs =
                History.newestEpisodeOf(new Subject.OfNode(dead()), end).orElseThrow().beganAtMs();
        Await.until("that moment", () -> open.window().model().momentMs() == killedMs);
        open.click("#story-filter").eraseText(20);
        side.awaitText("#story-list", "fences");
    }

    @ParameterizedTest
    @Tag("slow")
    @CsvSource({
        "timeline, #messages-list", "wire, #messages-list", "microscope, #details-replicas",
        "groups, #details-groups", "ledger, #details-ledger", "why, #details-answer",
        "quorum, #fold-quorum .v-data", "checks, #fold-checks .v-data", "story, #story-list",
        "records, #records-table"
    })
    void eachNameOfATabOpensItsPlace(String name, String part) {
        side.show(Place.named(name).orElseThrow());

        Await.until(part, () -> open.enabled(part).isPresent());
    }
}
