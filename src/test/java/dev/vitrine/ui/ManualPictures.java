package dev.vitrine.ui;

import dev.vitrine.ui.common.WindowPreferences.Look;
import dev.vitrine.ui.draw.Picture;
import dev.vitrine.ui.gallery.Exhibit;
import dev.vitrine.ui.gallery.Exhibits;
import dev.vitrine.ui.theme.Theme;

import javafx.application.Platform;
import javafx.geometry.Side;
import javafx.scene.image.Image;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/// Makes the pictures of `src/docs/WINDOW.md` from stored runs and exhibits, without a cluster.
/// `mvn -q -Pbench -Dbench=dev.vitrine.ui.ManualPictures`. Look at them before you commit them.
final class ManualPictures {
    private static final Path FOLDER = Path.of("assets", "manual");

    /// The exhibit for each picture of a drawing.
    private static final Map<String, String> EXHIBITS =
            Map.ofEntries(
                    Map.entry("timeline", "timeline-failover"),
                    Map.entry("logs", "microscope-acks-1-lost"),
                    Map.entry("groups", "groups-eager"),
                    Map.entry("transactions", "transactions-states"),
                    Map.entry("ledger", "ledger-every-fate"),
                    Map.entry("quorum", "quorum-elected"),
                    Map.entry("wire", "wire-produce"),
                    Map.entry("charts", "charts-storm"),
                    Map.entry("checks", "checks-violated"),
                    Map.entry("why", "why-leader"),
                    Map.entry("faults", "stage-faults"));

    private ManualPictures() {}

    public static void main(String[] args) throws IOException {
        write("lesson", KeyMomentsTest.picture("kill-the-leader"));
        write("explore", Fx.on(ManualPictures::withClosedPanels));
        write("panels", WindowGoldenTest.picture(1_440, 900, 100, false, Look.LIGHT));
        write("time-bar", TimeBarGoldenTest.picture(Look.LIGHT));
        for (Map.Entry<String, String> each : EXHIBITS.entrySet()) {
            Exhibit exhibit = Exhibits.named(each.getValue());
            write(each.getKey(), Fx.on(() -> exhibit.picture(Theme.LIGHT)));
        }
        Platform.exit();
        System.exit(0);
    }

    static Image withClosedPanels() {
        try (WindowParts window = CannedWindow.of(1_366, 768, 100, false, Look.LIGHT)) {
            List.of(Side.LEFT, Side.RIGHT, Side.BOTTOM).forEach(window.panels()::toggle);
            window.panels().toggleMetrics();
            window.model().selectionProperty().set(null);
            CannedWindow.settle(window);
            CannedWindow.show(window);
            return window.scene().snapshot(null);
        }
    }

    private static void write(String name, Image picture) throws IOException {
        Picture.write(picture, FOLDER.resolve(name + ".png"));
    }
}
