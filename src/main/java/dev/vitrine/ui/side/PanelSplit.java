package dev.vitrine.ui.side;

import javafx.beans.property.DoubleProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.scene.Cursor;
import javafx.scene.layout.Pane;
import javafx.scene.layout.Region;
import javafx.scene.shape.Rectangle;

import org.jspecify.annotations.Nullable;

import java.util.Objects;

/// Shares a room between a main part and the side panel, so that the panel covers nothing. The
/// panel is at the right, or below in a narrow room. The user can drag its edge, up to the whole
/// width.
public final class PanelSplit extends Pane {
    private static final double BESIDE_FROM = 900;
    private static final double PANEL_MIN = 380;
    private static final double USUAL_MAX = 560;

    /// A main part that would be narrower gives its room to the panel.
    private static final double MAIN_MIN = 360;

    private static final double BELOW_SHARE = 0.45;
    private static final double GRIP = 6;

    private final Region main;
    private final double mainWidth;
    private final DoubleProperty chosenWidth;
    private final Region grip = new Region();
    private final ObjectProperty<@Nullable Region> panel = new SimpleObjectProperty<>();

    /// @param mainWidth the width that the main part needs to look as usual
    /// @param chosenWidth of the panel, as the user has dragged it; zero for the usual one
    public PanelSplit(Region main, double mainWidth, DoubleProperty chosenWidth) {
        super(main);
        this.main = main;
        this.mainWidth = mainWidth;
        this.chosenWidth = chosenWidth;
        setMinSize(0, 0);
        setPrefSize(0, 0);
        grip.setId("side-grip");
        grip.setCursor(Cursor.H_RESIZE);
        grip.setPickOnBounds(true);
        grip.setOnMouseDragged(event -> {
            double x = sceneToLocal(event.getSceneX(), event.getSceneY()).getX();
            chosenWidth.set(Math.max(PANEL_MIN, getWidth() - Math.max(0, x)));
        });
        chosenWidth.subscribe(this::requestLayout);
        Rectangle clip = new Rectangle();
        main.layoutBoundsProperty()
                .subscribe(now -> {
                    clip.setWidth(now.getWidth());
                    clip.setHeight(now.getHeight());
                });
        grip.visibleProperty().bind(panel.flatMap(Region::visibleProperty).orElse(false));
        grip.visibleProperty()
                .subscribe(isOpen -> {
                    main.setClip(isOpen ? clip : null);
                    requestLayout();
                });
    }

    /// An invisible panel takes no room. Let it stay here, because JavaFX styles a node again each
    /// time that it enters the scene.
    ///
    /// @param next null for none
    public void setPanel(@Nullable Region next) {
        if (!Objects.equals(next, panel.get())) {
            panel.set(next);
            getChildren().retainAll(main);
            if (next != null) {
                getChildren().addAll(next, grip);
            }
        }
    }

    @Override
    protected void layoutChildren() {
        double width = getWidth();
        double height = getHeight();
        Region open = grip.isVisible() ? panel.get() : null;
        if (open == null) {
            main.resizeRelocate(0, 0, width, height);
        } else if (width < BESIDE_FROM) {
            double edge = snapSizeY(height * (1 - BELOW_SHARE));
            main.resizeRelocate(0, 0, width, edge);
            open.resizeRelocate(0, edge, width, height - edge);
            grip.resize(0, 0);
        } else {
            double wanted =
                    chosenWidth.get() > 0
                            ? Math.max(PANEL_MIN, chosenWidth.get())
                            : Math.clamp(width - mainWidth, PANEL_MIN, USUAL_MAX);
            double edge = width - wanted < MAIN_MIN ? 0 : snapSizeX(width - wanted);
            // A main part without room keeps a size at which it can be laid out.
            main.resizeRelocate(edge == 0 ? -MAIN_MIN : 0, 0, Math.max(edge, MAIN_MIN), height);
            open.resizeRelocate(edge, 0, width - edge, height);
            grip.resizeRelocate(edge, 0, GRIP, height);
        }
    }
}
