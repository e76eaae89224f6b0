package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.side.Place;

import javafx.scene.Parent;
import javafx.scene.text.Text;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// In each frame of free play, all parts of the window show the same numbers.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class OneMomentJourneyTest {
    @TempDir Path home;

    private final Set<String> differences = new LinkedHashSet<>();

    /// The counts of the cluster while the stage showed fewer, because records were on their way.
    private final Set<Long> storedAhead = new LinkedHashSet<>();

    private final Set<Long> readAhead = new LinkedHashSet<>();
    private final Set<String> brackets = new LinkedHashSet<>();

    @Test
    void topBarSentenceInspectorCardsAndSignsAgreeWhileRecordsTravel() {
        WindowPreferences preferences = WindowPreferences.in(home.resolve("window.properties"));
        preferences.size(1_920, 1_080);
        try (OpenWindow open = OpenWindow.asAtFirst(preferences)) {
            WindowParts window = open.window();
            open.showAllDetails();
            open.click("#new-cluster-orders");
            Await.until(
                    "both cooks",
                    () ->
                            Stream.of("cook1", "cook2")
                                    .map(window.shown()::client)
                                    .allMatch(each -> each != null && read(each) > 1));
            open.side().show(Place.DETAILS);
            Fx.on(() -> {
                window.model().selectionProperty().set(new Subject.OfClient("shop"));
                window.scene().addPreLayoutPulseListener(() -> compare(window));
                return true;
            });
            Await.until(
                    "records on their way", () -> storedAhead.size() > 3 && readAhead.size() > 3);

            open.session().perform(new Action.PauseClient("cook1"));
            Await.until("a lag that grows", () -> brackets.size() > 3);

            assertThat(Fx.on(() -> List.copyOf(differences))).isEmpty();
        }
    }

    private void compare(WindowParts window) {
        Drawing stage = window.stage().drawing();
        long stored = onCard(stage, "shop", "(\\d+) stored.*");
        long pending = onCard(stage, "shop", "(\\d+) pending");
        long read =
                onCard(stage, "cook1", "has read (\\d+)")
                        + onCard(stage, "cook2", "has read (\\d+)");
        List<Long> cards = List.of(stored + pending, stored, read);
        expect("the top bar", score(window), cards);

        Snapshot moment = window.model().moment();
        expect("the sentence", counts(moment), cards);
        expect(
                "the inspector",
                window.model().inspectionProperty().get().details().stream()
                        .filter(each -> Set.of("Acknowledged", "Pending").contains(each.name()))
                        .map(each -> Long.valueOf(each.value()))
                        .toList(),
                List.of(stored, pending));

        Snapshot.GroupView group = Objects.requireNonNull(moment.group("kitchen"));
        for (Snapshot.Lag lag : group.lags()) {
            int leader = Objects.requireNonNull(moment.partition(lag.id())).leader();
            DrawnElement bracket = stage.element("lag-kitchen-" + lag.id() + "@" + leader);
            if (bracket != null) {
                brackets.add(lag.id() + bracket.text());
                expect("the lag of the sentence", "lag " + lag.lag(), bracket.text());
            }
        }

        List<Long> newest = counts(window.shown());
        if (newest.get(1) > stored) {
            storedAhead.add(newest.get(1));
        }
        if (newest.get(2) > read) {
            readAhead.add(newest.get(2));
        }
    }

    private void expect(String part, Object shown, Object onStage) {
        if (!shown.equals(onStage)) {
            differences.add("%s has %s, the stage %s".formatted(part, shown, onStage));
        }
    }

    /// Sent, stored and read.
    private static List<Long> counts(Snapshot in) {
        Snapshot.Produced shop = Objects.requireNonNull(in.client("shop")).produced();
        return List.of(
                Objects.requireNonNull(shop).sent(),
                shop.acknowledged(),
                in.clients().stream().mapToLong(OneMomentJourneyTest::read).sum());
    }

    private static long read(Snapshot.ClientView client) {
        Snapshot.Consumed totals = client.consumed();
        return totals == null ? 0 : totals.consumed();
    }

    /// The first three numbers.
    private static List<Long> score(WindowParts window) {
        Parent score = (Parent) window.scene().lookup("#score");
        return score.getChildrenUnmodifiable().stream()
                .filter(each -> each.isVisible() && ((Text) each).getText().matches("\\d+"))
                .map(each -> Long.valueOf(((Text) each).getText()))
                .limit(3)
                .toList();
    }

    private static long onCard(Drawing stage, String client, String form) {
        DrawnElement card =
                stage.elements().stream()
                        .filter(each -> each.id().matches("(client|member)-.*"))
                        .filter(each -> each.text().equals(client))
                        .findFirst()
                        .orElseThrow();
        return stage.labels().stream()
                .filter(each -> card.bounds().contains(each.bounds()))
                .map(each -> Pattern.compile(form).matcher(each.text()))
                .filter(Matcher::matches)
                .mapToLong(each -> Long.parseLong(each.group(1)))
                .sum();
    }
}
