package dev.vitrine.model.projection.episode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/// The phases of the episodes in stored runs of lessons.
final class EpisodesTest {

    private static final Path PLAYED = Path.of("src/test/resources/played");

    private static Snapshot end(Path run) {
        try (Recording recording = RecordingFile.open(run)) {
            return recording.at(recording.size());
        }
    }

    private static List<Episode> episodes(String lesson) {
        return end(PLAYED.resolve(lesson + RecordingFile.SUFFIX)).diagnostics().episodes();
    }

    private static String steps(Episode episode) {
        return episode.phases().stream()
                .map(each -> each.step().name())
                .collect(Collectors.joining(" "));
    }

    @ParameterizedTest
    @CsvSource({
        "kill-the-leader, BROKER_DIES NO_HEARTBEAT DECISION CLIENTS_FOLLOW",
        "rolling-restart, BROKER_STOPS DECISION CLIENTS_FOLLOW",
        "cut-off-leader, BROKER_IS_CUT_OFF NO_HEARTBEAT DECISION CLIENTS_FOLLOW",
        "unclean-election, BROKER_DIES NEW_CONTROLLER NO_HEARTBEAT DECISION CLIENTS_FOLLOW",
        "unclean-election, BROKER_DIES NO_HEARTBEAT DECISION DECISION CLIENTS_FOLLOW",
        "unclean-election, BROKER_RETURNS TRUNCATION COPYING IN_SYNC",
        "unclean-election, BROKER_RETURNS DECISION CLIENTS_FOLLOW",
        "rebalance, MEMBER_LEAVES MEMBERS_LEARN REVOCATION PLANNING ASSIGNMENT READING",
        "members-that-stay, MEMBER_IS_MISSED MEMBER_IS_REMOVED MEMBERS_LEARN REVOCATION PLANNING"
                + " ASSIGNMENT READING",
        "members-that-stay, MEMBER_IS_MISSED MEMBER_JOINS ASSIGNMENT",
        "share-group, MEMBER_JOINS PLANNING ASSIGNMENT READING",
        "moving-partitions, MOVE_BEGINS COPYING IN_SYNC DECISION REPLICA_IS_DELETED CLIENTS_FOLLOW"
    })
    void aPhaseExistsOnlyIfItsEventsHappened(String lesson, String steps) {
        assertThat(episodes(lesson)).extracting(EpisodesTest::steps).contains(steps);
    }

    @Test
    void aCoordinatorThatMovesIsAPartOfTheDecision() {
        Episode failover =
                episodes("kill-the-coordinator").stream()
                        .filter(each -> each.kind() == Episode.Kind.FAILOVER)
                        .findFirst()
                        .orElseThrow();

        assertThat(phase(failover, Step.DECISION).moves())
                .extracting(Move::subject)
                .containsExactly(new Subject.OfGroup("kitchen"));
    }

    /// The first heartbeat can follow the repair at once. The test moves the stored repair to
    /// there.
    @Test
    void aBrokerThatIsUnfencedAtOnceHasItsReturn() {
        List<Event> events = new ArrayList<>();
        try (Recording run = RecordingFile.open(PLAYED.resolve("cut-off-leader.vitrine"))) {
            run.events(0, run.size(), events::add);
        }
        int repair =
                indexOf(
                        events,
                        0,
                        each ->
                                each instanceof Event.FaultInjected(_, _, String words)
                                        && words.equals("heal"));
        int unfencing =
                indexOf(
                        events,
                        repair,
                        each -> each instanceof Event.BrokerFencingChanged it && !it.fenced());
        Projector projector = new Projector();
        events.subList(0, repair).forEach(projector::apply);
        events.subList(repair + 1, unfencing).stream()
                .filter(each -> each.node() != 3)
                .forEach(projector::apply);
        projector.apply(
                new Event.FaultInjected(
                        events.get(repair).node(), events.get(unfencing).atMs(), "heal"));
        events.subList(unfencing, events.size()).forEach(projector::apply);

        assertThat(projector.snapshot().diagnostics().episodes())
                .filteredOn(each -> each.kind() == Episode.Kind.RETURN)
                .anyMatch(each -> each.has(Step.IN_SYNC));
    }

    /// A paused leader stores a producer's record before it learns of the new leader. The test
    /// turns the stored copies into such records.
    @Test
    void aRecordThatAReturningBrokerStoresAsLeaderIsNoCopy() {
        Projector projector = new Projector();
        try (Recording run = RecordingFile.open(PLAYED.resolve("unclean-election.vitrine"))) {
            run.events(0, run.size(), each -> projector.apply(storedByALeader(each)));
        }

        assertThat(projector.snapshot().diagnostics().episodes())
                .filteredOn(each -> each.kind() == Episode.Kind.RETURN)
                .extracting(EpisodesTest::steps)
                .contains("BROKER_RETURNS TRUNCATION IN_SYNC")
                .noneMatch(each -> each.contains("COPYING"));
    }

    private static Event storedByALeader(Event event) {
        return event instanceof Event.RecordsAppended it
                ? new Event.RecordsAppended(
                        it.node(),
                        it.atMs(),
                        it.topic(),
                        it.partition(),
                        it.baseOffset(),
                        it.lastOffset(),
                        it.leaderEpoch(),
                        it.batches(),
                        it.bytes(),
                        Event.RecordsAppended.NO_BATCH)
                : event;
    }

    private static int indexOf(List<Event> events, int from, Predicate<Event> isIt) {
        return IntStream.range(from, events.size())
                .filter(i -> isIt.test(events.get(i)))
                .findFirst()
                .orElseThrow();
    }

    @Test
    void aFailoverWithoutAMajorityIsStuck() {
        Snapshot end = end(Path.of("src/test/resources/truth/no-majority.vitrine"));

        assertThat(end.diagnostics().episodes())
                .filteredOn(each -> each.isStuck(end.atMs()))
                .extracting(Episode::awaited)
                .isNotEmpty()
                .containsOnly(Episode.Step.NEW_CONTROLLER);
    }

    /// Each group has one member with six partitions when the second one joins.
    @ParameterizedTest
    @CsvSource({
        "eager, MEMBERS_LEARN REVOCATION PLANNING, 6, true",
        "cooperative, MEMBERS_LEARN PLANNING REVOCATION PLANNING, 3, true",
        "modern, PLANNING REVOCATION, 3, false"
    })
    void eachProtocolRevokesAndAssignsInItsOwnOrder(
            String group, String middle, int revoked, boolean memberAssigns) {
        Episode second =
                episodes("rebalance").stream()
                        .filter(each -> each.group().equals(group))
                        .toList()
                        .get(1);

        assertThat(steps(second)).isEqualTo("MEMBER_JOINS " + middle + " ASSIGNMENT READING");
        assertThat(phase(second, Step.REVOCATION).moves()).hasSize(revoked);
        assertThat(phase(second, Step.REVOCATION).isPartial()).isEqualTo(revoked < 6);
        assertThat(phase(second, Step.PLANNING).actors())
                .singleElement()
                .isInstanceOf(memberAssigns ? Subject.OfClient.class : Subject.OfNode.class);
        assertThat(phase(second, Step.READING).detail())
                .isInstanceOfSatisfying(
                        PhaseDetail.Standstill.class,
                        it -> assertThat(it.partitions()).isEqualTo(revoked));
    }

    private static Phase phase(Episode episode, Step step) {
        return episode.phases().stream()
                .filter(each -> each.step() == step)
                .findFirst()
                .orElseThrow();
    }
}
