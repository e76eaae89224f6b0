package dev.vitrine.ui.view.logs;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.cluster.live.OperatingSystem;
import dev.vitrine.ui.theme.LiveText;

import javafx.scene.Node;
import javafx.scene.control.Button;

import java.util.List;
import java.util.function.LongSupplier;

/// The buttons beside the tab of the logs, which scroll and zoom.
///
/// @param highWatermark supplies the high watermark of the shown partition
/// @param onMove runs after each press
record LogsTools(OffsetView view, LongSupplier highWatermark, Runnable onMove) {
    private static final double ZOOM_BUTTON = 1.44;

    List<Node> buttons() {
        return List.of(
                tool(
                        "start",
                        english("Log start"),
                        english("Go to the first offset (Home)"),
                        () -> view.show(0)),
                tool(
                        "high-watermark",
                        english("High watermark"),
                        english("Go to the high watermark"),
                        () -> view.reveal(highWatermark.getAsLong())),
                tool(
                        "end",
                        english("End"),
                        english("Go to the end of the log and follow it (End)"),
                        view::followEnd),
                tool(
                        "closer",
                        "+",
                        english(
                                OperatingSystem.isMac()
                                        ? "Wider cells (pinch, or +)"
                                        : "Wider cells (Ctrl + wheel, or +)"),
                        () -> view.zoom(ZOOM_BUTTON, 0)),
                tool(
                        "farther",
                        "−",
                        english(
                                OperatingSystem.isMac()
                                        ? "Narrower cells (pinch, or −)"
                                        : "Narrower cells (Ctrl + wheel, or −)"),
                        () -> view.zoom(1 / ZOOM_BUTTON, 0)));
    }

    private Button tool(String id, String words, String tip, Runnable action) {
        Button button = new Button();
        LiveText.setText(button, words);
        button.setId("microscope-" + id);
        LiveText.setAccessibleTip(button, tip);
        button.setOnAction(event -> {
            action.run();
            onMove.run();
        });
        return button;
    }
}
