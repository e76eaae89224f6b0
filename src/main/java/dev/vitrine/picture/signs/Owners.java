package dev.vitrine.picture.signs;

import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.DrawnElement.Role;
import dev.vitrine.picture.shapes.SignMeaning;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// Knows the bounds of the subjects that own signs. A sign must be nearer to its owner than to any
/// other subject of that kind, and must be hidden with its owner. The [Placer] follows this rule,
/// and the layout check verifies it.
public final class Owners {
    /// In pixels, because positions are rounded.
    private static final double TOLERANCE = 1.5;

    /// The bounds of brokers, clients, groups and partitions. A partition's bounds span its whole
    /// row.
    private final Map<Subject, List<Box>> things = new LinkedHashMap<>();

    private final List<DrawnElement> insets;

    /// Whether partitions are rows that reach into the frames of the groups.
    private final boolean hasRows;

    /// The value of an invisible element that has the whole height of a row in the grid.
    public record Row(Subject.OfPartition partition) implements DrawnElement.Value {}

    /// The value of an inset in the grid, which has the log of one replica.
    public record Inset(Subject.OfReplica replica) implements DrawnElement.Value {}

    public Owners(List<DrawnElement> elements) {
        List<Box> rows =
                elements.stream()
                        .filter(each -> each.value() instanceof Row)
                        .map(each -> acrossStage(each.bounds()))
                        .toList();
        insets = elements.stream().filter(each -> each.value() instanceof Inset).toList();
        hasRows =
                elements.stream()
                        .anyMatch(each ->
                                each.role() == Role.GROUP
                                        && rows.stream().anyMatch(each.bounds()::overlaps));
        for (DrawnElement each : elements) {
            if (each.value() instanceof Row(var partition)) {
                add(partition, acrossStage(each.bounds()));
            } else if (each.value() instanceof Inset(var replica)) {
                add(partitionOf(replica), each.bounds());
            } else if (each.role() == Role.REPLICA
                    && each.subject() instanceof Subject.OfReplica replica) {
                add(partitionOf(replica), acrossStage(each.bounds()));
            } else {
                ownersOf(each).forEach(thing -> add(thing, each.bounds()));
            }
        }
    }

    private void add(Subject thing, Box box) {
        things.computeIfAbsent(thing, _ -> new ArrayList<>()).add(box);
    }

    private static Box acrossStage(Box box) {
        return new Box(-Float.MAX_VALUE, box.y(), 2.0 * Float.MAX_VALUE, box.height());
    }

    private static Subject partitionOf(Subject.OfReplica replica) {
        return new Subject.OfPartition(replica.topic(), replica.partition());
    }

    /// The subjects whose card or frame the element is.
    private static Stream<Subject> ownersOf(DrawnElement card) {
        Stream<Subject> about =
                card.value() instanceof SignMeaning meaning && meaning.isThing()
                        ? meaning.about().stream()
                        : Stream.ofNullable(card.subject());
        return switch (card.role()) {
            case BROKER -> about.filter(Subject.OfNode.class::isInstance);
            case GROUP -> about.filter(Subject.OfGroup.class::isInstance);
            case CLIENT, MEMBER -> about.filter(Subject.OfClient.class::isInstance);
            case SIGN ->
                    card.value() instanceof SignMeaning meaning && meaning.isThing()
                            ? about.filter(Subject.OfClient.class::isInstance)
                            : Stream.empty();
            default -> Stream.empty();
        };
    }

    /// The possible owners of a sign; it must be near one of them. A sign at records, and a group's
    /// sign in a row, belong to that row's partition.
    private List<Subject> ownersOf(SignMeaning sign) {
        List<Subject> all =
                sign.about().stream()
                        .map(each ->
                                each instanceof Subject.OfReplica replica
                                        ? partitionOf(replica)
                                        : each)
                        .toList();
        if (all.isEmpty()) {
            return all;
        }
        List<Subject> rows = all.stream().filter(Subject.OfPartition.class::isInstance).toList();
        Subject first = all.getFirst();
        return !rows.isEmpty()
                        && (sign.offsets() != null || (hasRows && first instanceof Subject.OfGroup))
                ? rows
                : all.stream().filter(each -> each.getClass() == first.getClass()).toList();
    }

    /// The subject that a sign with these bounds would wrongly seem to belong to; empty if its
    /// owner is nearest.
    public Optional<Subject> mistakenFor(SignMeaning sign, Box place) {
        return mistakenFor(ownersOf(sign), place);
    }

    /// Like [#mistakenFor(SignMeaning, Box)], for a label whose key names its owner. A replica's
    /// label must stand in its row, and at its broker, or in its inset.
    Optional<Subject> mistakenFor(Subject owner, Box place) {
        if (!(owner instanceof Subject.OfReplica replica)) {
            return mistakenFor(List.of(owner), place);
        }
        return isInInset(replica, place)
                ? Optional.empty()
                : mistakenFor(partitionOf(replica), place)
                        .or(() -> mistakenFor(new Subject.OfNode(replica.node()), place));
    }

    /// Whether the place is in an inset of the replica's partition.
    boolean isInInset(Subject.OfReplica replica, Box place) {
        return insets.stream()
                .anyMatch(each ->
                        partitionOf(replica).equals(each.subject())
                                && each.bounds().contains(place.centreX(), place.centreY()));
    }

    private Optional<Subject> mistakenFor(List<Subject> owners, Box place) {
        List<Subject> own = owners.stream().filter(things::containsKey).toList();
        if (own.isEmpty()) {
            return Optional.empty();
        }
        double nearest =
                own.stream().mapToDouble(each -> distance(each, place)).min().orElseThrow();
        return things.keySet().stream()
                .filter(each ->
                        each.getClass() == own.getFirst().getClass()
                                && distance(each, place) + TOLERANCE < nearest)
                .min(Comparator.comparingDouble(each -> distance(each, place)));
    }

    /// Whether a sign is about a client that has no card.
    public boolean lacksClientCard(SignMeaning sign) {
        List<Subject> own = ownersOf(sign);
        return !own.isEmpty()
                && own.getFirst() instanceof Subject.OfClient
                && own.stream().noneMatch(things::containsKey);
    }

    public boolean fits(SignMeaning sign, Box place) {
        return !lacksClientCard(sign) && mistakenFor(sign, place).isEmpty();
    }

    private double distance(Subject thing, Box place) {
        double x = place.centreX();
        double y = place.centreY();
        return things.getOrDefault(thing, List.of()).stream()
                .mapToDouble(box ->
                        Math.hypot(
                                Math.max(0, Math.max(box.x() - x, x - box.right())),
                                Math.max(0, Math.max(box.y() - y, y - box.bottom()))))
                .min()
                .orElse(Double.MAX_VALUE);
    }
}
