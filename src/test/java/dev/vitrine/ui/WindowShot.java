package dev.vitrine.ui;

import dev.vitrine.export.slide.StillSnapshots;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.Picture;
import dev.vitrine.ui.common.ScaledRoot;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.still.PictureText;
import dev.vitrine.ui.still.RepeatableSnapshot;
import dev.vitrine.ui.still.Screenshot;

import javafx.scene.Node;
import javafx.scene.Scene;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Takes the screenshot of an open window, with its text. On the JavaFX thread.
///
/// @param masked the queries of the controls that a test leaves out
record WindowShot(WindowParts window, DrawingView stage, List<String> masked) {
    /// The address with its ports, the clock and the time slider.
    private static final List<String> ALWAYS_MASKED =
            List.of("#bootstrap", "#time-clock", "#time-moments");

    Screenshot take(String name) {
        Scene scene = window.scene();
        // As in `play --shots`, the stage has no ports, and its short-lived signs have gone.
        Snapshot now = RepeatableSnapshot.of(window.shown());
        window.show(now, StillSnapshots.laterMs(now));
        Set<Node> hidden = new LinkedHashSet<>();
        Stream.concat(ALWAYS_MASKED.stream(), masked.stream())
                .forEach(query -> hidden.addAll(scene.getRoot().lookupAll(query)));
        // The kept file must not show one run's values, or it would seem to test them.
        hidden.forEach(each -> each.setOpacity(0));
        ScaledRoot.settle(scene);
        stage.repaint();
        PictureText text =
                new PictureText(
                        "the window",
                        WindowText.lines(scene.getRoot(), hidden),
                        List.of(stage.description()));
        Screenshot shot = new Screenshot(name, Picture.pixels(scene.snapshot(null)), text, null);
        hidden.forEach(each -> each.setOpacity(1));
        return shot;
    }
}
