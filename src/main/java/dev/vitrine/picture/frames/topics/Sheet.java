package dev.vitrine.picture.frames.topics;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.signs.Placer;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/// The inputs and text helpers that all parts of one drawing of topics and programs share.
record Sheet(
        DrawingBuilder drawing,
        Placer placer,
        DrawingInput input,
        RecordContents contents,
        TestOverlay findings,
        List<Program> programs,
        StageScene scene) {
    /// The background of cards.
    static final Paint CARD = Paint.of(Colour.CARD);

    private static final double RADIUS = 12;
    private static final String ELLIPSIS = "…";

    /// More characters fit on no card. Cutting a huge text first keeps measuring it cheap.
    private static final int CHARS_MAX = 300;

    Snapshot snapshot() {
        return input.snapshot();
    }

    /// The display name of a client or a group.
    String nameOf(String id) {
        return scene.nameOf(id);
    }

    /// Whether a matching subject is selected or pointed at.
    boolean isHighlighted(Predicate<Subject> isMeant) {
        Subject selection = input.selection();
        return (selection != null && isMeant.test(selection))
                || input.pointedOut().stream().anyMatch(isMeant);
    }

    void card(Box box, boolean isLit, boolean isHere) {
        Colour edge = isLit ? Colour.ACCENT : isHere ? Colour.CARD_BORDER : Colour.FAINT;
        Shape.Dash dash = isHere ? Shape.Dash.SOLID : Shape.Dash.DASHED;
        drawing.add(new Shape.Plate(box, RADIUS, CARD, Paint.of(edge), isLit ? 2 : 1, dash));
    }

    /// Wraps a text at spaces, and a long name also at its separators. If the text needs more than
    /// `linesMax` lines, the last line keeps its end, because names often differ only there.
    List<String> lines(String text, TextStyle style, double width, int linesMax) {
        List<String> lines = new ArrayList<>();
        String rest =
                text.length() > CHARS_MAX
                        ? text.substring(0, CHARS_MAX / 2)
                                + ELLIPSIS
                                + text.substring(text.length() - CHARS_MAX / 2)
                        : text;
        while (lines.size() < linesMax - 1 && drawing.width(rest, style) > width) {
            int end = lineEnd(rest, style, width);
            lines.add(rest.substring(0, end).strip());
            rest = rest.substring(end).strip();
        }
        lines.add(withoutMiddle(rest, style, width));
        return lines;
    }

    private int lineEnd(String text, TextStyle style, double width) {
        int fitting = Math.max(1, drawing.fit(text, width, style).length() - 1);
        for (String separators : List.of(" ", "-_./\\")) {
            for (int end = fitting; end > fitting / 3; end--) {
                if (separators.indexOf(text.charAt(end - 1)) >= 0) {
                    return end;
                }
            }
        }
        return fitting;
    }

    private String withoutMiddle(String text, TextStyle style, double width) {
        if (drawing.width(text, style) <= width) {
            return text;
        }
        int half = drawing.fit(text, width, style).length() / 2;
        for (int kept = half; kept > 0; kept--) {
            String cut = text.substring(0, kept) + ELLIPSIS + text.substring(text.length() - kept);
            if (drawing.width(cut, style) <= width) {
                return cut;
            }
        }
        return "";
    }
}
