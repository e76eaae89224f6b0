package dev.vitrine.ui.offer;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.frames.grid.GroupBar;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// The item that the user drags over the stage: a replica, or the committed offset of a group.
///
/// @param group empty for a replica
/// @param isOnBar whether the offset moves on the group's bar, and not in the log
public record Dragged(Subject.OfReplica replica, String group, boolean isOnBar) {
    /// A drop target, with the offer that a drop there runs.
    ///
    /// @param place the bounds of the target in the drawing
    public record Drop(Subject subject, Offer offer, Box place) {}

    /// Empty if nothing can be dragged from this point.
    public static Optional<Dragged> at(Drawing drawing, double x, double y) {
        for (DrawnElement each : drawing.elements()) {
            // The line of the offset reaches beyond the ends of its bar.
            if (each.value() instanceof GroupBar bar && each.bounds().inset(-3).contains(x, y)) {
                return Optional.of(new Dragged(bar.replica(), bar.group(), true));
            }
        }
        List<DrawnElement> under =
                drawing.elements().stream().filter(each -> each.bounds().contains(x, y)).toList();
        for (DrawnElement each : under) {
            if (each.value() instanceof SignMeaning meaning && meaning.sign() == Sign.COMMITTED) {
                return first(Subject.OfReplica.class, meaning.about().stream())
                        .flatMap(replica ->
                                first(Subject.OfGroup.class, meaning.about().stream())
                                        .map(its ->
                                                new Dragged(
                                                        replica,
                                                        its.group(),
                                                        meaning.offsets() == null
                                                                && barOf(
                                                                                drawing,
                                                                                replica,
                                                                                its.group())
                                                                        .isPresent())));
            }
        }
        return first(
                        Subject.OfReplica.class,
                        under.stream().flatMap(each -> Stream.ofNullable(each.subject())))
                .map(replica -> new Dragged(replica, "", false));
    }

    private static <T> Optional<T> first(Class<T> kind, Stream<Subject> things) {
        return things.filter(kind::isInstance).map(kind::cast).findFirst();
    }

    /// The drop target at this point; empty where a drop does nothing.
    public Optional<Drop> over(Drawing drawing, double x, double y, Offers offers) {
        PartitionView partition = offers.now().partition(replica.topic(), replica.partition());
        if (partition == null || !partition.replicas().contains(replica.node())) {
            return Optional.empty();
        }
        if (isOnBar) {
            return overBar(drawing, x, offers, partition);
        }
        return group.isEmpty()
                ? overBroker(drawing, x, y, offers, partition)
                : overLog(drawing, x, offers, partition);
    }

    private Optional<Drop> overBroker(
            Drawing drawing, double x, double y, Offers offers, PartitionView partition) {
        for (DrawnElement each : drawing.elements()) {
            if (each.role() == DrawnElement.Role.BROKER
                    && each.bounds().contains(x, y)
                    && each.subject() instanceof Subject.OfNode(int to)
                    && to != replica.node()
                    && offers.now().nodes().stream().anyMatch(it -> it.id() == to && it.broker())) {
                return Optional.of(
                        new Drop(
                                replica,
                                offers.checked(
                                        new PartitionOffers(offers.now(), partition)
                                                .move(replica.node(), to)),
                                each.bounds()));
            }
        }
        return Optional.empty();
    }

    /// The drop of a committed offset on the log. Beyond the visible records, the offset is
    /// extrapolated from the width of the nearest cell.
    private Optional<Drop> overLog(
            Drawing drawing, double x, Offers offers, PartitionView partition) {
        GroupView reader = offers.now().group(group);
        ReplicaView log = partition.log(replica.node());
        DrawnElement cell =
                drawing.elements().stream()
                        .filter(each ->
                                each.role() == DrawnElement.Role.RECORD
                                        && replica.equals(each.subject()))
                        .min(
                                Comparator.comparingDouble(
                                        each -> Math.abs(each.bounds().centreX() - x)))
                        .orElse(null);
        if (reader == null
                || log == null
                || cell == null
                || !(cell.value() instanceof SignMeaning meaning)
                || meaning.offsets() == null) {
            return Optional.empty();
        }
        Box box = cell.bounds();
        long own = meaning.offsets().from();
        long offset =
                Math.max(
                        log.logStartOffset(),
                        Math.min(
                                log.highWatermark(),
                                own + Math.round((x - box.x()) / box.width())));
        Box gap =
                new Box(
                                box.x() + (offset - own) * box.width(),
                                box.y() - box.height() / 2,
                                0,
                                2 * box.height())
                        .inset(-2);
        return Optional.of(
                new Drop(
                        new Subject.OfGroup(group),
                        offers.checked(
                                new GroupOffers(offers, reader).resetTo(partition.id(), offset)),
                        gap));
    }

    private static Optional<DrawnElement> barOf(
            Drawing drawing, Subject.OfReplica replica, String group) {
        return drawing.elements().stream()
                .filter(each ->
                        each.value() instanceof GroupBar bar
                                && bar.replica().equals(replica)
                                && bar.group().equals(group))
                .findFirst();
    }

    private Optional<Drop> overBar(
            Drawing drawing, double x, Offers offers, PartitionView partition) {
        GroupView reader = offers.now().group(group);
        DrawnElement element = barOf(drawing, replica, group).orElse(null);
        if (reader == null
                || reader.isShared()
                || element == null
                || !(element.value() instanceof GroupBar bar)) {
            return Optional.empty();
        }
        Box box = element.bounds();
        long offset = bar.offsetAt(box, x);
        return Optional.of(
                new Drop(
                        new Subject.OfGroup(group),
                        offers.checked(
                                new GroupOffers(offers, reader).resetTo(partition.id(), offset)),
                        new Box(bar.x(box, offset), box.y(), 0, box.height()).inset(-2)));
    }
}
