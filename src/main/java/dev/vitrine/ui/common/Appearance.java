package dev.vitrine.ui.common;

import dev.vitrine.paint.Theme;
import dev.vitrine.ui.lesson.LessonStyles;
import dev.vitrine.ui.panel.PanelStyles;

import javafx.application.ColorScheme;
import javafx.application.ConditionalFeature;
import javafx.application.Platform;
import javafx.scene.Scene;
import javafx.util.Subscription;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Locale;
import java.util.function.Consumer;

/// Manages the window's theme, scale and motion. The user's choices are stored; all other values
/// follow the system's settings.
public final class Appearance {
    /// The scales that can be chosen, in percent.
    public static final List<Integer> PERCENTS = List.of(100, 125, 150, 175, 200);

    /// Font size of tooltips and menus at 100 %, in pixels. They are windows of their own.
    private static final double POPUP_TYPE = 13;

    /// Without a compositor, the shadow and the corners of a menu would stand on white.
    private static final String FLAT = "-fx-effect: null; -fx-background-radius: 0;";

    /// The values that the parts of the window need to draw themselves.
    ///
    /// @param factor window pixels per pixel of a drawing
    /// @param still whether animations are off
    public record Style(Theme theme, double factor, boolean still) {}

    private final Scene scene;
    private final ScaledRoot root;
    private final WindowPreferences preferences;
    private final List<Consumer<Style>> parts = new ArrayList<>();
    private final Subscription system;
    private boolean projector;
    private boolean lecture;
    private double sharpness = 1;

    public Appearance(Scene scene, ScaledRoot root, WindowPreferences preferences) {
        this.scene = scene;
        this.root = root;
        this.preferences = preferences;
        root.factorProperty().subscribe((was, now) -> update());
        system =
                Subscription.combine(
                        Platform.getPreferences()
                                .colorSchemeProperty()
                                .subscribe((was, now) -> update()),
                        Platform.getPreferences()
                                .reducedMotionProperty()
                                .subscribe((was, now) -> update()));
        resize();
        update();
    }

    /// Unsubscribes from the system's settings, whose listeners would keep a closed window in
    /// memory.
    public void close() {
        system.unsubscribe();
    }

    /// @param part receives the style now and after each change
    public void onChange(Consumer<Style> part) {
        parts.add(part);
        part.accept(style());
    }

    /// Multiplies the resolution of the drawings, for exporting a picture.
    public void setResolution(double times) {
        sharpness = times;
        Style now = style();
        parts.forEach(part -> part.accept(now));
        root.layout();
    }

    public Style style() {
        return new Style(theme(), root.factorProperty().get() * sharpness, isStill());
    }

    private void update() {
        Style now = style();
        now.theme()
                .applyTo(
                        scene,
                        PanelStyles.sheet(),
                        PanelStyles.sideSheet(),
                        LessonStyles.sheet(),
                        popups(root.factorProperty().get()));
        parts.forEach(part -> part.accept(now));
    }

    /// A style sheet that scales tooltips and menus. They are separate windows, so the root's scale
    /// does not affect them.
    private static String popups(double factor) {
        String css =
                String.format(
                        Locale.ROOT,
                        ".tooltip, .context-menu { -fx-font-size: %.1fpx; %s }",
                        POPUP_TYPE * factor,
                        Platform.isSupported(ConditionalFeature.TRANSPARENT_WINDOW) ? "" : FLAT);
        return "data:text/css;base64,"
                + Base64.getEncoder().encodeToString(css.getBytes(StandardCharsets.UTF_8));
    }

    Theme theme() {
        return switch (preferences.look()) {
            case DARK -> Theme.DARK;
            case LIGHT -> Theme.LIGHT;
            case SYSTEM ->
                    Platform.getPreferences().getColorScheme() == ColorScheme.LIGHT
                            ? Theme.LIGHT
                            : Theme.DARK;
        };
    }

    public WindowPreferences.Look look() {
        return preferences.look();
    }

    public void setLook(WindowPreferences.Look chosen) {
        preferences.look(chosen);
        update();
    }

    public void toggleTheme() {
        setLook(theme() == Theme.DARK ? WindowPreferences.Look.LIGHT : WindowPreferences.Look.DARK);
    }

    public int percent() {
        return preferences.percent();
    }

    /// @param percent one of [#PERCENTS]
    public void setPercent(int percent) {
        preferences.percent(percent);
        resize();
    }

    /// Chooses the next larger scale, or with -1 the next smaller one.
    public void changePercent(int step) {
        int at = PERCENTS.indexOf(percent());
        setPercent(PERCENTS.get(Math.clamp(at + step, 0, PERCENTS.size() - 1)));
    }

    public boolean isForProjector() {
        return projector;
    }

    /// In projector mode every letter is at least a fiftieth of the window's height.
    public void setProjector(boolean chosen) {
        projector = chosen;
        resize();
    }

    /// In a lecture only the lesson view is shown, which has larger letters.
    public void setLecture(boolean isLecture) {
        lecture = isLecture;
        resize();
    }

    private void resize() {
        double smallest =
                lecture
                        ? LessonStyles.SMALLEST_IN_LECTURE
                        : projector ? ScaledRoot.SMALLEST_LETTER : 0;
        root.enlarge(percent() / 100.0, smallest);
    }

    public WindowPreferences.Motion motion() {
        return preferences.motion();
    }

    public void setMotion(WindowPreferences.Motion chosen) {
        preferences.motion(chosen);
        update();
    }

    private boolean isStill() {
        return switch (preferences.motion()) {
            case REDUCED -> true;
            case FULL -> false;
            case SYSTEM -> Platform.getPreferences().isReducedMotion();
        };
    }
}
