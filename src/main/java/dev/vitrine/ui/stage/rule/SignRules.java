package dev.vitrine.ui.stage.rule;

import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.projection.snapshot.Subject;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.log.Cell;
import dev.vitrine.ui.log.LogRow;
import dev.vitrine.ui.sign.Note;
import dev.vitrine.ui.stage.content.RecordContents;
import dev.vitrine.ui.stage.content.Replication;
import dev.vitrine.ui.stage.content.StageContent;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.function.BiConsumer;

/// Asks all rules for their notes. The most important ones come first.
public record SignRules(StageContent content, RecordContents contents) {
    private static final List<SignRule> ALL =
            List.of(
                    new LossRule(),
                    new ReplicationRule(),
                    new ElectionRule(),
                    new RecordRule(),
                    new DeliveryRule(),
                    new KeyRule(),
                    new ReadingRule(),
                    new ProgressRule(),
                    new BatchRule(),
                    new CleanupRule(),
                    new StorageRule(),
                    new ShareRule(),
                    new RightsRule(),
                    new TopicRule(),
                    new AddressRule(),
                    new ObstacleRule());

    /// @param row null if no records are shown
    /// @param cells those that are shown
    public List<Note> ofReplica(
            PartitionView partition, int node, @Nullable LogRow row, List<Cell> cells) {
        ShownReplica replica =
                new ShownReplica(new Replication(content, partition), node, row, cells);
        return ask((rule, notes) -> rule.ofReplica(replica, notes));
    }

    public List<Note> ofBroker(NodeView broker) {
        return ask((rule, notes) -> rule.ofBroker(broker, notes));
    }

    public List<Note> ofClient(ClientView client) {
        return ask((rule, notes) -> rule.ofClient(client, notes));
    }

    /// What a text refers to and the lanes had no room for.
    ///
    /// @param drawn the elements of the lanes and cards
    public List<Note> besideLanes(ClientView client, List<DrawnElement> drawn) {
        Notes notes = new Notes(content, contents);
        ObstacleRule.all(client, notes);
        Subject subject = new Subject.OfClient(client.name());
        return notes.all().stream()
                .filter(Note::isNamed)
                .filter(note ->
                        drawn.stream()
                                .noneMatch(each ->
                                        each.value() instanceof SignMeaning other
                                                && other.sign() == note.meaning().sign()
                                                && other.isAbout(subject)))
                .toList();
    }

    private List<Note> ask(BiConsumer<SignRule, Notes> question) {
        Notes notes = new Notes(content, contents);
        ALL.forEach(rule -> question.accept(rule, notes));
        return notes.all();
    }
}
