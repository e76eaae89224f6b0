package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.ClientIcon;
import dev.vitrine.picture.frames.parts.ClientPlaces;
import dev.vitrine.picture.scene.Highlight;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.scene.TurnControl;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.ShapeKey;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextStyle;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/// A dashed placeholder for a client that the current step will start. Texts can refer to it.
///
/// @param about the client, and its group if that does not exist yet
/// @param start the control that starts the client, with the whole outline as its button; null for
///   none
/// @param name the client's display name on the stage
public record ClientOutline(
        String client,
        String name,
        boolean produces,
        List<Subject> about,
        @Nullable TurnControl start)
        implements ColumnItem {
    private static final double HEIGHT = 44;
    private static final double PADDING = 10;

    /// The outlines of one column, in the order of the actions.
    public static List<ClientOutline> of(
            StageScene scene, List<TurnControl> controls, boolean produces) {
        List<Action> actions = new ArrayList<>(scene.actions());
        actions.addAll(scene.turn());
        Map<String, String> groups = new LinkedHashMap<>();
        for (Action action : actions) {
            if (produces && action instanceof Action.StartProducer(var plan)) {
                groups.put(plan.name(), "");
            } else if (!produces && action instanceof Action.StartConsumer(var plan)) {
                groups.put(plan.name(), plan.group());
            }
        }
        List<ClientOutline> outlines = new ArrayList<>();
        groups.forEach((client, group) -> {
            if (scene.snapshot().client(client) == null) {
                List<Subject> about = new ArrayList<>(List.of(new Subject.OfClient(client)));
                if (!group.isEmpty() && scene.snapshot().group(group) == null) {
                    about.add(new Subject.OfGroup(group));
                }
                TurnControl start =
                        controls.stream()
                                .filter(control -> control.client().equals(client))
                                .filter(control -> control.produces() == produces)
                                .findFirst()
                                .orElse(null);
                outlines.add(
                        new ClientOutline(client, scene.nameOf(client), produces, about, start));
            }
        });
        return outlines;
    }

    @Override
    public double height() {
        return HEIGHT;
    }

    @Override
    public void draw(DrawingBuilder drawing, Box box, Highlight highlight, ClientPlaces places) {
        try (var _ = drawing.as(ShapeKey.ofClient(client, "outline"))) {
            draw(drawing, box);
        }
    }

    private void draw(DrawingBuilder drawing, Box box) {
        Paint ground =
                start != null
                        ? Paint.mix(Colour.ACCENT, 0.08, Colour.STAGE)
                        : Paint.of(Colour.STAGE);
        Paint edge = Paint.of(start != null ? Colour.ACCENT : Colour.FAINT);
        drawing.add(new Shape.Plate(box, ClientCard.RADIUS, ground, edge, 1.5, Shape.Dash.DASHED));

        drawing.sign("outline-" + client, name, box, SignMeaning.ofThing(Colour.TEXT, about));
        double y = box.centreY();
        if (start != null) {
            String words = drawing.fit(start.label(), box.width() - PADDING, TextStyle.NAME);
            drawing.labelCentred(
                    box.centreX(), y, words, TextStyle.NAME, Paint.of(Colour.TEXT), ground);
            start.place(drawing, box);
            return;
        }
        ClientIcon.draw(drawing, box.x() + PADDING, y, produces, Colour.MUTED, ground);
        double x = box.x() + PADDING + ClientIcon.WIDTH;
        double right = box.right() - PADDING;
        String shown = drawing.fit(name, right - x, TextStyle.TITLE);
        double end = drawing.label(x, y, shown, TextStyle.TITLE, Colour.MUTED, ground);
        String state = say("not here yet");
        if (end + PADDING + drawing.width(state, TextStyle.BODY) <= right) {
            drawing.labelRight(right, y, state, TextStyle.BODY, Colour.MUTED, ground);
        }
    }
}
