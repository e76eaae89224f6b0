package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.ui.side.Place;

import javafx.scene.control.Labeled;
import javafx.scene.control.TextInputControl;
import javafx.scene.input.KeyCode;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/// A person sends a record by hand, reads it, finds it, and sees it in the past.
@Tag("slow")
final class RecordsJourneyTest {
    @Test
    void recordIsSentReadAndFound() {
        try (OpenWindow open = OpenWindow.withOrders()) {
            open.click("#addRecord");
            enter(open, "#add-record-key", "Ann");
            enter(open, "#add-record-value", "{\"total\":9.30}");
            enter(open, "#add-record-headers", "trace=a=b\nlate");
            open.submit("#add-record");
            assertThat(Fx.on(open.window().notifications()::shown))
                    .isEqualTo("The record is stored in orders-0 at offset 0.");

            open.click("#side-records");
            open.side().clickText("Ann");
            awaitText(open, "#record-value-text", "{\n  \"total\": 9.30\n}");
            awaitText(open, "#record-headers-text", "trace: a=b\nlate: (null)");
            awaitText(open, "#record-fate", "committed");
            open.robot.type(KeyCode.ESCAPE);
            Await.until("no record", () -> open.enabled("#record-panel").isEmpty());

            Fx.on(() -> {
                open.window().playback().goBy(0);
                return true;
            });
            Await.until("the past", () -> open.window().travel().shown() != null);
            open.side().show(Place.RECORDS);
            enter(open, "#search-words", "ann");
            awaitText(open, "#search-state", "Found: 1 of 1 record.");
            enter(open, "#search-words", "soup");
            awaitText(open, "#search-state", "Found: 0 of 1 record.");
            enter(open, "#search-words", "A=B");
            awaitText(open, "#search-state", "Found: 1 of 1 record.");
            open.side().clickText("Ann");
            Await.until("the hit", () -> open.enabled("#record-page").isPresent());
            awaitText(open, "#record-key-text", "Ann");
            Await.until(
                    "what was found is selected",
                    () -> field(open, "#record-headers-text").getSelectedText().equals("a=b"));
        }
    }

    private static TextInputControl field(OpenWindow open, String id) {
        return (TextInputControl) open.node(id);
    }

    private static void enter(OpenWindow open, String id, String text) {
        Fx.on(() -> {
            field(open, id).setText(text);
            return true;
        });
    }

    private static void awaitText(OpenWindow open, String id, String text) {
        Await.until(
                id + ": " + text,
                () ->
                        open.has(id)
                                && text.equals(
                                        open.node(id) instanceof Labeled label
                                                ? label.getText()
                                                : field(open, id).getText()));
    }
}
