package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/// A chapter keeps places free for the logs and clients that it will add.
final class KeptPlacesTest {
    private static final Path SCENARIOS = Path.of("scenarios");

    private final ClusterScript script = new ClusterScript();

    /// The boxes of brokers, logs and clients in a step of a shipped lesson.
    private Map<String, Box> places(String id, int chapter, int step, Action... turn) {
        Lesson lesson =
                new LessonLibrary(SCENARIOS, LessonLibrary.ENGLISH)
                        .read(SCENARIOS.resolve(id + ".json"));
        StageLayout stage = Stages.detailed();
        stage.setOptions(
                new StageOptions(true, EnumSet.allOf(Term.class), List.of(turn), List.of(), null));
        stage.setNeeds(StepNeeds.of(lesson, chapter, step));
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        1_150,
                        440,
                        0,
                        null,
                        Theme.LIGHT.palette());
        return Fx.on(() -> stage.draw(input, new FontMeasure())).elements().stream()
                .filter(each ->
                        EnumSet.of(
                                        DrawnElement.Role.BROKER,
                                        DrawnElement.Role.REPLICA,
                                        DrawnElement.Role.CLIENT)
                                .contains(each.role()))
                .collect(Collectors.toMap(DrawnElement::id, DrawnElement::bounds));
    }

    @Test
    void aTopicComesBelowTheOtherOnTheCard() {
        script.nodes(1);
        script.topic("orders", List.of(List.of(1)));
        Map<String, Box> before = places("bad-record", 1, 0);

        script.topic("unreadable", List.of(List.of(1)));

        assertThat(places("bad-record", 1, 1))
                .containsAllEntriesOf(before)
                .containsKey("replica-unreadable-0@1");
    }

    @Test
    void aTopicAndItsProducerComeBelowTheOthersInTheGrid() {
        script.nodes(4);
        script.topic("orders", List.of(List.of(1, 3, 4)));
        script.producer("shop", "orders", Map.of());
        Map<String, Box> before = places("racks", 0, 0);

        script.topic("payments", List.of(List.of(1, 2, 3)));
        script.producer("till", "payments", Map.of());

        assertThat(before).containsKeys("client-shop", "replica-orders-0@1");
        assertThat(places("racks", 0, 1)).containsAllEntriesOf(before).containsKey("client-till");
    }

    @Test
    void aTopicStaysInAStepThatDoesNotNeedIt() {
        script.nodes(1);
        script.topic("temperatures", List.of(List.of(1)));
        script.topic("payments", List.of(List.of(1)));
        script.producer("freezer", "temperatures", Map.of());
        script.producer("till", "payments", Map.of());

        Map<String, Box> before = places("acks-zero", 0, 0);

        assertThat(before)
                .containsKeys("client-freezer", "replica-payments-0@1")
                .doesNotContainKey("client-till");
        assertThat(places("acks-zero", 0, 1))
                .containsAllEntriesOf(before)
                .containsKey("client-till");
    }

    private static Map<String, List<Double>> corners(Map<String, Box> places) {
        return places.entrySet().stream()
                .collect(
                        Collectors.toMap(
                                Map.Entry::getKey,
                                each -> List.of(each.getValue().x(), each.getValue().y())));
    }

    @Test
    void aButtonOnACardPushesNoOtherMember() {
        script.nodes(1);
        script.topic("salted", List.of(List.of(1), List.of(1), List.of(1)));
        List<Event.GroupMember> members = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            script.consumer("chef" + (i + 1), "salted", "bistro");
            members.add(ClusterScript.member("chef" + (i + 1), "salted", i));
        }
        script.group(1, "bistro", "classic", "Stable", 1, "range", members);
        Map<String, Box> before = places("hot-key", 1, 1);

        assertThat(before).containsKeys("client-chef1", "client-chef2", "client-chef3");
        assertThat(corners(places("hot-key", 1, 2, new Action.ResumeClient("chef1"))))
                .isEqualTo(corners(before));
    }

    @Test
    void aProducerStaysWhenTheNextOneComes() {
        script.nodes(3);
        script.topic("orders", List.of(List.of(2), List.of(3)));
        script.producer("shop", "orders", Map.of());
        Map<String, Box> before = places("connecting", 1, 0);

        script.producer("kiosk", "orders", Map.of());

        assertThat(before).containsKey("client-shop");
        assertThat(corners(places("connecting", 1, 1)))
                .containsAllEntriesOf(corners(before))
                .containsKey("client-kiosk");
    }
}
