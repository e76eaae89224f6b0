package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.ShareSpan;
import dev.vitrine.model.projection.snapshot.SharedPartition;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.RecordText;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;
import dev.vitrine.run.RecordRow;

import java.util.List;
import java.util.Optional;

/// Says on the card of a share group's member which records it holds.
public record HeldRecords(StageScene scene, RecordContents contents, StageClient client) {
    /// A record with a longer name is identified by its offset.
    private static final int NAME_CHARS_MAX = 8;

    public Optional<Note> note() {
        List<SharedPartition> held = held();
        if (held.isEmpty() || !scene.has(Feature.CLIENT_NOTES)) {
            return Optional.empty();
        }
        TopicPartition id = held.getFirst().id();
        ShareSpan span = held.getFirst().spans().getFirst();
        if (scene.firstOnTheWay(id, client.name(), span.to()) < span.to()) {
            return Optional.empty();
        }
        long count = count(held);
        String what = count == 1 ? name(id, span.from()) : Long.toString(count);
        SignMeaning meaning =
                SignMeaning.of(
                        Sign.HOLDS,
                        ClientColours.colour(client),
                        new Subject.OfClient(client.name()),
                        new Subject.OfGroup(client.groupName()));
        return Optional.of(
                scene.note(
                        "holds-" + client.name(),
                        Note.Look.FILLED_PILL,
                        meaning,
                        say("holds %s", what)));
    }

    /// The texts for free play, longest first: `holds 4–7 · delivery 2`.
    List<String> texts() {
        List<SharedPartition> held = held();
        if (held.isEmpty()) {
            return List.of(say("holds no record"), say("idle"));
        }
        String number = say("holds %s", say("%s {record|records}", count(held)));
        if (held.size() > 1 || held.getFirst().spans().size() > 1) {
            return List.of(number);
        }
        ShareSpan span = held.getFirst().spans().getFirst();
        String offsets = say("holds %s", say("offset %s", span.offsets()));
        return List.of(
                offsets + " · " + say("delivery %s", span.deliveries()),
                offsets + " · " + span.deliveries() + "×",
                offsets,
                number);
    }

    private List<SharedPartition> held() {
        GroupView group = client.group();
        MemberView member = client.member();
        return group == null || member == null
                ? List.of()
                : group.shares().heldBy(member.memberId());
    }

    private static long count(List<SharedPartition> held) {
        return held.stream()
                .flatMap(each -> each.spans().stream())
                .mapToLong(ShareSpan::size)
                .sum();
    }

    private String name(TopicPartition id, long offset) {
        PartitionView partition = scene.snapshot().partition(id.topic(), id.partition());
        ReplicaView log = partition == null ? null : partition.log(partition.leader());
        RecordRow row = log == null ? null : contents.row(log, offset);
        String name = row == null ? "" : RecordText.onCell(row);
        return name.isEmpty() || name.length() > NAME_CHARS_MAX ? say("offset %s", offset) : name;
    }
}
