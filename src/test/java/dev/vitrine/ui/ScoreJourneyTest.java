package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.ui.common.WindowPreferences;

import javafx.scene.Parent;
import javafx.scene.control.Label;
import javafx.scene.text.Text;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.List;

/// A student watches the score, asks why, and comes back to the cluster in another window.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class ScoreJourneyTest {
    @TempDir Path home;

    private OpenWindow open() {
        WindowPreferences preferences = WindowPreferences.in(home.resolve("window.properties"));
        preferences.size(1_366, 768);
        return OpenWindow.asAtFirst(preferences);
    }

    @Test
    void theScoreOutlastsItsClientsAndTheGroupsKeepTheirOrder() {
        try (OpenWindow open = open()) {
            open.showAllDetails();
            assertThat(Fx.on(() -> sent(open))).isZero();
            open.click("#new-cluster-orders");
            Await.until(
                    "the first orders",
                    () -> sent(open) > 0 && open.window().shown().hasMembers("kitchen"));
            long earlyMs = open.shown().atMs();
            long early = Fx.on(() -> sent(open));
            open.session()
                    .perform(
                            new Action.StartConsumer(ConsumerPlan.of("audit1", "audit", "orders")));
            Await.until(
                    "more orders",
                    () -> sent(open) > early + 5 && open.window().shown().hasMembers("audit"));
            for (String client : List.of("shop", "cook1", "cook2")) {
                open.session().perform(new Action.StopClient(client));
            }
            long all = open.session().ledger().produced("shop").sent();
            Await.until("all orders", () -> sent(open) == all);

            open.click(open.window().stage(), "kill-2");
            Await.until(
                    "a failover",
                    () -> ((Label) open.node("#news-more")).getText().contains("now leads"));
            SentenceCommands.run(open, "news-why");
            open.side().awaitText("#details-answer", "because broker");
            Fx.on(() -> {
                open.window().travel().goTo(earlyMs);
                return true;
            });
            Await.until("the score of the past", () -> sent(open) > 0 && sent(open) < all);
        }
        try (OpenWindow open = open()) {
            open.click("Continue my cluster");
            Await.until("both groups", () -> open.window().shown().groups().size() == 2);
            assertThat(open.shown().group("kitchen").ordinal()).isZero();
            assertThat(open.shown().group("audit").ordinal()).isOne();
        }
    }

    private static long sent(OpenWindow open) {
        Parent score = (Parent) open.window().scene().lookup("#score");
        return score.getChildrenUnmodifiable().stream()
                .filter(each -> score.isVisible() && each.isVisible())
                .limit(1)
                .mapToLong(each -> Long.parseLong(((Text) each).getText()))
                .sum();
    }
}
