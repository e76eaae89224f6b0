package dev.vitrine.ui.edit;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;

import java.util.Comparator;
import java.util.Optional;

/// Computes the address by which a reference names an element of the stage.
final class StageAddresses {
    private StageAddresses() {}

    /// Returns the address of the smallest element at a point that a text can refer to.
    static Optional<String> at(double x, double y, Drawing drawing) {
        return drawing.elements().stream()
                .filter(each -> each.bounds().contains(x, y))
                .sorted(Comparator.comparingDouble(each -> each.bounds().area()))
                .flatMap(each -> of(each).stream())
                .findFirst();
    }

    static Optional<String> of(DrawnElement element) {
        if (element.value() instanceof SignMeaning meaning) {
            Optional<String> thing =
                    meaning.about().stream().flatMap(each -> of(each).stream()).findFirst();
            Sign sign = meaning.sign();
            Snapshot.Range offsets = meaning.offsets();
            if (element.role() == DrawnElement.Role.RECORD
                    && offsets != null
                    && element.subject()
                            instanceof Subject.OfReplica(String topic, int partition, int _)) {
                return Optional.of(new TopicPartition(topic, partition) + " " + offsets.from());
            }
            if (sign == null) {
                return thing;
            }
            return sign == Sign.PIN || sign == Sign.RECORDS
                    ? Optional.empty()
                    : Optional.of(sign.word() + thing.map(": "::concat).orElse(""));
        }
        return Optional.ofNullable(element.subject()).flatMap(StageAddresses::of);
    }

    static Optional<String> of(Subject thing) {
        return switch (thing) {
            case Subject.OfReplica(String topic, int partition, int node) ->
                    Optional.of(Reference.addressOf(new TopicPartition(topic, partition), node));
            case Subject.OfNode _,
                    Subject.OfTopic _,
                    Subject.OfPartition _,
                    Subject.OfClient _,
                    Subject.OfGroup _ ->
                    Optional.of(ViewDirective.Target.nameOf(thing));
            default -> Optional.empty();
        };
    }
}
