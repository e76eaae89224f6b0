package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.LayoutFaults;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// The signs that say why something happens. Most appear only while a text refers to them.
class ReasonSignsTest {
    private static final double WIDTH = 1_150;
    private static final double HEIGHT = 440;

    private final ClusterScript script = new ClusterScript();
    private final CannedRecords records = new CannedRecords();
    private final List<Reference> references = new ArrayList<>();

    private void topic(Map<String, String> configs, List<Integer> replicas) {
        script.nodes(replicas.size());
        script.controller(1, 1);
        script.emit(new Event.TopicCreated(1, script.nowMs(), "orders", "orders-id", configs));
        script.partitionCreated("orders", 0, replicas, 0);
        replicas.forEach(node -> script.log(node, "orders", 0, 0, 0));
    }

    private void referTo(Sign sign) {
        references.add(new Reference("", "it", "", true, sign.word(), sign, List.of(), null));
    }

    /// Also checks that nothing overlaps.
    private List<DrawnElement> signs(Sign sign) {
        StageLayout stage = Stages.detailed();
        stage.setContents(records);
        stage.setOptions(
                new StageOptions(true, EnumSet.allOf(Term.class), List.of(), references, null));
        DrawingInput input =
                new DrawingInput(
                        script.snapshot(),
                        script.nowMs(),
                        WIDTH,
                        HEIGHT,
                        0,
                        null,
                        Theme.LIGHT.palette());
        Drawing drawing = Fx.on(() -> stage.draw(input, new FontMeasure()));
        assertThat(LayoutFaults.of(drawing, WIDTH, HEIGHT, 1)).isEmpty();
        return drawing.elements().stream()
                .filter(each -> each.value() instanceof SignMeaning it && it.sign() == sign)
                .toList();
    }

    private List<String> lines(Sign sign) {
        return signs(sign).stream().flatMap(each -> each.text().lines()).toList();
    }

    private List<Range> offsets(Sign sign) {
        return signs(sign).stream().map(each -> ((SignMeaning) each.value()).offsets()).toList();
    }

    @Test
    void rulerSpansTheNewestRecordsThatFitIntoTheLimit() {
        topic(Map.of("retention.bytes", "1000"), List.of(1));
        script.producer("shop", "orders", Map.of("bytes", "200"));
        script.grow("orders", 0, 7);
        assertThat(lines(Sign.SIZE_LIMIT)).containsExactly("size limit: 5 orders");
        assertThat(offsets(Sign.SIZE_LIMIT)).containsExactly(new Range(2, 7));

        script.producer("kiosk", "orders", Map.of("bytes", "300"));
        assertThat(signs(Sign.SIZE_LIMIT)).isEmpty();
    }

    /// Ann has the offsets 0 and 5.
    @Test
    void onlyTheLatestRecordOfAKeyHasTheWord() {
        topic(Map.of("cleanup.policy", "compact"), List.of(1));
        records.compacted(Set.of(), Set.of());
        script.grow("orders", 0, 6);
        assertThat(signs(Sign.LATEST)).isEmpty();

        referTo(Sign.LATEST);
        assertThat(offsets(Sign.LATEST))
                .containsExactly(
                        new Range(1, 2),
                        new Range(2, 3),
                        new Range(3, 4),
                        new Range(4, 5),
                        new Range(5, 6));
    }

    @Test
    void producerListsTheCopiesThatItWaitsFor() {
        topic(Map.of(), List.of(1, 2));
        script.producer("kiosk", "orders", Map.of("acks", "1"));
        script.producer("shop", "orders", Map.of("acks", "all"));
        script.append(1, "orders", 0, 0, 1, 0);
        assertThat(signs(Sign.ACKS)).isEmpty();

        referTo(Sign.ACKS);
        assertThat(lines(Sign.ACKS))
                .containsExactly(
                        "acks=1 waits for:",
                        "Broker 1 has all",
                        "Broker 2 not needed",
                        "acks=all waits for:",
                        "Broker 1 has all",
                        "Broker 2 lacks 2");
    }

    @Test
    void consumerSaysWhenItCommits() {
        topic(Map.of(), List.of(1));
        script.consumer("cook", "orders", "kitchen", Map.of("commit", "before processing"));
        assertThat(signs(Sign.COMMIT_RULE)).isEmpty();

        referTo(Sign.COMMIT_RULE);
        assertThat(String.join(" ", lines(Sign.COMMIT_RULE)))
                .isEqualTo("It commits first, and then it works.");
    }
}
