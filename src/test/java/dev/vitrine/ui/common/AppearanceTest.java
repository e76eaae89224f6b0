package dev.vitrine.ui.common;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.ui.Fx;

import javafx.scene.Scene;
import javafx.scene.layout.Region;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;

final class AppearanceTest {
    /// The scale changes during a layout, and JavaFX then styles the window at each change.
    @Test
    void anotherScaleChangesTheStyleSheetsInOneStep() {
        List<Integer> counts = new ArrayList<>();
        int before =
                Fx.on(() -> {
                    ScaledRoot root = new ScaledRoot(new Region());
                    Scene scene = new Scene(root, 1_366, 768);
                    Appearance appearance = new Appearance(scene, root, WindowPreferences.none());
                    List<String> sheets = scene.getStylesheets();
                    int count = sheets.size();
                    scene.getStylesheets().subscribe(() -> counts.add(sheets.size()));
                    appearance.setLecture(true);
                    appearance.close();
                    return count;
                });

        assertThat(counts).containsExactly(before);
    }
}
