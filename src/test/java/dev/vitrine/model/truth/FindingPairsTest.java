package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.finding.Finding.Kind;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// Each finding about what an outside client does has two real programs in [MistakesTest].
final class FindingPairsTest {
    /// The other kinds, by the reason why no program can earn them.
    private static final Map<String, List<Kind>> OTHERS =
            Map.of(
                    "A fault of the cluster causes it, whatever the program does. TruthTest has"
                            + " such faults.",
                    List.of(
                            Kind.RECORDS_LOST,
                            Kind.WRITES_TO_FORMER_LEADER,
                            Kind.STORED_TWICE,
                            Kind.CANNOT_WRITE,
                            Kind.CANNOT_JOIN,
                            Kind.UNREAD,
                            Kind.NO_COORDINATOR,
                            Kind.CONNECTED_TO_PAUSED),
                    "Only a client of the app reports it.",
                    List.of(
                            Kind.GAVE_UP,
                            Kind.STUCK,
                            Kind.READ_ABORTED,
                            Kind.READ_TWICE,
                            Kind.RECORDS_FAILED,
                            Kind.PAUSED),
                    "It is about brokers.",
                    List.of(
                            Kind.ALL_DOWN,
                            Kind.NO_MAJORITY,
                            Kind.LEADER_DOWN,
                            Kind.NO_LEADER,
                            Kind.TOO_FEW_IN_SYNC,
                            Kind.FOLLOWER_DOWN,
                            Kind.FEWER_IN_SYNC,
                            Kind.LINK_FAULT,
                            Kind.MACHINE_FAULT,
                            Kind.NO_REPLICAS,
                            Kind.NOT_LEADING),
                    "It is about a watched cluster, whose clients Vitrine does not see.",
                    List.of(
                            Kind.NOT_WATCHED,
                            Kind.NO_ANSWER,
                            Kind.SEEN_UNHEALTHY,
                            Kind.SEEN_MOVING,
                            Kind.NOT_VISIBLE),
                    "It describes a state that every program has, or repeats another finding.",
                    List.of(Kind.REBALANCING, Kind.WAITS, Kind.STATE, Kind.EARLIER_HARM));

    @Test
    void eachKindHasAPairOfProgramsOrIsNotAboutAProgram() {
        assertThat(
                        Stream.concat(
                                MistakesTest.kinds(),
                                OTHERS.values().stream().flatMap(List::stream)))
                .as(
                        "a finding about an outside client needs a wrong and a correct program in"
                                + " MistakesTest")
                .containsExactlyInAnyOrder(Kind.values());
    }
}
