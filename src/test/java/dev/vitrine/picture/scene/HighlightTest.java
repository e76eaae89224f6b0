package dev.vitrine.picture.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Message;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.gallery.Exhibit;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Shape;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/// A selected request lights who asked, whom, and about what.
class HighlightTest {
    private static final Exhibit EVERYDAY = Stages.exhibit("failed-over");

    private static Drawing draw(Exhibit exhibit, @Nullable Subject selection, double height) {
        return Stages.draw(Stages.detailed(), exhibit, exhibit.width(), height, selection);
    }

    /// The things with an edge in the accent. A replica has it around its records, and a column
    /// around its boxes.
    private static Set<String> lit(Drawing drawing) {
        List<Shape.Plate> edged =
                drawing.shapes().stream()
                        .filter(Shape.Plate.class::isInstance)
                        .map(Shape.Plate.class::cast)
                        .filter(plate ->
                                plate.edge() != null && plate.edge().colour() == Colour.ACCENT)
                        .toList();
        Set<String> lit = new TreeSet<>();
        for (DrawnElement element : drawing.elements()) {
            boolean isLit =
                    edged.stream()
                            .anyMatch(plate ->
                                    element.bounds().equals(plate.box())
                                            || element.bounds().inset(-2).equals(plate.box())
                                            || (element.role() == DrawnElement.Role.BROKER
                                                    && element.bounds().x() == plate.box().x()
                                                    && element.bounds().y() == plate.box().y())
                                            || (element.role() == DrawnElement.Role.REPLICA
                                                    && element.bounds()
                                                            .contains(plate.box().inset(2))
                                                    && plate.fill() == null));
            if (isLit && element.role() != DrawnElement.Role.SIGN) {
                lit.add(element.id());
            }
        }
        return lit;
    }

    private static Message request(Exhibit exhibit, Predicate<Message> which) {
        return exhibit.snapshot().messages().stream().filter(which).toList().getLast();
    }

    private static Set<String> litBy(Message request) {
        return lit(draw(EVERYDAY, new Subject.OfMessage(request.seq()), EVERYDAY.height()));
    }

    @Test
    void aProducersRequestLightsItsBrokerAndThePartition() {
        Message produce =
                request(
                        EVERYDAY,
                        each -> each.from().equals("checkout") && each.api().equals("Produce"));
        String id = produce.about().getFirst().toString();
        assertThat(litBy(produce))
                .containsExactlyInAnyOrder(
                        "client-checkout",
                        "broker-" + produce.to(),
                        "replica-" + id + "@1",
                        "replica-" + id + "@2",
                        "replica-" + id + "@3");
    }

    @Test
    void aConsumersRequestLightsItsMember() {
        Message fetch = request(EVERYDAY, each -> each.from().equals("billing-2"));
        assertThat(litBy(fetch))
                .contains("broker-" + fetch.to())
                .anyMatch(id -> id.startsWith("member-billing-2"));
    }

    @Test
    void aRequestOfWhichTheSnapshotKnowsNothingLightsNothing() {
        assertThat(lit(draw(EVERYDAY, new Subject.OfMessage(1_000_000), EVERYDAY.height())))
                .isEmpty();
    }

    @Test
    void aBrokersRequestLightsBothBrokers() {
        Snapshot snapshot =
                Exhibits.all().stream()
                        .map(Exhibit::snapshot)
                        .filter(each -> !each.nodeMessages().isEmpty())
                        .findFirst()
                        .orElseThrow();
        Message asked = snapshot.nodeMessages().getLast();
        assertThat(Highlight.of(snapshot, new Subject.OfMessage(asked.seq())).subjects())
                .contains(new Subject.OfNode(asked.fromNode()), new Subject.OfNode(asked.to()));
    }

    @Test
    void theGridScrollsToTheRowsOfASelectedMember() {
        Exhibit dense = Stages.exhibit("ten-brokers");
        Drawing drawing = draw(dense, new Subject.OfClient("audit-2"), 700);
        assertThat(lit(drawing))
                .filteredOn(id -> !id.startsWith("rows-"))
                .isNotEmpty()
                .allMatch(id -> id.endsWith("member-audit-2-id"));
    }
}
