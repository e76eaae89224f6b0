package dev.vitrine.picture.frames.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.gallery.Exhibit;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.Test;

import java.util.Objects;

class StaleBadgeTest {
    private static Drawing draw(String name, long laterMs) {
        Exhibit exhibit =
                Exhibits.all().stream()
                        .filter(each -> each.name().equals(name))
                        .findFirst()
                        .orElseThrow();
        return Fx.on(() ->
                exhibit.source()
                        .get()
                        .draw(
                                new DrawingInput(
                                        exhibit.snapshot(),
                                        exhibit.nowMs() + laterMs,
                                        exhibit.width(),
                                        exhibit.height(),
                                        DrawingInput.TRAVEL_MS,
                                        null,
                                        Theme.DARK.palette()),
                                new FontMeasure()));
    }

    private static DrawnElement element(Drawing drawing, String id) {
        return Objects.requireNonNull(drawing.element(id), id);
    }

    @Test
    void whoTakesTheWrongBrokerForLeaderIsStaleSinceTheyParted() {
        DrawnElement badge = element(draw("stale-producer", 0), "stale-checkout");
        assertThat(badge.state()).isEqualTo("STALE");
        assertThat(badge.tip())
                .isEqualTo("thinks the leader of orders-0 is 1, but it is 2 (for 1.2 s)");
        assertThat(element(draw("stale-producer", 0), "stale-billing-1").text())
                .isEqualTo("not told yet");
    }

    @Test
    void whoHasHeardWasStaleForAWhileAndThenNoMore() {
        DrawnElement badge = element(draw("was-stale", 0), "stale-checkout");
        assertThat(badge.state()).isEqualTo("WAS_STALE");
        assertThat(badge.tip())
                .isEqualTo("thought the leader of orders-0 was 1, but it was 2 (for 1.2 s)");
        assertThat(draw("was-stale", StaleBadge.OVER_SHOWN_MS).element("stale-checkout")).isNull();
    }

    @Test
    void whoIsRightHasNoBadge() {
        assertThat(draw("healthy", 0).elements())
                .noneMatch(element -> element.id().startsWith("stale-"));
    }
}
