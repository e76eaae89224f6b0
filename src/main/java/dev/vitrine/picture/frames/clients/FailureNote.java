package dev.vitrine.picture.frames.clients;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Sign;
import dev.vitrine.model.projection.snapshot.ShownConsumer;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.picture.frames.parts.CardPart;
import dev.vitrine.picture.scene.ClientColours;
import dev.vitrine.picture.scene.ReadCells;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.shapes.Colour;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/// Says in plain words why a consumer has failed, or what it would do with a record that it cannot
/// process.
record FailureNote(NoteOnCard note, StageClient consumer) {

    private static final Map<String, String> REASONS =
            Map.of(
                    ReadCells.PROCESSING_EXCEPTION,
                    english("could not process a record"),
                    "FencedInstanceIdException",
                    english("a newer program has taken its name"),
                    "UnreleasedInstanceIdException",
                    english("refused: its name is in use"),
                    "CommitFailedException",
                    english("its commit failed: it was no member"),
                    "OffsetOutOfRangeException",
                    english("its offset no longer exists"),
                    "NoOffsetForPartitionException",
                    english("it has no committed offset"));

    /// @param hasRoom whether the card has room for a reason that no text refers to
    List<CardPart> parts(boolean hasRoom) {
        String reason = REASONS.get(note.client().exception());
        if (reason != null) {
            return hasRoom || note.isReferenced(Sign.FAILURE)
                    ? note.of(
                            Sign.FAILURE,
                            Colour.DANGER_TEXT,
                            groupFailureReason().orElse(say(reason)))
                    : List.of();
        }
        ShownConsumer shown = new ShownConsumer(note.client().settings());
        return shown.mayFail() && note.shows(Sign.ON_FAILURE)
                ? note.of(Sign.ON_FAILURE, ClientColours.colour(consumer), plan(shown))
                : List.of();
    }

    /// The reason with the partition's name, if all consumers of the group failed to process a
    /// record and only one partition has a lag; otherwise empty.
    private Optional<String> groupFailureReason() {
        GroupView group = consumer.group();
        if (group == null || group.lags().size() < 2) {
            return Optional.empty();
        }
        List<Lag> stuck = group.lags().stream().filter(each -> each.lag() != 0).toList();
        List<ClientView> all =
                note.scene().snapshot().clients().stream()
                        .filter(each -> each.inApp() && each.group().equals(group.name()))
                        .toList();
        if (stuck.size() != 1
                || all.size() < 2
                || !all.stream()
                        .allMatch(each ->
                                Objects.equals(each.exception(), ReadCells.PROCESSING_EXCEPTION))) {
            return Optional.empty();
        }
        return Optional.of(
                all.stream().anyMatch(each -> each.goneAtMs() < note.client().goneAtMs())
                        ? say("took over %s, failed on the same record", stuck.getFirst().id())
                        : say("failed first, on the bad record in %s", stuck.getFirst().id()));
    }

    private static String plan(ShownConsumer shown) {
        if (!shown.deadLetterTopic().isEmpty()) {
            return say("copies what it cannot process to %s", shown.deadLetterTopic());
        }
        return shown.skipsFailures()
                ? say("skips what it cannot process")
                : say("stops at what it cannot process");
    }
}
