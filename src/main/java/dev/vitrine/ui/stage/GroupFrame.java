package dev.vitrine.ui.stage;

import static dev.vitrine.text.Texts.say;

import dev.vitrine.lesson.Term;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawingBuilder;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.NumberFormats;
import dev.vitrine.ui.draw.Shape;
import dev.vitrine.ui.draw.TextStyle;
import dev.vitrine.ui.model.LagText;
import dev.vitrine.ui.theme.Ink;
import dev.vitrine.ui.theme.Tint;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// The frame around the consumers of a group in a lesson. Its head names the group, and what the
/// lesson has explained about groups.
///
/// @param group null while no coordinator knows it
record GroupFrame(String name, @Nullable GroupView group, StageOptions options) {
    static final double PADDING = 8;
    private static final double RADIUS = 14;
    private static final double NAME = 28;
    private static final double SECOND = 17;

    /// The height above the first card. It does not depend on the group's state.
    double head() {
        boolean hasSecond = options.explains(Term.GENERATION) || options.explains(Term.LAG);
        return NAME + (hasSecond ? SECOND : 0);
    }

    void draw(DrawingBuilder drawing, Box box, boolean selected) {
        Tint ground = Tint.of(Ink.STAGE);
        Tint edge = selected ? Tint.of(Ink.ACCENT) : Tint.mix(Ink.FAINT, 0.6, Ink.STAGE);
        drawing.add(new Shape.Plate(box, RADIUS, null, edge, selected ? 2 : 1, Shape.Dash.SOLID));
        String title = say("group %s", name);
        String second = second();
        boolean isRebalancing =
                options.explains(Term.REBALANCE) && group != null && group.state().isRebalancing();
        element(drawing, box, title + (second.isEmpty() ? "" : "\n" + second));
        double x = box.x() + PADDING + 4;
        double y = box.y() + NAME / 2 + 1;
        double right = box.right() - PADDING;
        if (isRebalancing) {
            String word = say("REBALANCING");
            double width = drawing.badgeWidth(word, TextStyle.SMALL_STRONG);
            right -= width + 6;
            drawing.badge(
                    right + 6,
                    y,
                    18,
                    word,
                    TextStyle.SMALL_STRONG,
                    Ink.WARNING_TEXT,
                    ground,
                    Tint.mix(Ink.WARNING, 0.5, Ink.STAGE),
                    Shape.Dash.SOLID);
        }
        String whole = drawing.width(title, TextStyle.STRONG) <= right - x ? title : name;
        String shown = drawing.fit(whole, right - x, TextStyle.STRONG);
        drawing.label(x, y, shown, TextStyle.STRONG, Ink.TEXT, ground);
        if (!second.isEmpty()) {
            drawing.label(x, y + SECOND, second, TextStyle.BODY, Ink.MUTED, ground);
        }
    }

    private void element(DrawingBuilder drawing, Box box, String tip) {
        drawing.add(
                new DrawnElement(
                        "group-" + name,
                        DrawnElement.Role.GROUP,
                        name,
                        group == null ? "" : group.state().toString(),
                        tip,
                        box,
                        new Subject.OfGroup(name)));
    }

    private String second() {
        List<String> words = new ArrayList<>();
        if (group != null && options.explains(Term.GENERATION)) {
            String generation = NumberFormats.grouped(group.generation());
            words.add(say("generation %s", generation));
        }
        if (group != null && options.explains(Term.LAG) && group.isLagKnown()) {
            words.add(say("lag %s", LagText.total(group.lags())));
        }
        return String.join(" · ", words);
    }
}
