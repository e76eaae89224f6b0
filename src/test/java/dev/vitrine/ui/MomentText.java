package dev.vitrine.ui;

import dev.vitrine.lesson.Reference;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A moment of a lesson as text for a reviewer: what the lesson says, and what each card of its
/// picture shows. Only the cards have positions, so a change of a few pixels changes few lines.
final class MomentText {
    private static final Set<Role> CARDS =
            EnumSet.of(
                    Role.BROKER,
                    Role.REPLICA,
                    Role.CLIENT,
                    Role.GROUP,
                    Role.MEMBER,
                    Role.PARTITION);

    /// Texts whose middles are nearer than this stand in one line.
    private static final double LINE_PIXELS = 6;

    private final List<String> lines = new ArrayList<>();

    MomentText(LessonMoment moment) {
        lines.add("step " + moment.chapter() + "." + moment.step());
        add("says", moment.narration());
        add("asks", moment.question() == null ? "" : moment.question().text());
        add("your turn", moment.turn());
        add("explains", moment.explanation());
    }

    private void add(String what, String text) {
        if (!text.isEmpty()) {
            lines.add(what + ": " + text);
        }
    }

    void addReference(Reference reference) {
        lines.add("refers: \"" + reference.phrase() + "\" -> " + reference.address());
    }

    void addPicture(String name, Drawing drawing) {
        List<DrawnElement> cards =
                drawing.elements().stream().filter(each -> CARDS.contains(each.role())).toList();
        lines.add("");
        lines.add("%s, %.0f x %.0f".formatted(name, drawing.width(), drawing.height()));
        addContents(null, cards, drawing);
        for (DrawnElement card : cards) {
            Box box = card.bounds();
            lines.add(
                    "%s %s at %.0f,%.0f, %.0f x %.0f"
                            .formatted(
                                    card.id(),
                                    word(card),
                                    box.x(),
                                    box.y(),
                                    box.width(),
                                    box.height()));
            addContents(card, cards, drawing);
        }
    }

    /// @param card null for what lies outside all cards
    private void addContents(@Nullable DrawnElement card, List<DrawnElement> cards, Drawing all) {
        List<DrawnElement> inside =
                all.elements().stream()
                        .filter(each -> !cards.contains(each))
                        .filter(each -> cardAt(each.bounds(), cards) == card)
                        .toList();
        List<Shape.Label> labels =
                labels(all.shapes()).filter(each -> cardAt(each.box(), cards) == card).toList();
        rows(labels).forEach(row -> add("    text", row));
        add("    records", records(inside));
        inside.stream()
                .flatMap(each ->
                        each.value() instanceof SignMeaning sign ? Stream.of(sign) : Stream.empty())
                .filter(each -> each.sign() != null)
                .collect(
                        Collectors.groupingBy(
                                each -> each.sign().word(),
                                TreeMap::new,
                                Collectors.mapping(MomentText::offsets, Collectors.joining())))
                .forEach((sign, offsets) -> add("    sign", sign + offsets));
    }

    private static @Nullable DrawnElement cardAt(Box box, List<DrawnElement> cards) {
        return cards.stream()
                .filter(card -> card.bounds().contains(box.centreX(), box.centreY()))
                .min(Comparator.comparingDouble(card -> card.bounds().area()))
                .orElse(null);
    }

    private static Stream<Shape.Label> labels(List<Shape> shapes) {
        return shapes.stream()
                .flatMap(shape ->
                        switch (shape) {
                            case Shape.Label label -> Stream.of(label);
                            case Shape.Translucent dimmed -> labels(dimmed.shapes());
                            default -> Stream.empty();
                        });
    }

    /// The texts line by line, from left to right.
    private static List<String> rows(List<Shape.Label> labels) {
        TreeMap<Double, List<Shape.Label>> rows = new TreeMap<>();
        for (Shape.Label label :
                labels.stream()
                        .sorted(Comparator.comparingDouble(each -> each.box().centreY()))
                        .toList()) {
            double y = label.box().centreY();
            boolean isNew = rows.isEmpty() || y - rows.lastKey() > LINE_PIXELS;
            rows.computeIfAbsent(isNew ? y : rows.lastKey(), _ -> new ArrayList<>()).add(label);
        }
        return rows.values().stream()
                .map(row ->
                        row.stream()
                                .sorted(Comparator.comparingDouble(each -> each.box().x()))
                                .map(Shape.Label::text)
                                .collect(Collectors.joining(" | ")))
                .toList();
    }

    /// How many records have each state.
    private static String records(List<DrawnElement> elements) {
        Map<String, Long> counts =
                elements.stream()
                        .filter(each -> each.role() == Role.RECORD)
                        .collect(
                                Collectors.groupingBy(
                                        MomentText::word, TreeMap::new, Collectors.counting()));
        return counts.entrySet().stream()
                .map(each -> each.getValue() + " " + each.getKey())
                .collect(Collectors.joining(", "));
    }

    private static String word(DrawnElement element) {
        return element.state().toLowerCase(Locale.ROOT).replace('_', ' ');
    }

    private static String offsets(SignMeaning sign) {
        var range = sign.offsets();
        if (range == null) {
            return "";
        }
        return " " + range.from() + (range.to() - range.from() > 1 ? ".." + (range.to() - 1) : "");
    }

    @Override
    public String toString() {
        return String.join("\n", lines) + "\n";
    }
}
