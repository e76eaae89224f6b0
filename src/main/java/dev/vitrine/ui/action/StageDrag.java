package dev.vitrine.ui.action;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.shapes.Box;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.offer.Dragged;

import javafx.geometry.Point2D;
import javafx.scene.control.Label;
import javafx.scene.input.MouseButton;
import javafx.scene.input.MouseEvent;
import javafx.scene.layout.Region;

import org.jspecify.annotations.Nullable;

/// Lets the user drag a replica or a committed offset. A label at the mouse says what the drop will
/// do.
public final class StageDrag {
    private static final double BESIDE = 16;

    private final DrawingView stage;
    private final OfferActions actions;
    private final StageMenu menu;
    private final Region target = new Region();
    private final Label label = new Label();
    private @Nullable Dragged dragged;

    /// The drop that the label announces. It is stored, because the log may scroll before the user
    /// releases the mouse.
    private Dragged.@Nullable Drop drop;

    public StageDrag(DrawingView stage, OfferActions actions, StageMenu menu) {
        this.stage = stage;
        this.actions = actions;
        this.menu = menu;
    }

    public void install() {
        target.getStyleClass().add("v-drop-target");
        label.getStyleClass().add("v-drop-label");
        label.setId("drop-label");
        stage.addOver(target);
        stage.addOver(label);
        end();
        stage.addEventFilter(
                MouseEvent.MOUSE_PRESSED,
                event -> {
                    end();
                    if (event.getButton() == MouseButton.PRIMARY) {
                        dragged =
                                Dragged.at(
                                                stage.drawing(),
                                                event.getX(),
                                                event.getY() + stage.scrollY())
                                        .orElse(null);
                    }
                });
        stage.addEventFilter(MouseEvent.MOUSE_DRAGGED, this::move);
        stage.addEventFilter(
                MouseEvent.MOUSE_RELEASED,
                event -> {
                    Dragged.Drop done = drop;
                    end();
                    if (done != null) {
                        actions.run(
                                done.subject(),
                                done.offer(),
                                menu.anchorAt(new Point2D(event.getX(), event.getY())));
                    }
                });
    }

    private void move(MouseEvent event) {
        if (dragged == null || event.isStillSincePress()) {
            return;
        }
        event.consume();
        drop =
                stage.contains(event.getX(), event.getY())
                        ? dragged.over(
                                        stage.drawing(),
                                        event.getX(),
                                        event.getY() + stage.scrollY(),
                                        actions.offers())
                                .orElse(null)
                        : null;
        target.setVisible(drop != null && drop.offer().isPossible());
        if (drop == null) {
            label.setText(
                    say(
                            dragged.group().isEmpty()
                                    ? "Drag the replica to another broker"
                                    : "Drag the offset along the log"));
        } else {
            Box box = drop.place();
            target.resizeRelocate(box.x(), box.y() - stage.scrollY(), box.width(), box.height());
            label.setText(drop.offer().isPossible() ? drop.offer().text() : drop.offer().refusal());
        }
        label.setVisible(true);
        label.applyCss();
        label.autosize();
        label.relocate(
                Math.max(0, Math.min(event.getX() + BESIDE, stage.getWidth() - label.getWidth())),
                Math.clamp(event.getY() + BESIDE, 0, stage.getHeight() - label.getHeight()));
    }

    private void end() {
        dragged = null;
        drop = null;
        target.setVisible(false);
        label.setVisible(false);
    }
}
