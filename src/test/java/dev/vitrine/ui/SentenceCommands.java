package dev.vitrine.ui;

import javafx.scene.Scene;
import javafx.scene.control.Button;

/// Runs the commands beside the sentence. Each sentence decides whether a command is a button, an
/// item of the menu, or absent.
final class SentenceCommands {
    private SentenceCommands() {}

    /// Waits until a sentence offers the command, and runs it before the sentence can change.
    static void run(OpenWindow open, String id) {
        Await.until("the command " + id, () -> runIfOffered(open.window().scene(), id));
    }

    private static boolean runIfOffered(Scene scene, String id) {
        if (scene.lookup("#" + id) instanceof Button button) {
            button.fire();
            return true;
        }
        if (Menus.wayTo(scene, id).isEmpty()) {
            return false;
        }
        Menus.item(scene, id).fire();
        return true;
    }
}
