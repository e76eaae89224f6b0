package dev.vitrine.picture.frames.parts;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// A button on a client's card in free play. A click runs the entry of the client's menu whose id
/// is `offer`.
public record Handle(String client, String offer, Shape.Glyph glyph, String tooltip) {
    public static final double PITCH = 20;

    private static final double SIDE = 18;
    private static final double PLUS = 4;
    private static final String FASTER = "faster";

    /// The buttons of a client, from left to right. The last of the full set kills the client. A
    /// client that is gone has only a button to restart it. Empty for external clients, which
    /// Vitrine cannot control.
    public static List<Handle> of(StageScene scene, @Nullable ClientView client) {
        if (!scene.has(Feature.CONTROLS)
                || client == null
                || !client.inApp()
                || scene.pipelines().stream().anyMatch(each -> each.writer().equals(client))) {
            return List.of();
        }
        String name = client.name();
        if (!client.isHere()) {
            return List.of(
                    new Handle(name, "restart", Shape.Glyph.RESTART, say("Start %s again", name)));
        }
        boolean isPaused = client.delivery().isPaused() || scene.snapshot().isPaused(client);
        List<Handle> all =
                List.of(
                        new Handle(name, "slower", Shape.Glyph.DASH, say("Make %s slower", name)),
                        new Handle(name, FASTER, Shape.Glyph.DASH, say("Make %s faster", name)),
                        isPaused
                                ? new Handle(
                                        name,
                                        "resume",
                                        Shape.Glyph.TRIANGLE,
                                        say("Resume %s", name))
                                : new Handle(
                                        name, "pause", Shape.Glyph.BARS, say("Pause %s", name)),
                        new Handle(
                                name,
                                "kill",
                                Shape.Glyph.CROSS,
                                say("Kill %s, as in a crash", name)));
        if (scene.details().ofControls(new Subject.OfClient(name))) {
            return all;
        }
        // A producer's buttons are left-aligned, and a consumer's are right-aligned. So no button
        // moves when the others appear.
        return client.consumes() ? all.subList(isPaused ? 2 : 3, 4) : all.subList(0, 3);
    }

    /// Draws the buttons at the right end of a line.
    ///
    /// @return the left edge of the first button
    public static double drawAll(DrawingBuilder drawing, List<Handle> handles, Box line) {
        double left = line.right() - handles.size() * PITCH + PITCH - SIDE;
        for (int i = 0; i < handles.size(); i++) {
            handles.get(i)
                    .draw(
                            drawing,
                            new Box(
                                    left + i * PITCH,
                                    Math.floor(line.centreY() - SIDE / 2),
                                    SIDE,
                                    SIDE));
        }
        return left;
    }

    private void draw(DrawingBuilder drawing, Box box) {
        Paint colour = Paint.of(Colour.MUTED);
        drawing.add(
                new Shape.Plate(
                        box, SIDE / 3, null, Paint.of(Colour.CARD_BORDER), 1, Shape.Dash.SOLID));
        drawing.add(new Shape.Icon(glyph, box, colour));
        if (offer.equals(FASTER)) {
            drawing.add(
                    new Shape.Line(
                            box.centreX(),
                            box.centreY() - PLUS,
                            box.centreX(),
                            box.centreY() + PLUS,
                            1.5,
                            colour));
        }
        // The id `kill-2` belongs to a broker.
        drawing.add(
                new DrawnElement(
                                (offer.equals("kill") ? "crash" : offer) + "-" + client,
                                DrawnElement.Role.BUTTON,
                                tooltip,
                                "",
                                tooltip,
                                box)
                        .with(new StageButton.Offer(new Subject.OfClient(client), offer)));
    }

    /// The buttons as the last line of a producer's card.
    public record Row(List<Handle> handles) implements CardPart {
        @Override
        public double height() {
            return PITCH + 2;
        }

        @Override
        public String text() {
            return "";
        }

        @Override
        public void draw(DrawingBuilder drawing, Box area, Paint ground) {
            var _ =
                    Handle.drawAll(
                            drawing,
                            handles,
                            new Box(
                                    area.x(),
                                    area.bottom() - SIDE,
                                    handles.size() * PITCH - PITCH + SIDE,
                                    SIDE));
        }
    }
}
