package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.news.ArrowText;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.offer.Offer;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/// Moves, protocols and returns in a live cluster: their episodes, and the lessons that are saved.
@Tag("slow")
final class LiveMessagesTest {
    private static final long WAIT_MS_MAX = 120_000;

    private final FreePlay play = new FreePlay();

    @AfterEach
    void end() {
        play.close();
    }

    private Snapshot until(Predicate<Snapshot> condition) {
        long endMs = play.nowMs() + WAIT_MS_MAX;
        Snapshot now;
        do {
            now = play.after(Judge.LOOK_MS).shown();
            assertThat(play.nowMs()).as("%s", play.log).isLessThan(endMs);
        } while (!condition.test(now));
        for (Episode each : now.diagnostics().episodes()) {
            assertThat(new ArrowWitness(play.all).objections(each)).isEmpty();
        }
        return now;
    }

    private Episode untilEpisode(Episode.Kind kind, Step step) {
        Predicate<Episode> isIt = each -> each.kind() == kind && each.has(step);
        return until(now -> now.diagnostics().episodes().stream().anyMatch(isIt))
                .diagnostics()
                .episodes()
                .stream()
                .filter(isIt)
                .toList()
                .getLast();
    }

    /// An earlier version chose arrows by the kind of a phase. Such an arrow has no frame.
    @Test
    void onlyAnArrowWithItsOwnFramePassesOnTheWire() {
        act("{'createTopic':{'name':'orders','replicas':[[2,1,3]]}}");
        act("{'startProducer':{'name':'my-shop','topic':'orders','recordsPerSecond':3}}");
        until(now -> now.partition("orders", 0).highWatermark() > 2);
        act("kill 2");
        until(now ->
                now.partition("orders", 0).leader() != 2
                        && now.partition("orders", 0).highWatermark() > 20);
        List<Episode.Phase> phases =
                untilEpisode(Episode.Kind.FAILOVER, Step.CLIENTS_FOLLOW).phases();

        assertThat(phases)
                .allSatisfy(each ->
                        assertThat(play.wire.objections(each.arrows(), play.all)).isEmpty());
        assertThat(phases.stream().flatMap(each -> each.arrows().stream()))
                .hasSizeGreaterThan(3)
                .allSatisfy(real -> {
                    Arrow toAnother =
                            new Arrow(
                                    real.kind(),
                                    real.api(),
                                    real.from(),
                                    new Subject.OfNode(9),
                                    real.first(),
                                    real.count(),
                                    real.content());
                    Arrow ofAnotherApi =
                            new Arrow(
                                    real.kind(),
                                    "LeaveGroup",
                                    real.from(),
                                    real.to(),
                                    real.first(),
                                    real.count(),
                                    real.content());
                    assertThat(play.wire.objections(List.of(toAnother, ofAnotherApi), play.all))
                            .hasSize(2);
                });
    }

    private void act(String line) {
        CompletableFuture<Boolean> done = play.act(line);
        until(_ -> done.isDone());
        assertThat(done).as("%s", play.log).isCompletedWithValue(true);
    }

    private static List<Step> steps(Episode episode) {
        return episode.phases().stream().map(Episode.Phase::step).toList();
    }

    @Test
    void aThrottledMoveShowsItsLimitAndTheNextMoveRemovesIt() {
        act("{'createTopic':{'name':'trips','replicas':[[1]]}}");
        act(
                "{'startProducer':{'name':'shop','topic':'trips','recordBytes':400,'recordsPerSecond':50}}");
        until(now -> now.partition("trips", 0).logEnd() > 100);

        act("{'reassign':{'partition':'trips-0','replicas':[2],'throttle':1000}}");
        Snapshot slow =
                until(now ->
                        now.diagnostics().episodes().stream()
                                        .flatMap(each -> each.phases().stream())
                                        .anyMatch(each ->
                                                each.detail()
                                                        .equals(new PhaseDetail.Throttle(1_000)))
                                || now.partition("trips", 0).leader() == 2);
        assertThat(slow.topic("trips").configs())
                .containsEntry("follower.replication.throttled.replicas", "0:2");

        act("{'reassign':{'partition':'trips-0','replicas':[3]}}");
        Snapshot moved = until(now -> now.partition("trips", 0).replicas().equals(List.of(3)));
        assertThat(moved.topic("trips").configs())
                .doesNotContainKey("follower.replication.throttled.replicas");
        assertThat(steps(untilEpisode(Episode.Kind.MOVE, Step.REPLICA_IS_DELETED)))
                .containsSubsequence(Step.MOVE_BEGINS, Step.COPYING, Step.IN_SYNC, Step.DECISION);
    }

