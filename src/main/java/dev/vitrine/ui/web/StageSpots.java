package dev.vitrine.ui.web;

import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.Drawing;
import dev.vitrine.ui.draw.DrawingAction;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.handout.Html;
import dev.vitrine.ui.model.ShownQuestion;
import dev.vitrine.ui.stage.content.NamedElements;
import dev.vitrine.ui.stage.content.Pulsing;
import dev.vitrine.ui.theme.Ink;

import org.jspecify.annotations.Nullable;
// question, and the rings that

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;

/// The HTML on top of a drawing: the controls of the student's turn, the places that answer a
/// phrases light.
final class StageSpots {
    private static final double RING_GAP = 3;

    private record Ring(int phrase, Box box, Ink ink) {}

    private StageSpots() {}

    /// @param asked null for no question
    static String of(Drawing drawing, List<NamedElements> named, @Nullable ShownQuestion asked) {
        Html html = new Html();
        for (Ring ring : rings(named)) {
            String style = place(ring.box(), drawing) + "color:" + PageColors.of(ring.ink());
            html.empty("span", "data-phrase", "" + ring.phrase(), "style", style);
        }
        for (DrawnElement each : drawing.elements()) {
            DrawingAction action = each.action();
            String name = PageFrames.description(each);
            if (Pulsing.isOfTurn(each)) {
                String style = place(each.bounds(), drawing);
                html.empty("button", "data-turn", "", "title", name, "style", style);
            } else if (asked != null
                    && action != null
                    && action.verb() == DrawingAction.Verb.ANSWER) {
                // The keyboard has the same answers below the stage.
                long answer = asked.answerAt(action.node()).orElseThrow();
                String style = place(each.bounds(), drawing);
                html.empty("span", "data-answer", "" + answer, "title", name, "style", style);
            }
        }
        return html.toString();
    }

    /// The smallest is last, so that it gets the mouse.
    private static List<Ring> rings(List<NamedElements> named) {
        List<Ring> rings = new ArrayList<>();
        for (int i = 0; i < named.size(); i++) {
            for (DrawnElement each : named.get(i).elements()) {
                rings.add(new Ring(i, each.bounds().inset(-RING_GAP), named.get(i).ink()));
            }
        }
        rings.sort(Comparator.comparingDouble(ring -> -ring.box().area()));
        return rings;
    }

    private static String place(Box box, Drawing in) {
        return String.format(
                Locale.ROOT,
                "left:%.2f%%;top:%.2f%%;width:%.2f%%;height:%.2f%%;",
                100 * box.x() / in.width(),
                100 * box.y() / in.height(),
                100 * box.width() / in.width(),
                100 * box.height() / in.height());
    }
}
