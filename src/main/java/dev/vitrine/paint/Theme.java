package dev.vitrine.paint;

import atlantafx.base.theme.PrimerDark;
import atlantafx.base.theme.PrimerLight;

import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Palette;
import dev.vitrine.picture.shapes.Rgb;

import javafx.application.Application;
import javafx.scene.Scene;
import javafx.scene.paint.Color;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;

/// The two themes of the window.
public enum Theme {
    DARK("dark.css", 0.55),
    LIGHT("light.css", 0.42);

    private static final String COMMON_SHEET = "vitrine.css";
    private static final String CONTROLS_SHEET = "controls.css";

    private final String sheet;

    @SuppressWarnings("ImmutableEnumChecker") // A palette does not change after it is read.
    private final Palette palette;

    Theme(String sheet, double paleShare) {
        this.sheet = sheet;
        this.palette = Palette.read(text(sheet), paleShare);
    }

    public Palette palette() {
        return palette;
    }

    public Theme other() {
        return this == DARK ? LIGHT : DARK;
    }

    /// Applies the theme to a scene and to the controls of the whole application. May be called
    /// again to change the theme. For the JavaFX thread.
    ///
    /// @param sheets further style sheets of the scene
    public void applyTo(Scene scene, String... sheets) {
        Typeface.load();
        Application.setUserAgentStylesheet(
                this == DARK
                        ? new PrimerDark().getUserAgentStylesheet()
                        : new PrimerLight().getUserAgentStylesheet());
        paint(scene, sheets);
    }

    /// Applies the colours and fonts of the theme to one scene. Its controls keep the shapes of the
    /// application's theme.
    public void paint(Scene scene, String... sheets) {
        List<String> all =
                Stream.concat(
                                Stream.of(sheet, COMMON_SHEET, CONTROLS_SHEET)
                                        .map(each -> url(each).toExternalForm()),
                                Stream.of(sheets))
                        .toList();
        // Each change styles all nodes again; during a layout it does so at once.
        if (!all.equals(scene.getStylesheets())) {
            scene.getStylesheets().setAll(all);
        }
        scene.setFill(fx(palette.color(Colour.STAGE)));
    }

    static URL url(String resource) {
        URL found = Theme.class.getResource(resource);
        if (found == null) {
            throw new IllegalStateException("the jar lacks " + resource);
        }
        return found;
    }

    private static String text(String resource) {
        try (InputStream in = url(resource).openStream()) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /// Converts a palette colour to a JavaFX colour.
    public static Color fx(Rgb color) {
        return Color.color(color.red(), color.green(), color.blue());
    }
}
