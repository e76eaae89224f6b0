package dev.vitrine.ui;

import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.ui.panel.AboutSheet;
import dev.vitrine.ui.panel.AddPopovers;
import dev.vitrine.ui.panel.DiscardSheet;
import dev.vitrine.ui.panel.KeysSheet;
import dev.vitrine.ui.panel.TimingsSheet;

import javafx.scene.Node;

import java.util.List;
import java.util.function.Consumer;

/// What covers the window until Escape closes it: pages and forms. On the JavaFX thread.
final class Overlays {
    private final KeysSheet keys = new KeysSheet();
    private final AboutSheet about = new AboutSheet();
    private final DiscardSheet discard = new DiscardSheet();
    private final TimingsSheet timings;
    private final AddPopovers forms;

    /// @param chosen receives the timings for a new cluster
    Overlays(Consumer<TimingPreset> chosen, AddPopovers forms) {
        this.timings =
                new TimingsSheet(timing -> {
                    hide();
                    chosen.accept(timing);
                });
        this.forms = forms;
    }

    List<Node> nodes() {
        return List.of(keys, about, timings, discard);
    }

    void showKeys() {
        keys.setVisible(true);
    }

    void toggleKeys() {
        keys.setVisible(!keys.isVisible());
    }

    /// @param isLecture whether the keys are those of a lecture
    void setLecture(boolean isLecture) {
        keys.hide();
        keys.setLecture(isLecture);
    }

    void showAbout() {
        about.setVisible(true);
    }

    void showTimings() {
        timings.setVisible(true);
    }

    /// @param then runs if the user agrees to discard the cluster
    void askToDiscard(Runnable then) {
        discard.ask(then);
    }

    boolean isFormOpen() {
        return forms.isOpen();
    }

    /// @return whether something was open
    boolean hide() {
        boolean open = keys.hide();
        open |= about.hide();
        open |= timings.hide();
        open |= discard.hide();
        return forms.hide() || open;
    }
}
