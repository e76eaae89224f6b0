package dev.vitrine.model.projection.finding;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.EventsByHand;
import dev.vitrine.model.projection.finding.Finding.Kind;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/// A finding names one cause only if the events show it. `MistakesTest` has real programs.
final class LookAlikesTest extends EventsByHand {
    /// The kinds that need no look-alike, by reason.
    private static final Map<String, List<Kind>> EXEMPT =
            Map.of(
                    "It says what was seen, and names no cause in a program.",
                    List.of(
                            Kind.FENCED,
                            Kind.MEMBER_VANISHED,
                            Kind.GROUP_WAITS,
                            Kind.COMMIT_BEYOND_END,
                            Kind.KEY_SPLIT),
                    "It repeats the error, right or quota that the broker applied.",
                    List.of(Kind.DENIED, Kind.TOO_LARGE, Kind.REFUSED, Kind.THROTTLED),
                    "The witness of TruthTest checks each cause that it names.",
                    List.of(
                            Kind.DELETED_UNREAD,
                            Kind.SKIPPED,
                            Kind.GAVE_UP,
                            Kind.STUCK,
                            Kind.CANNOT_WRITE,
                            Kind.UNREAD,
                            Kind.READ_ABORTED,
                            Kind.READ_TWICE,
                            Kind.STORED_TWICE,
                            Kind.EARLIER_HARM),
                    "It repeats what the user did.",
                    List.of(
                            Kind.MACHINE_FAULT,
                            Kind.LINK_FAULT,
                            Kind.PAUSED,
                            Kind.CONNECTED_TO_PAUSED),
                    "It gives a state or numbers, and no cause.",
                    List.of(Kind.LAG_GROWS, Kind.REBALANCING, Kind.NO_REPLICAS, Kind.STATE),
                    "It repeats what a watched cluster answered, or that it did not.",
                    List.of(
                            Kind.NOT_WATCHED,
                            Kind.NO_ANSWER,
                            Kind.SEEN_UNHEALTHY,
                            Kind.SEEN_MOVING,
                            Kind.NOT_VISIBLE));

    @Test
    void eachKindHasEitherALookAlikeOrAReason() {
        Stream<Kind> tested =
                Stream.of(
                                LookAlikesTest.class,
                                BrokerLookAlikesTest.class,
                                ConsumerLookAlikesTest.class,
                                ProducerLookAlikesTest.class)
                        .flatMap(each -> Stream.of(each.getDeclaredMethods()))
                        .filter(each -> each.isAnnotationPresent(Test.class))
                        .flatMap(each -> Stream.ofNullable(each.getAnnotation(LookAlikeOf.class)))
                        .flatMap(each -> Stream.of(each.value()))
                        .distinct();
        assertThat(Stream.concat(tested, EXEMPT.values().stream().flatMap(List::stream)))
                .as("each kind needs a test with @LookAlikeOf, or a reason in EXEMPT")
                .containsExactlyInAnyOrder(Kind.values());
    }

    private String why(String name) {
        Snapshot state = projector.snapshot();
        return String.join(
                "\n",
                FindingLines.why(
                        state,
                        name.isEmpty()
                                ? List.of(new Subject.OfCluster())
                                : FindingLines.named(state, name),
                        _ -> Optional.empty()));
    }

    private void connect(String client, String assignor, String... topics) {
        emit(new Event.ClientConnected(1, now, client.hashCode(), Event.OUTSIDE, client, "", ""));
        emit(
                new Event.ClientDeclared(
                        1,
                        now,
                        client.hashCode(),
                        client,
                        Map.of("group.id", "billing", "partition.assignment.strategy", assignor),
                        List.of(topics)));
        emit(
                new Event.RequestReceived(
                        1,
                        now,
                        client.hashCode(),
                        Event.OUTSIDE,
                        client,
                        "SyncGroup",
                        3,
                        1,
                        10,
                        "billing",
                        Map.of(),
                        "billing",
                        List.of(),
                        Event.Sender.member(client)));
    }

    private String afterDropOuts(String assignor, Reason why) {
        connect("ann", assignor, "orders");
        for (int round = 1; round <= 6; round++) {
            emit(new Event.GroupMemberJoined(1, now, "billing", "ann", "ann", ""));
            group("PreparingRebalance", 2 * round, "ann");
            group("Stable", 2 * round + 1, "ann");
            now += 1_000;
            emit(new Event.GroupMemberLeft(1, now, "billing", "ann", why));
            group("Empty", 2 * round + 2);
        }
        return why("") + why("ann");
    }

    @Test
    @LookAlikeOf({Kind.REJOINS, Kind.REBALANCE_LOOP})
    void aMemberThatWasRemovedHasNotLeft() {
        assertThat(
                        afterDropOuts(
                                "RoundRobinAssigner",
                                new Reason.MemberSessionTimedOut("session.timeout.ms", 6_000)))
                .contains(
                        "problem: ann has joined the group billing again 5 times",
                        "problem: The group billing had",
                        "6 times, last 0 s ago: Its membership ended: it was removed after 6 s"
                                + " without a heartbeat. [sessionTimeout]")
                .doesNotContain("max.poll", " left");
    }

