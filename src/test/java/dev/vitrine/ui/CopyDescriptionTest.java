package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.ui.common.WindowPreferences;

import javafx.scene.input.Clipboard;

import org.junit.jupiter.api.Test;

final class CopyDescriptionTest {
    @Test
    void viewMenuCopiesThePictureAsText() {
        String copied =
                Fx.on(() -> {
                    try (WindowParts window = open()) {
                        Menus.item(window.scene(), "copy-description").fire();
                        return Clipboard.getSystemClipboard().getString();
                    }
                });

        assertThat(copied)
                .contains(
                        "Broker 2: KILLED", "orders-1: leader on broker 3", "Records of orders-1");
    }

    /// A description of 60 partitions takes longer than a click may take.
    @Test
    void menuOpensWithoutADescription() {
        Described source = new Described();
        Fx.on(() -> {
            try (WindowParts window = open()) {
                window.stage().setSource(source);
                return Menus.item(window.scene(), "copy-description");
            }
        });

        assertThat(source.count).isZero();
    }

    @Test
    void copyWaitsForRecordsThatTheDescriptionAsksFor() {
        WindowParts window = Fx.on(CopyDescriptionTest::open);
        try {
            Fx.on(() -> {
                window.stage().setSource(new Described());
                Menus.item(window.scene(), "copy-description").fire();
                return true;
            });

            Await.until(
                    "the second description",
                    () -> "with records".equals(Clipboard.getSystemClipboard().getString()));
        } finally {
            Fx.on(() -> {
                window.close();
                return true;
            });
        }
    }

    private static WindowParts open() {
        return CannedWindow.of(1_366, 768, 100, false, WindowPreferences.Look.LIGHT);
    }

    /// Has its records from the second description on.
    private static final class Described implements DrawingSource {
        private int count;

        @Override
        public String id() {
            return "stage";
        }

        @Override
        public Drawing draw(DrawingInput input, TextMeasure measure) {
            return Drawing.EMPTY;
        }

        @Override
        public String describe(Snapshot snapshot) {
            return "The stage";
        }

        @Override
        public String description(DrawingInput input) {
            count++;
            return awaitsRecords() ? "without records" : "with records";
        }

        @Override
        public boolean awaitsRecords() {
            return count == 1;
        }
    }
}
