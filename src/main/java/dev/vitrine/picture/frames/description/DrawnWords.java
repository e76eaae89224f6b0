package dev.vitrine.picture.frames.description;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.parts.StageButton;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Extracts the texts of a drawing, each with its subjects. A sign declares its subjects. Any other
/// label belongs to the smallest sign or card around it.
final class DrawnWords {
    private static final Set<Role> CARDS =
            EnumSet.of(Role.BROKER, Role.REPLICA, Role.CLIENT, Role.GROUP, Role.MEMBER);

    /// Labels on elements with these roles are skipped: they are described with their log or their
    /// owner, or are controls.
    private static final Set<Role> SKIPPED =
            EnumSet.of(Role.RECORD, Role.BUTTON, Role.PARTITION, Role.MESSAGE);

    /// Labels that are nearer than this stand in one line, or make one phrase.
    private static final double NEAR_PIXELS = 6;

    private static final double BAND_HEIGHT = 32;

    private final List<DrawnElement> elements;

    /// The elements by the horizontal bands that they reach, so that a label is compared with few.
    private final Map<Integer, List<DrawnElement>> bands = new HashMap<>();

    private final Snapshot snapshot;
    private final Set<String> names;
    private final IdentityHashMap<DrawnElement, List<Shape.Label>> labels = new IdentityHashMap<>();

    /// @param names headings; a line of a card that only repeats one of them is left out
    DrawnWords(Drawing drawing, Snapshot snapshot, Set<String> names) {
        this.snapshot = snapshot;
        this.names = names;
        this.elements =
                drawing.elements().stream()
                        .filter(each ->
                                !each.text().isEmpty()
                                        || each.value() instanceof SignMeaning
                                        || isCard(each))
                        .toList();
        for (DrawnElement each : elements) {
            for (int i = band(each.bounds().y()); i <= band(each.bounds().bottom()); i++) {
                bands.computeIfAbsent(i, _ -> new ArrayList<>()).add(each);
            }
        }
        labels(drawing.shapes()).forEach(this::assign);
    }

    private static int band(double y) {
        return (int) Math.floor(y / BAND_HEIGHT);
    }

    private static boolean isCard(DrawnElement element) {
        return CARDS.contains(element.role())
                || (element.value() instanceof SignMeaning meaning && meaning.isThing());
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

    private void assign(Shape.Label label) {
        double x = label.box().centreX();
        double y = label.box().centreY();
        List<DrawnElement> around =
                bands.getOrDefault(band(y), List.of()).stream()
                        .filter(each -> each.bounds().contains(x, y))
                        .toList();
        boolean isSaid =
                around.stream()
                        .anyMatch(each ->
                                SKIPPED.contains(each.role())
                                        || (!isCard(each) && each.text().contains(label.text())));
        if (!isSaid) {
            around.stream()
                    .min(Comparator.comparingDouble(each -> each.bounds().area()))
                    .ifPresent(each ->
                            labels.computeIfAbsent(each, _ -> new ArrayList<>()).add(label));
        }
    }

    /// The subjects that have a card or a row, or that are only counted because they do not fit.
    Set<Subject> things() {
        return elements.stream()
                .flatMap(each ->
                        each.value() instanceof StageButton.More more
                                ? more.hidden().stream().map(StageButton.Hidden::subject)
                                : about(each).stream().filter(_ -> isCard(each)))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /// The offsets that have a cell, by their replica.
    Map<Subject, Range> cells() {
        Map<Subject, Range> all = new HashMap<>();
        for (DrawnElement each : elements) {
            if (each.role() == Role.RECORD
                    && each.value() instanceof SignMeaning meaning
                    && meaning.offsets() != null) {
                all.merge(
                        meaning.about().getFirst(),
                        meaning.offsets(),
                        (one, other) ->
                                new Range(
                                        Math.min(one.from(), other.from()),
                                        Math.max(one.to(), other.to())));
            }
        }
        return all;
    }

    /// The clauses of all signs, notes, badges and card lines, in the order of the drawing.
    List<Clause> clauses() {
        List<Clause> all = new ArrayList<>();
        for (DrawnElement each : elements) {
            if (isCard(each)) {
                lines(each).stream()
                        .filter(line -> !names.contains(line))
                        .forEach(line -> all.add(new Clause(about(each), line, null)));
            } else if (!SKIPPED.contains(each.role())
                    && each.value() instanceof SignMeaning meaning) {
                all.add(Clause.of(meaning, text(each)));
            } else if ((each.role() == Role.NOTE || each.role() == Role.BADGE)
                    && !names.contains(each.text())) {
                all.add(new Clause(about(each), text(each), null));
            }
        }
        return all;
    }

    private List<Subject> about(DrawnElement card) {
        if (card.subject() instanceof Subject.OfMember(String group, String id)) {
            return Stream.ofNullable(snapshot.group(group))
                    .flatMap(each -> each.members().stream())
                    .filter(each -> each.memberId().equals(id))
                    .<Subject>map(each -> new Subject.OfClient(each.clientId()))
                    .toList();
        }
        if (card.value() instanceof SignMeaning meaning) {
            // The card of a program also stands for its group.
            return meaning.about().stream()
                    .sorted(
                            Comparator.comparing(each ->
                                    card.role() == Role.CLIENT
                                            && !(each instanceof Subject.OfClient)))
                    .toList();
        }
        return Stream.ofNullable(card.subject()).toList();
    }

    private String text(DrawnElement sign) {
        String own = listed(sign.text().lines().toList());
        String more = listed(lines(sign));
        return more.isEmpty() ? own : more.contains(own) ? more : own + " (" + more + ")";
    }

    private static String listed(List<String> lines) {
        return Sentences.joined(
                lines, lines.stream().anyMatch(each -> each.contains(",")) ? "; " : ", ");
    }

    /// The labels of an element, line by line. Omits lines without a letter, which have only
    /// offsets or symbols.
    private List<String> lines(DrawnElement element) {
        TreeMap<Double, List<Shape.Label>> lines = new TreeMap<>();
        for (Shape.Label label :
                labels.getOrDefault(element, List.of()).stream()
                        .sorted(Comparator.comparingDouble(each -> each.box().centreY()))
                        .toList()) {
            double y = label.box().centreY();
            boolean isName =
                    lines.size() <= 1
                            && isCard(element)
                            && (names.contains(label.text())
                                    || (element.role() == Role.SIGN
                                            && element.text().equals(label.text())
                                            && labels.getOrDefault(element, List.of()).size() > 1));
            boolean isNew = lines.isEmpty() || y - lines.lastKey() > NEAR_PIXELS;
            List<Shape.Label> line =
                    lines.computeIfAbsent(isNew ? y : lines.lastKey(), _ -> new ArrayList<>());
            if (!isName || lines.size() > 1) {
                line.add(label);
            }
        }
        return lines.values().stream()
                .map(DrawnWords::line)
                .filter(line -> line.codePoints().anyMatch(Character::isLetter))
                .toList();
    }

    private static String line(List<Shape.Label> labels) {
        List<String> parts = new ArrayList<>();
        double end = Double.NEGATIVE_INFINITY;
        for (Shape.Label each :
                labels.stream()
                        .sorted(Comparator.comparingDouble(label -> label.box().x()))
                        .toList()) {
            parts.add(
                    (each.box().x() - end < NEAR_PIXELS ? parts.removeLast() + " " : "")
                            + each.text().strip());
            end = each.box().right();
        }
        return Sentences.joined(parts.stream().distinct().toList(), ", ");
    }
}
