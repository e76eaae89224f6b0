package dev.vitrine.ui.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.tools.OutputReader;
import dev.vitrine.cluster.tools.OutputValue;
import dev.vitrine.cluster.tools.OutputValue.Field;
import dev.vitrine.cluster.tools.ToolCommand;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.StageAnswers;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.presenter.ValueMarks;
import dev.vitrine.presenter.ValueMeaning;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Set;

final class ValueMeaningTest {
    private final List<DrawnElement> stage =
            List.of(
                    element("broker 1", Role.BROKER, new Subject.OfNode(1)),
                    element("broker 2", Role.BROKER, new Subject.OfNode(2)),
                    element("0 on 1", Role.REPLICA, new Subject.OfReplica("orders", 0, 1)),
                    element("1 on 1", Role.REPLICA, new Subject.OfReplica("orders", 1, 1)),
                    element("0 on 3", Role.REPLICA, new Subject.OfReplica("orders", 0, 3)));

    private static DrawnElement element(String id, Role role, Subject thing) {
        return new DrawnElement(id, role, "", "", "", new Box(0, 0, 1, 1), thing);
    }

    private static OutputValue value(Field field) {
        return new OutputReader(ToolCommand.parse("topics --describe"))
                        .read("\tTopic: orders\tPartition: 0\tLeader: 1\tReplicas: 1,2,3\tIsr: 1,2")
                        .stream()
                        .filter(each -> each.field() == field)
                        .findFirst()
                        .orElseThrow();
    }

    private List<String> lit(Field field) {
        return StageLight.elementsToRing(value(field), stage).stream()
                .map(DrawnElement::id)
                .toList();
    }

    @Test
    void valueLightsItsReplicasOrTheirBrokers() {
        assertThat(lit(Field.TOPIC)).containsExactly("0 on 1", "1 on 1", "0 on 3");
        assertThat(lit(Field.PARTITION)).containsExactly("0 on 1", "0 on 3");
        assertThat(lit(Field.LEADER)).containsExactly("0 on 1");
        assertThat(lit(Field.ISR)).containsExactly("0 on 1", "broker 2");
    }

    private static Reference result(Sign sign, Subject thing) {
        return new Reference(
                "", "it", "", true, "", sign, List.of(new Target.OfThing(thing)), null);
    }

    @Test
    void textOnWhoTookOverMarksOnlyTheFirstReplica() {
        Reference text = result(Sign.TOOK_OVER, new Subject.OfPartition("orders", 0));
        OutputValue part = new ValueMarks(List.of(text), null, null).marked(value(Field.REPLICAS));

        assertThat(part.to() - part.from()).isEqualTo("Replicas: 1".length());
        assertThat(StageLight.elementsToRing(part, stage))
                .map(DrawnElement::id)
                .containsExactly("0 on 1");
    }

    @Test
    void textThatNobodyReadsNamesTheLineOfAnEmptyGroup() {
        Reference text = result(Sign.NOBODY_READS, new Subject.OfGroup("kitchen"));
        OutputReader reader = new OutputReader(ToolCommand.parse("consumer-groups --describe"));

        assertThat(reader.read("Consumer group 'kitchen' has no active members."))
                .singleElement()
                .matches(value -> ValueMeaning.isNamed(value, text));
    }

    @Test
    void signsOfTheExplanationWaitForAnAnswerInTheOutput() {
        List<Reference> texts = List.of(result(Sign.TOOK_OVER, new Subject.OfTopic("orders")));
        StageAnswers open = new StageAnswers(List.of(), false, null, null, false, true, true);
        StageOptions options =
                new StageOptions(true, Set.of(), List.of(), List.of(), texts, null, open);

        assertThat(options.references()).isEmpty();
    }

    @Test
    void sentenceNamesWhoIsNotInSync() {
        assertThat(ValueMeaning.sentence(value(Field.ISR)))
                .isEqualTo("The in-sync replicas of orders-0. Broker 3 is not in sync.");
    }

    @Test
    void valueWithoutOthersHasASentenceAndLightsNothing() {
        for (Field field : Field.values()) {
            OutputValue alone = new OutputValue(0, 1, field, Map.of(field, "x"));
            assertThat(ValueMeaning.sentence(alone)).endsWith(".").doesNotContain("%");
            assertThat(StageLight.elementsToRing(alone, stage)).isEmpty();
        }
    }

    @Test
    void ringsThatWouldCrossKeepADistanceAndTheirLabels() {
        List<Box> labels = List.of(new Box(20, 62, 20, 12), new Box(110, 20, 30, 12));

        List<Box> rings =
                StageLight.apart(List.of(new Box(0, 60, 110, 40), new Box(95, 0, 50, 68)), labels);

        assertThat(rings.getFirst().inset(-2).overlaps(rings.getLast())).isFalse();
        assertThat(rings.getFirst().contains(labels.getFirst())).isTrue();
        assertThat(rings.getLast().contains(labels.getLast())).isTrue();
    }
}
