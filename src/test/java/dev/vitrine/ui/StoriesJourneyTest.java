package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.export.slide.LiveLesson;
import dev.vitrine.export.slide.PlayedSteps;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.edit.ProposedFacts;
import dev.vitrine.lesson.edit.ProposedQuestions;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Player;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.still.PictureFaults;
import dev.vitrine.ui.still.ReferenceCheck;

import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/// A teacher records a story by mouse, and accepts what Vitrine offers. The lessons stay in
/// `target/stories`.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
@Timeout(value = 20, unit = TimeUnit.MINUTES)
final class StoriesJourneyTest {
    private static final int PLAYS = Integer.getInteger("plays", 5);

    @TempDir Path home;
    private OpenWindow open;
    private boolean isOpen;

    @BeforeEach
    void shopAndKitchen() {
        WindowPreferences preferences = WindowPreferences.in(home.resolve("window.properties"));
        preferences.size(1_366, 768);
        open = OpenWindow.asAtFirst(preferences);
        isOpen = true;
        open.click("#new-cluster-orders");
        Await.until(
                "both cooks",
                () -> {
                    Snapshot.GroupView kitchen = open.window().shown().group("kitchen");
                    return kitchen != null
                            && kitchen.members().size() == 2
                            && kitchen.lags().stream().filter(lag -> lag.committed() > 0).count()
                                    == 3;
                });
    }

    @AfterEach
    void close() {
        if (isOpen) {
            isOpen = false;
            open.close();
        }
    }

    @Test
    void failover() throws Exception {
        press("kill-2");
        said("now leads");
        check("failover", "leader(", Sign.TOOK_OVER, "\"kill 2\"", "\"skew 2 1\"");
    }

    @Test
    void lost() throws Exception {
        open.offer("client-shop", "acks", "acks-1");
        said("now with acks=1");
        press("plug-1");
        said("shop lost");
        open.click("Reconnect broker 1");
        Await.until("all in sync", () -> open.window().shown().underReplicated() == 0);
        Lesson lesson =
                check(
                        "lost",
                        "lost(orders) >=",
                        Sign.LOST,
                        "\"acks\" : \"?1\"?",
                        "\"acks\" : \"all\"");
        assertThat(lesson.allSteps())
                .hasSize(4)
                .element(1)
                .returns(
                        "shop runs again, now with acks=1, idempotence=off.",
                        Lesson.Step::explanation);
        try (PlayedSteps inEditor = new PlayedSteps(LessonReader.read(withoutChecks("lost")))) {
            inEditor.play(() -> {});
            Snapshot before = inEditor.results().get(2).before().left();
            Snapshot after = inEditor.results().get(2).after().left();
            assertThat(ProposedFacts.ofRecords(before, after))
                    .map(ProposedFacts.Fact::text)
                    .contains("Acknowledged records of orders are lost.")
                    .doesNotContain("No acknowledged record of orders is lost.");
            assertThat(ProposedQuestions.of(before, after).getFirst().path("number").asText())
                    .isEqualTo("lost(orders)");
        }
    }

    @Test
    void duplicate() throws Exception {
        open.offer("group-kitchen", "read", "from-start");
        open.submit("#ask-from-start");
        said("kitchen read \\d+ records again");
        check("duplicate", "readTwice(kitchen)", Sign.TWICE, "\"beginning\"", "\"end\"");
    }

    @Test
    void lag() throws Exception {
        press("crash-cook1");
        said("left the group");
        press("slower-cook2");
        said("kitchen falls behind, with a lag of (9|1\\d),");
        open.click("#addConsumer");
        open.click("#add-consumer-group").push(KeyCode.SHORTCUT, KeyCode.A).write("kitchen");
        open.submit("#add-consumer");
        said("kitchen has caught up");
        Lesson lesson =
                check(
                        "lag",
                        "lag(kitchen) >=",
                        Sign.LAG,
                        "\"processingMs\" : 2000",
                        "\"processingMs\" : 400");
        assertThat(lesson.allSteps().getLast().expectations())
                .anyMatch(each -> each.text().equals("The lag of kitchen has fallen."));
    }

