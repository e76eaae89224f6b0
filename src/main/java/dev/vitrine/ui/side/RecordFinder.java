package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.picture.details.logs.LogListing.Entry;
import dev.vitrine.picture.details.logs.RecordFateText;
import dev.vitrine.run.RecordLookup;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordQuery;
import dev.vitrine.run.RecordRow;
import dev.vitrine.run.RecordSearch;
import dev.vitrine.run.RunData;
import dev.vitrine.support.failure.Futures;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// Finds the records of a search, or those of a count of the ledger, in the background.
final class RecordFinder {
    /// The maximum number of a count's records that are listed. The newest are kept.
    private static final int FATES_MAX = 200;

    /// @param state says what was found
    record Found(List<Entry> entries, String state) {}

    private final Sources sources;
    private final RecordFateText fates;
    private final Consumer<Found> onFound;
    private @Nullable RecordSearch running;

    /// Counts the requests, so that a late answer is ignored.
    private long asked;

    RecordFinder(Sources sources, RecordFateText fates, Consumer<Found> onFound) {
        this.sources = sources;
        this.fates = fates;
        this.onFound = onFound;
    }

    void cancel() {
        asked++;
        if (running != null) {
            running.cancel();
            running = null;
        }
    }

    /// Searches a topic at the moment that is shown.
    void search(String topic, RecordQuery query) {
        cancel();
        Snapshot now = sources.model().snapshot();
        TopicView searched = now.topic(topic);
        RunData data = sources.run().travel().data().orElse(null);
        if (searched == null || data == null) {
            onFound.accept(
                    new Found(
                            List.of(),
                            topic.isEmpty()
                                    ? say("No topics yet")
                                    : say("There is no topic %s.", topic)));
            return;
        }
        RecordSearch search = new RecordSearch(data, now, query);
        running = search;
        ask(
                () -> search.in(searched),
                result ->
                        new Found(
                                result.hits().stream()
                                        .map(hit ->
                                                new Entry(
                                                        hit.place(),
                                                        SearchText.excerptOf(hit),
                                                        fates.at(
                                                                        now,
                                                                        hit.place(),
                                                                        hit.row(),
                                                                        /* isRemoved= */ false)
                                                                .text()))
                                        .toList(),
                                SearchText.of(result)));
    }

    /// @param all oldest first
    void list(String description, List<RecordFate> all) {
        cancel();
        Snapshot now = sources.model().snapshot();
        Recording recording = sources.run().travel().recording();
        Optional<RecordLookup> lookup =
                sources.run().travel().data().map(data -> new RecordLookup(data, now, recording));
        List<RecordFate> newest = all.reversed().stream().limit(FATES_MAX).toList();
        ask(
                () -> newest.stream().map(each -> entryOf(each, lookup, now)).toList(),
                entries ->
                        new Found(
                                entries,
                                description
                                        + (all.size() > FATES_MAX
                                                ? " · " + say("+ %s older", all.size() - FATES_MAX)
                                                : "")));
    }

    /// Another record may have taken the offset of this one, so each log and each truncation is
    /// tried.
    private static Entry entryOf(RecordFate fate, Optional<RecordLookup> lookup, Snapshot now) {
        TopicPartition id = new TopicPartition(fate.topic(), fate.partition());
        String text = RecordFateText.inShort(fate);
        for (RecordPlace place : RecordPlaces.at(id, fate.offset(), now)) {
            RecordRow row =
                    lookup.map(each -> each.find(place)).map(RecordLookup.Found::row).orElse(null);
            if (row != null && fate.id().equals(row.id())) {
                return new Entry(place, row, text);
            }
        }
        RecordRow unread =
                new RecordRow(
                        fate.offset(),
                        -1,
                        -1,
                        Objects.toString(fate.key(), "–"),
                        fate.id().toString(),
                        "",
                        "",
                        -1,
                        null,
                        fate.id());
        return new Entry(
                new RecordPlace(id, RecordPlaces.NOWHERE, fate.offset(), -1), unread, text);
    }

    private <T> void ask(Supplier<T> reading, Function<T, Found> describe) {
        long request = asked;
        onFound.accept(new Found(List.of(), say("Searching …")));
        Futures.whenDone(
                sources.commands().ask(reading),
                (result, failure) -> {
                    if (request == asked) {
                        running = null;
                        onFound.accept(
                                failure == null
                                        ? describe.apply(result)
                                        : new Found(
                                                List.of(), String.valueOf(failure.getMessage())));
                    }
                });
    }
}
