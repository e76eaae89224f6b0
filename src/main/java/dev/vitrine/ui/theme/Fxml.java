package dev.vitrine.ui.theme;

import static dev.vitrine.text.Texts.say;

import javafx.fxml.FXMLLoader;
import javafx.scene.Node;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URL;
import java.util.Collections;
import java.util.Enumeration;
import java.util.Map;
import java.util.ResourceBundle;

/// Loads FXML files. An attribute such as `text="%Keep it"` is an English text, and is translated.
/// `module-info.java` must open the controller's package to `javafx.fxml`.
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
        FXMLLoader loader = new FXMLLoader(file, new Translations());
        loader.setController(controller);
        loader.setRoot(controller instanceof Node ? controller : null);
        loader.getNamespace().putAll(parts);
        try {
            loader.load();
        } catch (IOException e) {
            throw new UncheckedIOException(name + " cannot be read", e);
        }
    }

    private static final class Translations extends ResourceBundle {
        @Override
        public boolean containsKey(String english) {
            return true;
        }

        @Override
        protected Object handleGetObject(String english) {
            return say(english);
        }

        @Override
        public Enumeration<String> getKeys() {
            return Collections.emptyEnumeration();
        }
    }
}