    @Test
    void aMemberThatSaysWhyItLeftIsBelieved() {
        assertThat(
                        afterDropOuts(
                                "range",
                                new Reason.MemberRequested(
                                        "the consumer unsubscribed from all topics")))
                .contains("unsubscribed from all")
                .doesNotContain("max.poll");
    }

    @Test
    void aMemberThatLeavesAndJoinsByItselfIsNoProblem() {
        assertThat(afterDropOuts("range", new Reason.MemberRequested("")))
                .contains("6 times, last 0 s ago: Its membership ended: it left by itself.")
                .doesNotContain("problem:", "max.poll");
    }

    @Test
    void aSecondSubscriptionReplacesTheFirst() {
        connect("ann", "range", "emails");
        connect("ann", "range", "orders");
        assertThat(why("ann"))
                .containsSubsequence(
                        "It subscribed to emails.",
                        "It changed its subscription from emails to orders.");
    }

    private void assign(Map<String, List<Integer>> ann, Map<String, List<Integer>> ben) {
        emit(new Event.TopicCreated(1, now, "emails", "other", Map.of()));
        applied(Reason.NONE);
        partition("emails", 0, ALL, 1, 0, Reason.NONE);
        now += 5_000;
        emit(
                new Event.GroupChanged(
                        1,
                        now,
                        "billing",
                        "classic",
                        "Stable",
                        1,
                        "range",
                        "ann",
                        List.of(
                                new Event.GroupMember("ann", "ann", "", ann),
                                new Event.GroupMember("ben", "ben", "", ben))));
        now += 20_000;
        applied(Reason.NONE);
    }

    @Test
    @LookAlikeOf(Kind.NO_PARTITION)
    void differentSubscriptionsAreNotTooFewPartitions() {
        connect("ann", "range", "orders");
        connect("ben", "range", "emails");
        assign(Map.of(), Map.of("orders", List.of(0)));
        assertThat(why("emails"))
                .contains(
                        "partitions of emails, orders have no reader",
                        "ben subscribed to emails, but was given orders-0.",
                        "[group.id]");
        assertThat(why("")).doesNotContain("more partitions", "poll");
    }

    @Test
    @LookAlikeOf(Kind.UNREAD_SUBSCRIPTION)
    void differentSubscriptionsWithAReaderForEachAreNoProblem() {
        connect("ann", "range", "orders");
        connect("ben", "range", "emails");
        assign(Map.of("orders", List.of(0)), Map.of("emails", List.of(0)));
        assertThat(why("")).doesNotContain("problem:", "have the rest");
    }

    @Test
    @LookAlikeOf(Kind.NO_PARTITION)
    void anAssignorThatLeavesAMemberIdleIsNotTooFewPartitions() {
        connect("ann", "range", "emails", "orders");
        connect("ben", "range", "emails", "orders");
        assign(Map.of("orders", List.of(0), "emails", List.of(0)), Map.of());
        assertThat(why("ben"))
                .contains("The assignor range gave them to other members.")
                .doesNotContain("more partitions");
    }

    @Test
    void aBrokerWithoutReplicasIsNamedOnlyOnRequest() {
        emit(
                new Event.PartitionChanged(
                        1, now, "orders", 0, List.of(2, 3), List.of(2, 3), 2, 1, 99));
        applied(Reason.NONE);
        emit(new Event.ClientConnected(1, now, 1, Event.OUTSIDE, "a\nb", "librdkafka 2.8.0", ""));
        assertThat(why(""))
                .contains(
                        "Brokers that run: 3 of 3.",
                        "a?b (librdkafka 2.8.0)",
                        "A broker cannot see")
                .doesNotContain("no replica");
        assertThat(why("1")).contains("Broker 1 has no replica");
    }

    @Test
    void accountsAreLimitedAndTheNewestStay() {
        for (int i = 0; i < 1_000; i++) {
            emit(new Event.ClientConnected(1, now, i, Event.OUTSIDE, "producer-" + i, "", ""));
            emit(new Event.ClientDisconnected(1, now, i));
        }
        assertThat(projector.snapshot().usage().accounts().all())
                .hasSize(SnapshotLimits.CLIENTS_MAX)
                .containsKey("producer-999");
    }

    @Test
    @LookAlikeOf(Kind.WAITS)
    void aMemberWhoseTopicHasNoReaderDoesNotWaitForAnotherReader() {
        connect("ann", "range", "orders");
        connect("ben", "range", "emails");
        assign(Map.of(), Map.of("orders", List.of(0)));
        assertThat(why("ann"))
                .contains("no partition for ann: its members subscribed to different topics")
                .doesNotContain("only one reader");
    }

    @Test
    @LookAlikeOf(Kind.WAITS)
    void aMemberWhoseTopicHasAReaderDoesNotWaitForItsSubscription() {
        connect("ann", "range", "orders");
        connect("ben", "range", "emails", "orders");
        assign(Map.of(), Map.of("orders", List.of(0), "emails", List.of(0)));
        assertThat(why("ann")).contains("only one reader").doesNotContain("different topics");
    }
}
