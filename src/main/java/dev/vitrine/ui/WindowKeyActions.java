package dev.vitrine.ui;

import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.glossary.GlossaryPanel;

import javafx.geometry.Side;

import java.util.function.Supplier;

/// Implements the keyboard commands for the window. All methods are for the JavaFX thread.
///
/// @param glossary supplies the glossary of the layout that is shown
record WindowKeyActions(
        Appearance appearance,
        TopBar bar,
        Panels panels,
        ViewTabs tabs,
        Overlays overlays,
        Supplier<GlossaryPanel> glossary,
        Runnable onSavePicture)
        implements Keys.WindowActions {
    @Override
    public void copyAddress() {
        bar.copyAddress();
    }

    @Override
    public void toggleTheme() {
        appearance.toggleTheme();
    }

    @Override
    public void toggleProjector() {
        panels.toggleProjector();
    }

    @Override
    public void enlarge(int step) {
        appearance.changePercent(step);
    }

    @Override
    public void zoom(int step) {
        panels.zoom().zoom(step);
    }

    @Override
    public void savePicture() {
        onSavePicture.run();
    }

    @Override
    public void togglePanel(Side panel) {
        panels.toggle(panel);
    }

    @Override
    public void why() {
        tabs.askWhy();
    }

    @Override
    public void toggleMetrics() {
        panels.toggleMetrics();
    }

    @Override
    public void openTab(int step) {
        tabs.openNext(step);
    }

    @Override
    public void goToPart(int step) {
        panels.goToPart(step);
    }

    @Override
    public void toggleSheet() {
        overlays.toggleKeys();
    }

    @Override
    public boolean closeSheet() {
        return overlays.hide() || glossary.get().hide() || panels.closeRecord();
    }

    @Override
    public boolean isFormOpen() {
        return overlays.isFormOpen();
    }

    @Override
    public void newCluster() {
        bar.offerNewCluster();
    }
}
