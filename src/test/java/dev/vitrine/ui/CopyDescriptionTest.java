package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.ui.common.WindowPreferences;

import javafx.scene.input.Clipboard;

import org.junit.jupiter.api.Test;

final class CopyDescriptionTest {
    @Test
    void viewMenuCopiesThePictureAsText() {
        String copied =
                Fx.on(() -> {
                    try (WindowParts window =
                            CannedWindow.of(1_366, 768, 100, false, WindowPreferences.Look.LIGHT)) {
                        Menus.item(window.scene(), "copy-description").fire();
                        return Clipboard.getSystemClipboard().getString();
                    }
                });

        assertThat(copied)
                .contains(
                        "Broker 2: KILLED", "orders-1: leader on broker 3", "Records of orders-1");
    }
}
