package dev.vitrine.picture.gallery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event.GroupMember;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Metrics.Metric;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.details.groups.OwnersPicture;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.words.Detail;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.model.WindowModel;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Objects;

/// Without a commit no broker knows where a group will start to read, so no view shows its lag as a
/// number.
class LagWithoutACommitTest {
    private static final int RECORDS = 10_000;
    private static final TopicPartition ORDERS_0 = new TopicPartition("orders", 0);
    private static final TopicPartition ORDERS_1 = new TopicPartition("orders", 1);

    private static final GroupMember MEMBER = ClusterScript.member("billing-1", "orders", 0, 1);

    private final ClusterScript script = new ClusterScript();

    LagWithoutACommitTest() {
        script.nodes(3);
        script.controller(1, 1);
        script.topic("orders", List.of(List.of(1, 2), List.of(2, 3)));
        script.grow("orders", 0, RECORDS);
        script.consumer("billing-1", "orders", "billing");
        script.connect("billing-1", 1, "apache-kafka-java");
        script.group(3, "billing", "classic", "Stable", 1, "range", List.of(MEMBER));
        secondsPass();
    }

    private void secondsPass() {
        script.pass(3_000);
        script.ask("billing-1", 1, "Fetch", "orders-0");
        script.answer("billing-1", 1, "Fetch", "NONE");
    }

    private Drawing draw(DrawingSource source) {
        return Fx.on(() ->
                source.draw(
                        new DrawingInput(
                                script.snapshot(),
                                script.nowMs(),
                                1_280,
                                800,
                                0,
                                new Subject.OfGroup("billing"),
                                Theme.DARK.palette()),
                        new FontMeasure()));
    }

    private static DrawnElement element(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id);
    }

    private String inspected() {
        WindowModel model = new WindowModel();
        model.show(script.snapshot(), script.nowMs());
        model.selectionProperty().set(new Subject.OfGroup("billing"));
        Detail lag =
                model.inspectionProperty().get().details().stream()
                        .filter(detail -> detail.name().equals("Lag"))
                        .findFirst()
                        .orElseThrow();
        return lag.value() + " | " + lag.more();
    }

    private double metric() {
        return script.snapshot().diagnostics().metrics().now().stream()
                .filter(metric -> metric.name().equals("records-lag-max billing"))
                .mapToDouble(Metric::value)
                .findFirst()
                .orElseThrow();
    }

    private long charted() {
        return Objects.requireNonNull(
                script.snapshot().diagnostics().metrics().seconds().getLast().lag().get("billing"));
    }

    @Test
    void everyViewShowsThatNothingIsCommitted() {
        assertThat(element(draw(Stages.detailed()), "committed-orders-0-billing").text())
                .isEqualTo("nothing committed");
        Drawing stage = draw(Exhibit.opened(null));
        assertThat(element(stage, "group-billing").tip())
                .endsWith("lag –, no offset committed yet");
        assertThat(element(stage, "member-" + MEMBER.memberId()).tip())
                .endsWith("lag –, no offset committed yet");
        assertThat(element(stage, "chip-billing-orders-0").tip())
                .isEqualTo(
                        "orders-0: no offset committed yet, high watermark "
                                + NumberFormats.grouped(RECORDS));
        assertThat(stage.labels())
                .extracting(Shape.Label::text)
                .contains("–", "no offset committed yet");
        assertThat(inspected()).isEqualTo("– | no offset committed yet");
        Subject billing = new Subject.OfGroup("billing");
        DrawingSource owners = new OwnersPicture(() -> ClusterScript.START_MS);
        Drawing groups =
                Canned.draw(
                        owners,
                        Exhibit.of(() -> owners, "", "", script, billing, 440, 300),
                        billing,
                        440,
                        300,
                        Theme.DARK);
        assertThat(element(groups, "groups-lag-orders-0").state()).isEqualTo("–");
        assertThat(groups.labels())
                .extracting(Shape.Label::text)
                .contains("no offset committed yet");
        assertThat(metric()).isEqualTo(Metric.UNKNOWN);
        assertThat(charted()).isEqualTo(Lag.UNKNOWN);
        Snapshot.GroupView group = Objects.requireNonNull(script.snapshot().group("billing"));
        assertThat(group.lagHistory()).isNotEmpty().containsOnly(Lag.UNKNOWN);
    }

    @Test
    void partitionWithoutACommitCountsOnlyWhenItHasRecords() {
        script.commit("billing", ORDERS_0, RECORDS - 12);
        secondsPass();
        assertThat(inspected()).isEqualTo("12 | records");
        assertThat(charted()).isEqualTo(12);

        script.grow("orders", 1, 5);
        assertThat(inspected()).isEqualTo("12+ | no offset committed for 1 partition");
        assertThat(element(draw(Stages.detailed()), "group-billing").tip())
                .endsWith("lag 12+, no offset committed for 1 partition");

        script.commit("billing", ORDERS_1, 5);
        assertThat(inspected()).isEqualTo("12 | records");
    }
}
