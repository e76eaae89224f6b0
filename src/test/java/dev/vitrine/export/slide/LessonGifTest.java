package dev.vitrine.export.slide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.export.film.Caption;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.HeadlessDrawing;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.awt.Color;
import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

@Tag("slow")
final class LessonGifTest {
    private static final String TWO_FAILOVERS =
            """
            {"title": "Two failovers", "summary": "The leader dies.",
             "topology": {"brokers": 3, "repeatable": true,
               "topics": [{"name": "trips", "replicas": [[3, 2, 1]]}]},
             "chapters": [{"title": "Failover", "steps": [
               {"narrate": "[Broker 3](3) dies.", "act": [{"fault": "kill 3"}],
                "wait": [{"until": "leader(trips-0) == 2"}], "explain": "Broker 2 leads."},
               {"act": [{"fault": "restart 3"}], "wait": [{"until": "size(isr(trips-0)) == 3"}]},
               {"narrate": "Broker 2 dies.", "act": [{"fault": "kill 2"}],
                "wait": [{"until": "leader(trips-0) == 3"}], "explain": "Broker 3 leads."}]}]}
            """;

    /// The card of a dead broker has more pink pixels than this.
    private static final int PINK_MIN = 5_000;

    private static PlayedSteps played;

    private record Shot(boolean hasDeadBroker, Caption caption, int stayMs) {}

    @BeforeAll
    static void play(@TempDir Path folder) throws Exception {
        HeadlessDrawing.start();
        Lesson lesson =
                new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH)
                        .read(Files.writeString(folder.resolve("two.json"), TWO_FAILOVERS));
        played = new PlayedSteps(lesson);
        assertThat(played.play(() -> {}).passed()).isTrue();
    }

    @AfterAll
    static void close() {
        played.close();
    }

    private static List<Shot> film(int step) throws IOException {
        List<Shot> shots = new ArrayList<>();
        new LessonGif(played, played.lesson(), StepPicture.HEIGHT)
                .film(
                        step,
                        step,
                        (picture, caption, stayMs) ->
                                shots.add(new Shot(pink(picture) > PINK_MIN, caption, stayMs)));
        return shots;
    }

    private static long pink(BufferedImage picture) {
        int width = picture.getWidth();
        return Arrays.stream(picture.getRGB(0, 0, width, picture.getHeight(), null, 0, width))
                .mapToObj(Color::new)
                .filter(each -> each.getRed() > 240 && each.getRed() - each.getGreen() > 18)
                .count();
    }

    private static List<String> sentences(List<Shot> shots) {
        return shots.stream().map(each -> each.caption().text()).distinct().toList();
    }

    @Test
    void aFilmBeginsBeforeItsStepHasItsPhasesAndRestsOnTheResult() throws IOException {
        List<Shot> shots = film(0);

        assertThat(shots.stream().map(Shot::hasDeadBroker))
                .startsWith(false)
                .endsWith(true)
                .isSorted();
        assertThat(sentences(shots))
                .containsExactly(
                        "Broker 3 dies.",
                        "Broker 3 is dead, so nobody can write or read trips-0.",
                        "The controller waits for a heartbeat from broker 3.",
                        "The controller makes broker 2 the leader of trips-0.",
                        "Broker 2 leads.");
        assertThat(shots.getLast().stayMs()).isGreaterThanOrEqualTo(2_500);
    }

    @Test
    void theSecondFailoverIsQuickAlsoInAFilmOfItsOwn() throws IOException {
        assertThat(sentences(film(2)))
                .startsWith("Broker 2 dies.")
                .endsWith("Broker 3 leads.")
                .hasSize(3);
    }
}
