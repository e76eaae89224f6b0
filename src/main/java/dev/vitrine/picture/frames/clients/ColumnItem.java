package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BiFunction;

/// An item with its own position in a column of clients, such as a card or a group's frame.
public sealed interface ColumnItem
        permits ClientCard,
                GroupFrame,
                ClientOutline,
                ReplicaList,
                DatabaseBox,
                LagChart,
                ColumnItem.Empty {
    double height();

    /// For each separately positioned part, the minimum distance from its top to the next part or
    /// to the item's end.
    default List<Double> heights() {
        return List.of(height());
    }

    /// A copy of the item with its cards replaced.
    ///
    /// @param change gets the index of a part and its card, and returns the new card
    default ColumnItem withCards(BiFunction<Integer, ClientCard, ClientCard> change) {
        return this;
    }

    /// @param places collects the bounds of the item's cards
    void draw(DrawingBuilder drawing, Box box, Highlight highlight, ClientPlaces places);

    /// Draws the item in a column.
    ///
    /// @param tops the y of each of its parts
    default void draw(
            DrawingBuilder drawing,
            Box column,
            List<Double> tops,
            Highlight highlight,
            ClientPlaces places) {
        draw(
                drawing,
                new Box(column.x(), tops.getFirst(), column.width(), height()),
                highlight,
                places);
    }

    /// The placeholder of an empty column.
    ///
    /// @param button the command for a click; null if the stage takes no clicks
    record Empty(String label, @Nullable StageButton button) implements ColumnItem {
        private static final double HEIGHT = 48;

        /// From the middle to each of the two lines of a button.
        private static final double LINE = 9;

        public static Empty of(StageScene scene, boolean produces) {
            if (scene.snapshot().isWatched()) {
                return new Empty(
                        say(produces ? "producers: not visible" : "no group is visible"), null);
            }
            String words = say(produces ? "no producer yet" : "no consumer yet");
            StageButton add =
                    produces ? new StageButton.AddProducer() : new StageButton.AddConsumer();
            return new Empty(words, scene.has(Feature.CONTROLS) ? add : null);
        }

        @Override
        public double height() {
            return HEIGHT;
        }

        @Override
        public void draw(
                DrawingBuilder drawing, Box box, Highlight highlight, ClientPlaces places) {
            try (var _ = drawing.as(ShapeKey.of("empty-" + label))) {
                draw(drawing, box);
            }
        }

        private void draw(DrawingBuilder drawing, Box box) {
            Paint ground = Paint.of(Colour.STAGE);
            Paint edge = Paint.of(Colour.CARD_BORDER);
            drawing.add(
                    new Shape.Plate(box, ClientCard.RADIUS, ground, edge, 1.5, Shape.Dash.DASHED));
            String shown = drawing.fit(label, box.width() - 12, TextStyle.BODY);
            drawing.labelCentred(
                    box.centreX(),
                    box.centreY() - (button == null ? 0 : LINE),
                    shown,
                    TextStyle.BODY,
                    Paint.of(Colour.MUTED),
                    ground);
            if (button != null) {
                boolean produces = button instanceof StageButton.AddProducer;
                String text = "+ " + say("Add one");
                drawing.labelCentred(
                        box.centreX(),
                        box.centreY() + LINE,
                        text,
                        TextStyle.STRONG,
                        Paint.of(Colour.ACCENT),
                        ground);
                drawing.add(
                        new DrawnElement(
                                        produces ? "first-producer" : "first-consumer",
                                        DrawnElement.Role.BUTTON,
                                        label,
                                        "",
                                        say(produces ? "New producer" : "New consumer"),
                                        box)
                                .with(button));
            }
        }
    }
}
