package dev.vitrine.ui.effect;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.groups.OwnersPicture;
import dev.vitrine.picture.motion.episode.MessageLabel;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.words.Link;
import dev.vitrine.picture.words.SubjectText;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.ui.model.WindowModel;
import dev.vitrine.ui.side.SidePanel;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// Finds the elements of a stage that lead into the side panel.
public record StageLinks(SidePanel side, WindowModel model) {
    /// A committed offset leads to the record that the group reads next, and the label of a message
    /// to its row.
    public Optional<Runnable> of(DrawnElement element) {
        return switch (element.value()) {
            case SignMeaning meaning when meaning.sign() == Sign.COMMITTED ->
                    committedIn(meaning.about())
                            .map(place -> () -> side.open(new Link.ToRecord(place)));
            case MessageLabel _ -> Optional.of(side::openTravellingMessages);
            case null, default -> Optional.empty();
        };
    }

    /// @param about a group, and a partition or its replica
    private Optional<RecordPlace> committedIn(List<Subject> about) {
        List<TopicPartition> ids =
                about.stream()
                        .flatMap(each -> Stream.ofNullable(SubjectText.partitionOf(each)))
                        .toList();
        return about.stream()
                .flatMap(each -> Stream.ofNullable(OwnersPicture.groupOf(each, model.moment())))
                .flatMap(group -> group.lags().stream())
                .filter(lag -> ids.contains(lag.id()) && lag.committed() >= 0)
                .findFirst()
                .map(lag -> RecordPlace.of(lag.id(), lag.committed()));
    }
}
