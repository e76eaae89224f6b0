package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;

import org.junit.jupiter.api.Test;

import java.util.List;

/// While a lesson waits for the student, its stage comes to rest.
final class WaitingStageTest {
    private static final long LATER_MS = 20_000;

    private final Exhibit turn = exhibit("lesson-your-turn");
    private final StageLayout stage = (StageLayout) turn.source().get();

    @Test
    void haloPulsesAndThenStays() {
        assertThat(draw(turn, 0).shapes()).isNotEqualTo(draw(turn, 700).shapes());
        assertThat(stage.isMoving()).isTrue();
        List<Shape> brightest = draw(turn, 2_100).shapes();

        assertThat(draw(turn, LATER_MS).shapes()).isEqualTo(brightest);
        assertThat(draw(turn, LATER_MS + 700).shapes()).isEqualTo(brightest);
        assertThat(stage.isMoving()).isFalse();
    }

    @Test
    void nextTurnPulsesAgain() {
        draw(turn, 0);
        draw(turn, LATER_MS);

        stage.setOptions(stage.options());
        draw(turn, LATER_MS + 50);

        assertThat(stage.isMoving()).isTrue();
    }

    @Test
    void changeAfterALongWaitIsShownAtOnce() {
        draw(turn, 0);
        assertThat(draw(turn, LATER_MS).element("restart-3")).isNull();

        assertThat(draw(exhibit("lesson-lost"), LATER_MS + 50).element("restart-3")).isNotNull();
    }

    /// In the past no further snapshot follows that would draw it.
    @Test
    void changeJustAfterALayoutAsksForAnotherFrame() {
        draw(turn, 0);
        draw(turn, LATER_MS);
        stage.setNeeds(null);
        draw(turn, LATER_MS + 10);

        draw(exhibit("lesson-lost"), LATER_MS + 20);
        assertThat(stage.isMoving()).isTrue();
    }

    /// A consumer commits twice a second, also when it has read nothing.
    @Test
    void commitsInKafkasOwnTopicDoNotKeepItMoving() {
        ClusterScript script = new ClusterScript();
        script.nodes(3);
        script.topic("orders", List.of(List.of(1, 2, 3)));
        script.topic("__consumer_offsets", List.of(List.of(1, 2, 3)));
        draw(Exhibit.of(() -> stage, "", "", script, null, 1, 1), 0);
        draw(Exhibit.of(() -> stage, "", "", script, null, 1, 1), LATER_MS);

        script.grow("__consumer_offsets", 0, 1);
        draw(Exhibit.of(() -> stage, "", "", script, null, 1, 1), LATER_MS + 50);

        assertThat(stage.isMoving()).isFalse();
    }

    private Drawing draw(Exhibit moment, long frameMs) {
        DrawingInput input =
                new DrawingInput(
                        moment.snapshot(),
                        moment.nowMs(),
                        turn.width(),
                        turn.height(),
                        DrawingInput.TRAVEL_MS,
                        null,
                        RecordHighlight.NONE,
                        List.of(),
                        Theme.DARK.palette(),
                        frameMs);
        return stage.draw(input, (text, style) -> style.size() * text.length() / 2);
    }

    private static Exhibit exhibit(String name) {
        return Exhibits.all().stream()
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow();
    }
}
