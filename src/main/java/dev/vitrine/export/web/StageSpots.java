package dev.vitrine.export.web;

import dev.vitrine.export.handout.Html;
import dev.vitrine.picture.scene.Pulsing;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingAction;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.words.ShownQuestion;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// The HTML overlay of a drawing: the controls of the student's turn, the clickable answers to a
/// question, and the rings that highlight the elements of a phrase.
final class StageSpots {
    private static final double RING_GAP = 3;

    private record Ring(int phrase, Box box, Colour colour) {}

    private StageSpots() {}

    /// @param asked null for no question
    static String of(
            Drawing drawing, List<ReferencedElements> named, @Nullable ShownQuestion asked) {
        Html html = new Html();
        for (Ring ring : rings(named)) {
            html.empty(
                    "span",
                    "data-phrase",
                    "" + ring.phrase(),
                    "data-box",
                    place(ring.box()),
                    "style",
                    "color:" + PageColors.of(ring.colour()));
        }
        for (DrawnElement each : drawing.elements()) {
            DrawingAction action = each.action();
            String name = PageFrames.description(each);
            if (Pulsing.isOfTurn(each)) {
                html.empty(
                        "button", "data-turn", "", "title", name, "data-box", place(each.bounds()));
            } else if (asked != null
                    && action != null
                    && action.verb() == DrawingAction.Verb.ANSWER) {
                // Not a button, because keyboard users have the same answers below the stage.
                long answer = asked.answerAt(action.node()).orElseThrow();
                html.empty(
                        "span",
                        "data-answer",
                        "" + answer,
                        "title",
                        name,
                        "data-box",
                        place(each.bounds()));
            } else if (each.role() == DrawnElement.Role.BUTTON) {
                html.empty(
                        "span",
                        "data-term",
                        PageParts.onlyReplays(),
                        "data-box",
                        place(each.bounds()));
            }
        }
        return html.toString();
    }

    /// The smallest ring is last, so that it lies on top and gets the mouse events.
    private static List<Ring> rings(List<ReferencedElements> named) {
        List<Ring> rings = new ArrayList<>();
        for (int i = 0; i < named.size(); i++) {
            for (DrawnElement each : named.get(i).elements()) {
                rings.add(new Ring(i, each.bounds().inset(-RING_GAP), named.get(i).colour()));
            }
        }
        rings.sort(Comparator.comparingDouble(ring -> -ring.box().area()));
        return rings;
    }

    /// Formats the edges of a box in pixels of the drawing. The script converts them to screen
    /// coordinates.
    private static String place(Box box) {
        return String.format(
                Locale.ROOT, "%.0f %.0f %.0f %.0f", box.x(), box.y(), box.right(), box.bottom());
    }
}
