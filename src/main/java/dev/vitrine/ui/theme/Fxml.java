package dev.vitrine.ui.theme;

import javafx.fxml.FXMLLoader;
import javafx.scene.Node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Map;

/// Loads FXML files. Their texts are English, and [LiveText] translates them. `module-info.java`
/// must open the controller's package to `javafx.fxml`.
public final class Fxml {
    private Fxml() {}

    /// Creates the nodes of a file, and sets the controller's fields that have `@FXML`.
    ///
    /// @param name of a file in the controller's package
    /// @param controller if it is a node, it is also the file's `fx:root`
    public static void load(String name, Object controller) {
        load(name, controller, Map.of());
    }

    /// @param parts nodes that FXML cannot create, by their names in `fx:reference`
    public static void load(String name, Object controller, Map<String, Node> parts) {
        URL file = controller.getClass().getResource(name);
        if (file == null) {
            throw new IllegalStateException("missing in the jar: " + name);
        }
        FXMLLoader loader = new FXMLLoader(file);
        loader.setController(controller);
        loader.setRoot(controller instanceof Node ? controller : null);
        loader.getNamespace().putAll(parts);
        try {
            loader.load();
        } catch (IOException e) {
            throw new UncheckedIOException(name + " cannot be read", e);
        }
    }
}
