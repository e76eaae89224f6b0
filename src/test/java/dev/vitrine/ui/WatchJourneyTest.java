package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.live.EventHub;
import dev.vitrine.cluster.live.Subscription;
import dev.vitrine.cluster.watch.Connections;
import dev.vitrine.engine.event.Event;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.run.ClusterSetup;
import dev.vitrine.run.LiveRun;
import dev.vitrine.ui.model.StartingPoint;

import javafx.scene.control.Label;
import javafx.scene.control.TextField;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/// A user watches a cluster that the window has not started.
@Tag("slow")
final class WatchJourneyTest {
    @Test
    void itShowsTheClusterOffersNoChangeAndFetchesOnlyWhenAsked() {
        EventHub hub = new EventHub();
        List<Event> inside = new ArrayList<>();
        try (Subscription events = hub.open(1_000_000);
                LiveRun other =
                        LiveRun.start(
                                ClusterSetup.DEFAULT
                                        .withPort(0)
                                        .forWindow()
                                        .config(TimingPreset.CLASSROOM, null),
                                TimingPreset.CLASSROOM,
                                hub);
                OpenWindow open = OpenWindow.ofThreeBrokers()) {
            BooleanSupplier hasFetched =
                    () -> {
                        events.drain(inside::add);
                        return inside.stream()
                                .anyMatch(each ->
                                        each instanceof Event.RequestReceived it
                                                && it.clientId().equals(Connections.CLIENT_ID)
                                                && it.api().equals("Fetch"));
                    };
            other.cluster().awaitReady(Duration.ofMinutes(2));
            other.executor().executeAll(StartingPoint.ORDERS.actions());
            open.click("#tab-console");
            open.click("#watch-cluster");
            Await.until("the form", () -> open.has("#watch-address"));
            Fx.on(() -> {
                ((TextField) open.node("#watch-address")).setText(other.cluster().bootstrap());
                return true;
            });
            open.submit("#watch");
            open.click(open.window().stage(), "row-orders-0");
            Await.until(
                    "a commit",
                    () ->
                            open.hasElement("group-kitchen")
                                    && open.window().shown().group("kitchen").isLagKnown());
            other.cluster().kill(2, false);
            Await.until(
                    "the sentence",
                    () ->
                            ((Label) open.node("#news-text"))
                                            .getText()
                                            .equals("Broker 2 does not answer.")
                                    && !open.window().shown().isInDoubt());

            assertThat(Fx.on(() -> open.window().stage().drawing().elements()))
                    .allMatch(
                            each -> each.action() == null && !(each.value() instanceof StageButton))
                    .noneMatch(each ->
                            (each.text() + each.tip())
                                    .matches("(?is).*(killed|waiting|generation|epoch -1).*"));
            for (String id : List.of("#add", "#undo", "#time-pause")) {
                assertThat(Fx.on(() -> open.node(id).isVisible())).as(id).isFalse();
            }
            assertThat(Fx.on(() -> open.window().drawer().ids())).containsExactly("charts");
            assertThat(hasFetched.getAsBoolean()).isFalse();
            open.offer("topic-orders", "search");
            open.robot.type(KeyCode.ENTER);
            Await.until("records", () -> !open.side().records().isEmpty());
            assertThat(hasFetched.getAsBoolean()).isTrue();
        }
    }
}
