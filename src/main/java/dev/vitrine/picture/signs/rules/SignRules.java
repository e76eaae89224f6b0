package dev.vitrine.picture.signs.rules;

import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.logs.Cell;
import dev.vitrine.picture.logs.LogRow;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.Replication;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/// Collects the notes of all rules, the most important first.
public record SignRules(StageScene scene, RecordContents contents) {
    private static final List<SignRule> ALL =
            List.of(
                    new LossRule(),
                    new ReplicationRule(),
                    new ElectionRule(),
                    new RecordRule(),
                    new DeliveryRule(),
                    new KeyRule(),
                    new ReadingRule(),
                    new BatchRule(),
                    new CleanupRule(),
                    new TopicRule(),
                    new AddressRule(),
                    new CoordinatorRule());

    /// @param row null if no records are shown
    /// @param cells the visible cells
    public List<Note> ofReplica(
            PartitionView partition, int node, @Nullable LogRow row, List<Cell> cells) {
        ShownReplica replica =
                new ShownReplica(new Replication(scene, partition), node, row, cells);
        return ask((rule, notes) -> rule.ofReplica(replica, notes));
    }

    public List<Note> ofBroker(NodeView broker) {
        return ask((rule, notes) -> rule.ofBroker(broker, notes));
    }

    public List<Note> ofClient(ClientView client) {
        return ask((rule, notes) -> rule.ofClient(client, notes));
    }

    /// The notes on the outcome of a client's requests. A layout with lanes shows the outcome on
    /// the lanes instead.
    public List<Note> ofRequests(ClientView client) {
        Notes notes = new Notes(scene, contents);
        ObstacleRule.all(client, notes);
        return notes.all();
    }

    public List<Note> ofClientAndRequests(ClientView client) {
        return Stream.concat(ofClient(client).stream(), ofRequests(client).stream()).toList();
    }

    /// The notes of [#ofRequests] that a text refers to, and whose sign is not among the drawn
    /// elements yet.
    public List<Note> besideLanes(ClientView client, List<DrawnElement> drawn) {
        Subject subject = new Subject.OfClient(client.name());
        return ofRequests(client).stream()
                .filter(Note::isReferenced)
                .filter(note ->
                        drawn.stream()
                                .noneMatch(each ->
                                        each.value() instanceof SignMeaning other
                                                && other.sign() == note.meaning().sign()
                                                && other.isAbout(subject)))
                .toList();
    }

    private List<Note> ask(BiConsumer<SignRule, Notes> question) {
        Notes notes = new Notes(scene, contents);
        ALL.forEach(rule -> question.accept(rule, notes));
        return notes.all();
    }
}
