package dev.vitrine.ui;

import dev.vitrine.Sweep;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.draw.DrawingView;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.nio.file.Path;

/// A student breaks the cluster with the handles on the stage.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class HandlesJourneyTest {
    @Test
    void plugAndHandlesRunTheOffersOfTheirThings(@TempDir Path home) {
        WindowPreferences preferences = WindowPreferences.in(home.resolve("window.properties"));
        preferences.size(1_366, 768);
        try (OpenWindow open = OpenWindow.asAtFirst(preferences)) {
            open.click("#new-cluster-orders");
            DrawingView stage = open.window().stage();
            Await.until(
                    "a commit",
                    () -> stage.drawing().element("bar-committed-orders-2-kitchen") != null);

            open.click(stage, "plug-3");
            Await.until(
                    "a pile and a cut",
                    () ->
                            stage.drawing().element("pile-orders-2") != null
                                    && stage.drawing().element("cut-3") != null);
            open.click(stage, "plug-3");
            Await.until(
                    "no pile",
                    () ->
                            stage.drawing().element("pile-orders-2") == null
                                    && stage.drawing().element("cut-3") == null);

            open.click(stage, "pause-shop");
            open.click(stage, "resume-shop");
            Await.until("a running shop", () -> stage.drawing().element("pause-shop") != null);
            open.click(stage, "faster-shop");
            Await.until(
                    "a faster shop",
                    () ->
                            "2 rec/s"
                                    .equals(
                                            open.window()
                                                    .shown()
                                                    .client("shop")
                                                    .settings()
                                                    .get("rate")));
        }
    }
}