    @Test
    void theMenuOfAGroupChangesItsProtocol() {
        act("{'createTopic':{'name':'orders','partitions':2}}");
        act("{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen'}}");
        Snapshot now = until(it -> it.hasMembers("kitchen"));

        for (List<String> choice :
                List.of(
                        List.of("cooperative", "cooperative-sticky"),
                        List.of("consumer", "uniform"),
                        List.of("eager", "range"))) {
            Offer offer =
                    play.offers(now).of(new Subject.OfGroup("kitchen")).stream()
                            .flatMap(Offer::flat)
                            .filter(each -> each.id().equals("protocol-" + choice.getFirst()))
                            .findFirst()
                            .orElseThrow();
            assertThat(offer.refusal()).isEmpty();
            CompletableFuture<Boolean> done = play.press(offer);
            now =
                    until(it ->
                            done.isDone()
                                    && it.hasMembers("kitchen")
                                    && it.group("kitchen").assignor().equals(choice.getLast()));
        }
    }

    @Test
    void aReconnectedLeaderDeletesBeforeItCopies() {
        act("{'createTopic':{'name':'orders','replicas':[[1,2,3],[2,3,1],[3,1,2]]}}");
        act(
                "{'startProducer':{'name':'shop','topic':'orders','recordsPerSecond':20,'keys':['a','b','c','d','e','f','g'],'settings':{'acks':'1','enable.idempotence':'false'}}}");
        until(now -> now.partition("orders", 0).logEnd() > 0);
        play.request("cut 1 2", "cut 1 3");
        until(now ->
                now.partition("orders", 0).leader() == 2
                        && now.partition("orders", 0).log(1).logEndOffset()
                                > now.partition("orders", 0).log(2).logEndOffset());

        act("heal");

        assertThat(steps(untilEpisode(Episode.Kind.RETURN, Step.IN_SYNC)))
                .startsWith(Step.BROKER_RETURNS, Step.TRUNCATION);
    }

    @Test
    void aLeaderThatReturnsBeforeAnyDecisionIsNotCalledAFollower() {
        act("{'createTopic':{'name':'orders','replicas':[[1,2,3],[2,3,1],[3,1,2]]}}");
        play.request("kill 2", "kill 3");
        until(now -> !now.isUp(2) && !now.isUp(3));

        play.request("restart 2", "restart 3");

        Episode back = untilEpisode(Episode.Kind.RETURN, Step.DECISION);
        assertThat(PhaseText.of(back, back.phases().getFirst(), until(_ -> true)).more().toString())
                .contains("still counts as the leader");
    }

    @Test
    void aFollowersSecondDeathShowsNoOldTakeover() {
        act("{'createTopic':{'name':'orders','replicas':[[1,2,3],[2,3,1]]}}");
        act("kill 1");
        until(now -> now.partition("orders", 0).leader() == 2);
        Screen screen = new Screen(play.seen);
        act("restart 1");
        until(now -> now.partition("orders", 0).isr().size() == 3);
        long inSyncMs = play.nowMs();
        until(now -> now.atMs() > inSyncMs + 15_000);

        act("kill 1");

        assertThat(screen.read(until(now -> !now.isUp(1))))
                .map(Statement::text)
                .noneMatch(each -> each.contains("took over") || each.contains("was the leader"));
    }

    @Test
    void fewerReplicasAreNoMove() {
        act("{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}");

        act("{'reassign':{'partition':'orders-0','replicas':[1]}}");

        Snapshot now =
                until(it ->
                        it.partition("orders", 0).replicas().size() == 1
                                && !new NewsFeed().of(it).isEmpty());
        assertThat(new NewsFeed().of(now).getLast().text())
                .hasToString("2 copies of orders-0 were removed.");
    }

    @Test
    void aMemberOfAClassicGroupFindsANewPartitionBeforeItGivesUpItsOthers() {
        act("{'createTopic':{'name':'orders','partitions':2}}");
        act(
                "{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen','settings':{'metadata.max.age.ms':1000}}}");
        untilEpisode(Episode.Kind.REBALANCE, Step.READING);

        act("{'createPartitions':{'topic':'orders','partitions':3}}");

        Episode change = untilEpisode(Episode.Kind.REBALANCE, Step.REVOCATION);
        assertThat(steps(change)).startsWith(Step.TOPIC_CHANGES, Step.REVOCATION);
        assertThat(change.phases().getFirst().arrows())
                .map(each -> ArrowText.of(each).toString())
                .containsExactly("orders has 3 partitions");
    }

    @Test
    void aFollowersDeathNamesThePartitionsWithoutALeader() {
        act("{'createTopic':{'name':'orders','replicas':[[1,2,3]]}}");

        play.request("kill 1", "kill 3");

        Snapshot now = until(it -> !it.isUp(3));
        assertThat(PhaseText.of(now.diagnostics().episodes().getLast(), now).text())
                .hasToString("Broker 3 is dead, and no leader works for orders-0.");
    }
}