    @Test
    void refused() throws Exception {
        open.offer("topic-orders", "replicas", "replicas-2");
        said("now has 2 replicas");
        press("kill-3");
        said("cannot store");
        check(
                "refused",
                "errors(shop, NOT_ENOUGH_REPLICAS)",
                Sign.KEPT,
                "\"kill 3\"",
                "\"skew 3 1\"");
    }

    @Test
    void deletedUnread() throws Exception {
        press("pause-cook1");
        press("pause-cook2");
        said("kitchen gets no records");
        open.offer("topic-orders", "retention");
        open.submit("#ask-retention");
        said("deleted \\d+ records that kitchen had not read");
        check("deleted", "deletedUnread(kitchen)", Sign.MISSED, "pauseClient", "resumeClient");
    }

    /// Without facts and references, which would make the player search for lost records anyway.
    private Path withoutChecks(String story) throws IOException {
        JsonNode json =
                new ObjectMapper().readTree(Path.of("target", "stories", story + ".json").toFile());
        json.findParents("act")
                .forEach(step -> ((ObjectNode) step).remove(List.of("expect", "explain")));
        return Files.writeString(home.resolve("plain.json"), json.toString());
    }

    private void press(String element) {
        open.click(open.window().stage(), element);
    }

    /// The teacher skips the phases of each episode.
    private void said(String regex) {
        Await.until(
                regex,
                () -> {
                    if (open.has("#phases-skip")) {
                        ((Button) open.node("#phases-skip")).fire();
                    }
                    return Pattern.compile(regex).matcher(line("text") + " " + line("more")).find();
                });
    }

    private String line(String id) {
        return ((Label) open.node("#news-" + id)).getText();
    }

    /// Saves the story and plays it. Its point must fail without the fault.
    ///
    /// @param point a part of the condition of a fact
    /// @param fault a regular expression for the file
    private Lesson check(String name, String point, Sign sign, String fault, String without)
            throws IOException, InterruptedException {
        Path file = home.resolve(name + ".json");
        open.means(file);
        open.choose("time-save-deeds");
        Await.until(
                "the editor or remarks",
                () -> open.has("#edit-verdict") || open.has("#save-anyway"));
        if (Fx.on(() -> open.has("#save-anyway"))) {
            assertThat(Fx.on(() -> ((Label) open.node("#lesson-remarks")).getText()))
                    .doesNotContain("does not always", "left out");
            open.click("#save-anyway");
        }
        Await.until("the editor", () -> open.has("#edit-verdict"));
        close();
        String text = Files.readString(file);
        Files.writeString(
                Files.createDirectories(Path.of("target", "stories")).resolve(name + ".json"),
                text);
        Lesson lesson = LessonReader.read(file);
        assertThat(lesson.facts()).anyMatch(each -> each.condition().toString().contains(point));
        assertThat(lesson.allSteps())
                .flatMap(step -> step.guidance().references())
                .anyMatch(each -> each.sign() == sign);
        for (int i = 0; i < PLAYS; i++) {
            assertHoldsAndShows(lesson);
        }
        assertThat(text).containsPattern(fault);
        Files.writeString(file, text.replaceAll(fault, without));
        try (Player player =
                Player.open(
                        LessonReader.read(file),
                        lesson.timings(),
                        new EventHub(),
                        config -> config)) {
            player.setHurrying(true);
            player.setWaitMsMax(20_000);
            assertThat(player.play(new Audience() {}).wrong())
                    .anyMatch(each ->
                            each.reached() && each.fact().condition().toString().contains(point));
        }
        return lesson;
    }

    private static void assertHoldsAndShows(Lesson lesson) throws InterruptedException {
        try (LiveLesson played = LiveLesson.start(lesson, lesson.timings())) {
            played.player().setHurrying(true);
            PictureFaults pictures = new PictureFaults();
            LessonOutcome outcome =
                    ReferenceCheck.playOnLaptop(
                            played, new Audience() {}, LessonLibrary.shipped("en"), pictures);
            assertThat(outcome.broken()).isEmpty();
            assertThat(outcome.wrong()).isEmpty();
            assertThat(played.player().factsNotInPictures()).isEmpty();
            assertThat(pictures.all()).isEmpty();
        }
    }
}
