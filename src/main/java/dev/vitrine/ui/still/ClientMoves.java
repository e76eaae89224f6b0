package dev.vitrine.ui.still;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.StageMeasure;

import org.jspecify.annotations.Nullable;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds a client's card or a group's frame that has moved between two pictures without a cause. A
/// move has a cause if an element has entered or left its column, if the client has started or
/// ended, or if its group has other members or assignments.
record ClientMoves(Drawing drawing, Snapshot snapshot) {
    /// @return a clause for the author of a lesson that describes the first such move; empty for
    ///   none
    Optional<String> since(ClientMoves before) {
        Map<String, DrawnElement> was = before.things();
        Map<String, DrawnElement> is = things();
        List<DrawnElement> changes = Stream.concat(only(was, is), only(is, was)).toList();
        for (Map.Entry<String, DrawnElement> thing : is.entrySet()) {
            DrawnElement now = thing.getValue();
            DrawnElement from = was.get(thing.getKey());
            if (from == null || (now.role() != Role.CLIENT && now.role() != Role.GROUP)) {
                continue;
            }
            Box box = now.bounds();
            double way = Math.hypot(box.x() - from.bounds().x(), box.y() - from.bounds().y());
            Box column = Box.union(List.of(box, from.bounds()));
            if (way >= StageMeasure.STEP_MIN
                    && changes.stream().noneMatch(each -> isNeighbour(each, now, column))
                    && runs(now) == before.runs(from)
                    && owners(now).equals(before.owners(from))) {
                return Optional.of(
                        "%s has moved by %d pixels, because the cards of its column need more room than there is"
                                .formatted(nameOf(now), Math.round(way)));
            }
        }
        return Optional.empty();
    }

    /// Whether `other` can displace `moved`: it overlaps the column, both are groups, or it is a
    /// broker. Groups can stand side by side, and a broker or a controller can change the whole
    /// stage.
    private static boolean isNeighbour(DrawnElement other, DrawnElement moved, Box way) {
        return (other.bounds().x() < way.right() && way.x() < other.bounds().right())
                || other.role() == Role.BROKER
                || (other.role() == Role.GROUP && moved.role() == Role.GROUP);
    }

    private static Stream<DrawnElement> only(
            Map<String, DrawnElement> these, Map<String, DrawnElement> others) {
        return these.entrySet().stream()
                .filter(each -> !others.containsKey(each.getKey()))
                .map(Map.Entry::getValue);
    }

    /// The elements that have a position of their own in the layout, by id.
    private Map<String, DrawnElement> things() {
        Map<String, DrawnElement> things = new LinkedHashMap<>();
        for (DrawnElement each : drawing.elements()) {
            if (each.role() == Role.CLIENT
                    || each.role() == Role.GROUP
                    || each.role() == Role.BROKER
                    || each.role() == Role.MEMBER
                    || (each.role() == Role.SIGN
                            && each.value() instanceof SignMeaning meaning
                            && (meaning.sign() == Sign.DATABASE
                                    || (meaning.isThing()
                                            && meaning.about().stream()
                                                    .anyMatch(
                                                            Subject.OfClient.class
                                                                    ::isInstance))))) {
                things.put(each.id(), each);
            }
        }
        return things;
    }

    private static String nameOf(DrawnElement card) {
        return switch (card.subject()) {
            case Subject.OfClient(String name) -> "the card of " + name;
            case Subject.OfGroup(String name) -> "group " + name;
            case null, default -> "a card";
        };
    }

    private @Nullable ClientView clientOf(DrawnElement card) {
        return card.subject() instanceof Subject.OfClient(String name)
                ? snapshot.client(name)
                : null;
    }

    private boolean runs(DrawnElement card) {
        ClientView client = clientOf(card);
        return client != null && client.isHere();
    }

    /// The members of the card's group, each with its assigned partitions.
    private List<Object> owners(DrawnElement card) {
        ClientView client = clientOf(card);
        GroupView group =
                card.subject() instanceof Subject.OfGroup(String name)
                        ? snapshot.group(name)
                        : client == null ? null : snapshot.group(client.group());
        return group == null
                ? List.of()
                : group.members().stream()
                        .<Object>map(each -> Map.entry(each.memberId(), each.assignment()))
                        .toList();
    }
}
