package dev.vitrine.ui;

import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.panel.ZoomControl;

import javafx.geometry.Side;

/// Runs what keys request of the window. All methods are for the JavaFX thread.
///
/// @param onWhy opens the causes of the selected item's last change
record WindowKeyActions(
        ViewActions view,
        Appearance appearance,
        ZoomControl zoom,
        Panels panels,
        FocusOrder parts,
        Overlays overlays,
        Runnable onWhy,
        Runnable onCopyAddress,
        Runnable onToggleMetrics)
        implements Keys.WindowActions {
    @Override
    public void copyAddress() {
        onCopyAddress.run();
    }

    @Override
    public void toggleTheme() {
        appearance.toggleTheme();
    }

    @Override
    public void toggleProjector() {
        view.toggleProjector();
    }

    @Override
    public void enlarge(int step) {
        appearance.changePercent(step);
    }

    @Override
    public void zoom(int step) {
        zoom.zoom(step);
    }

    @Override
    public void savePicture() {
        view.exportPicture();
    }

    @Override
    public void togglePanel(Side panel) {
        panels.toggle(panel);
    }

    @Override
    public void why() {
        onWhy.run();
    }

    @Override
    public void toggleMetrics() {
        onToggleMetrics.run();
    }

    @Override
    public void openTab(int step) {
        panels.openTab(step);
    }

    @Override
    public void goToPart(int step) {
        parts.go(step);
    }

    @Override
    public void toggleSheet() {
        overlays.toggleKeys();
    }

    @Override
    public boolean closeSheet() {
        return view.closeSheet();
    }

    @Override
    public boolean isFormOpen() {
        return overlays.isFormOpen();
    }
}
