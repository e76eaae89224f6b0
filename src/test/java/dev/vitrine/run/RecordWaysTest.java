package dev.vitrine.run;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cli.MessageList;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.cluster.workload.ledger.RecordFate;
import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.model.truth.ArrowWitness;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/// The ways of the records in stored runs of lessons.
final class RecordWaysTest {
    private static Recording open(String lesson) {
        return RecordingFile.open(
                Path.of("src/test/resources/played", lesson + RecordingFile.SUFFIX));
    }

    /// The way of each record that a leader has appended to a user's topic.
    private static Map<RecordPlace, Episode> ways(Recording run, List<Event> events) {
        run.events(0, run.size(), events::add);
        Map<RecordPlace, Episode> ways = new LinkedHashMap<>();
        Set<List<Object>> seen = new HashSet<>();
        for (Event event : events) {
            if (event instanceof Event.RecordsAppended e
                    && e.checksum() > 0
                    && !e.topic().startsWith("__")) {
                RecordPlace place =
                        new RecordPlace(
                                new TopicPartition(e.topic(), e.partition()),
                                e.node(),
                                e.baseOffset(),
                                e.leaderEpoch());
                if (seen.add(List.of(place.id(), place.offset(), place.leaderEpoch()))) {
                    ways.put(
                            place,
                            new RecordWays(run)
                                    .of(place)
                                    .orElseThrow(() -> new AssertionError("no way of " + place)));
                }
            }
        }
        return ways;
    }

    @ParameterizedTest
    @CsvSource({
        "three-by-three, RECORD_IS_COMMITTED",
        "numbered-batches, RECORD_IS_SENT_AGAIN",
        "lost-answer, RECORD_IS_STORED_AGAIN",
        "break-lost-order, RECORD_IS_LOST",
        "kill-the-leader, RECORD_IS_TRUNCATED",
        "open-transaction, TRANSACTION_ABORTS",
        "read-again, RECORD_IS_FETCHED_AGAIN",
        "share-group, RECORD_IS_FETCHED"
    })
    void aLessonHasARecordWithItsUnusualWayAndEachArrowIsRecorded(String lesson, Step step) {
        try (Recording run = open(lesson)) {
            List<Event> events = new ArrayList<>();
            Collection<Episode> ways = ways(run, events).values();

            assertThat(ways).anyMatch(each -> each.has(step));
            for (Episode way : ways) {
                assertThat(new ArrowWitness(events).objections(way)).isEmpty();
                assertThat(way.phases()).map(each -> each.first().events()).isSorted();
                assertThat(new MessageList(run, List.of(way)).text()).contains("(Produce)");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "three-by-three",
                "break-lost-order",
                "break-cooked-twice",
                "unclean-election"
            })
    void eachWayAgreesWithTheLedger(String lesson) {
        try (Recording run = open(lesson)) {
            Collection<RecordFate> fates = run.ledgerAt(run.lastMs()).fates().values();
            int compared = 0;
            for (var each : ways(run, new ArrayList<>()).entrySet()) {
                RecordPlace place = each.getKey();
                Episode way = each.getValue();
                boolean isGone = way.has(Step.RECORD_IS_LOST);
                List<RecordFate> its =
                        fates.stream()
                                .filter(fate ->
                                        fate.offset() == place.offset()
                                                && new TopicPartition(
                                                                fate.topic(), fate.partition())
                                                        .equals(place.id())
                                                && (fate.state() == RecordFate.State.LOST)
                                                        == isGone)
                                .toList();
                if (way.has(Step.RECORD_IS_ACKNOWLEDGED) && !way.has(Step.RECORD_IS_STORED_AGAIN)) {
                    assertThat(its).as("%s", place).isNotEmpty();
                    // A consumer may fetch a record, and end before it has read it.
                    assertThat(its)
                            .as("%s", place)
                            .anyMatch(fate ->
                                    fate.isAcknowledged() && fate.consumed() <= fetches(way));
                    compared++;
                }
            }
            assertThat(compared).isPositive();
        }
    }

    @Test
    void ofTwoCommitsAtOneTimeTheWayHasThatOfItsReader() {
        try (Recording run = open("three-by-three")) {
            for (Episode way : ways(run, new ArrayList<>()).values()) {
                assertThat(arrows(way, Arrow.Kind.COMMIT).map(Arrow::from))
                        .isSubsetOf(arrows(way, Arrow.Kind.RECORD).map(Arrow::to).toList());
            }
        }
    }

    private static Stream<Arrow> arrows(Episode way, Arrow.Kind kind) {
        return way.phases().stream().flatMap(each -> each.arrows(kind).stream());
    }

    private static int fetches(Episode way) {
        return arrows(way, Arrow.Kind.RECORD)
                .filter(each -> each.to() instanceof Subject.OfClient)
                .mapToInt(Arrow::count)
                .sum();
    }
}
