package dev.vitrine.ui.lesson;

import dev.vitrine.paint.Theme;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.panel.PanelStyles;

import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Scene;
import javafx.scene.layout.BorderPane;
import javafx.scene.layout.StackPane;

import java.lang.reflect.Proxy;
import java.util.function.Supplier;

/// Lays out one strip of the lesson view off screen, to find its height. On the JavaFX thread.
final class StripGauge {
    /// A strip chooses its font from the sizes of the pass before, so it needs several passes.
    private static final int PASSES_MAX = 8;

    /// Nobody presses the buttons of these strips.
    private static final LessonView.Actions NO_ACTIONS =
            (LessonView.Actions)
                    Proxy.newProxyInstance(
                            StripGauge.class.getClassLoader(),
                            new Class<?>[] {LessonView.Actions.class},
                            (_, action, _) -> {
                                throw new UnsupportedOperationException(action.getName());
                            });

    private final LessonModel model;
    private final GlossaryPanel glossary;
    private final BorderPane view = new BorderPane();
    private final Scene scene;

    StripGauge(LessonModel model, double width, double height) {
        this.model = model;
        glossary = new GlossaryPanel(model, new SimpleObjectProperty<>(), (_, _) -> {}, _ -> {});
        scene = new Scene(new StackPane(view), width, height);
        Theme.LIGHT.applyTo(scene, PanelStyles.sheet(), LessonStyles.sheet());
        if (model.lectureProperty().get()) {
            view.getStyleClass().add(LessonStyles.LECTURE);
        }
    }

    double ofStep(double heightMin) {
        return heightOf(
                LessonStrip.class,
                () -> new LessonStrip(model, glossary, NO_ACTIONS, false),
                heightMin);
    }

    double ofTrial(double heightMin) {
        return heightOf(
                TrialStrip.class, () -> new TrialStrip(model, glossary, NO_ACTIONS), heightMin);
    }

    double ofChallenge() {
        return Math.min(
                scene.getHeight() * LessonView.ENDING_SHARE,
                heightOf(
                        ChallengeStrip.class,
                        () -> new ChallengeStrip(model, glossary, NO_ACTIONS),
                        scene.getHeight() * LessonView.CHALLENGE_SHARE));
    }

    /// @param create is called unless the last strip is of this kind. A strip follows the model
    private double heightOf(Class<? extends Strip> kind, Supplier<Strip> create, double heightMin) {
        Strip strip =
                kind.isInstance(view.getBottom()) ? kind.cast(view.getBottom()) : create.get();
        strip.setMinHeight(heightMin);
        view.setBottom(strip);
        double before = -1;
        for (int pass = 0; pass < PASSES_MAX && strip.getHeight() != before; pass++) {
            before = pass == 0 ? -1 : strip.getHeight();
            scene.getRoot().applyCss();
            scene.getRoot().layout();
        }
        return strip.getHeight();
    }
}
