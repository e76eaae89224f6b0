package dev.vitrine.model.projection.news;

import static dev.vitrine.support.text.Texts.say;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.EventsByHand;
import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.BackToEnglish;
import dev.vitrine.support.text.Texts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// What a student reads after something happened: one sentence with the cause.
@ExtendWith(BackToEnglish.class)
final class NewsTest extends EventsByHand {
    private static final String SESSION = "session.timeout.ms";

    private Optional<News> latest() {
        List<News> all = new NewsFeed().of(projector.snapshot());
        return all.stream()
                .filter(each -> each.atMs() >= all.getLast().atMs() - NewsFeed.MOMENT_MS)
                .max(News.BY_IMPORTANCE);
    }

    private List<String> headline() {
        Snapshot snapshot = projector.snapshot();
        Headline headline =
                Headline.of(snapshot, new NewsFeed().of(snapshot), Findings.of(snapshot))
                        .orElseThrow();
        return List.of(headline.text().toString(), headline.more().toString());
    }

    private News last() {
        return latest().orElseThrow();
    }

    private String text() {
        now += 1_000;
        return last().text().toString();
    }

    private void left(String member, Reason why) {
        emit(new Event.GroupMemberLeft(1, now, "billing", member, why));
    }

    private void assign(int generation, String... members) {
        group("PreparingRebalance", generation - 1, members);
        group("CompletingRebalance", generation, members);
        group("Stable", generation, members);
    }

    @Test
    void aClusterThatStartsHasNothingToSay() {
        assertThat(latest()).isEmpty();
    }

    @Test
    void killedLeaderAndItsRestart() {
        kill(1);
        assertThat(latest()).isEmpty();
        now += 900;
        partition(List.of(2, 3), 2, 1, new Reason.BrokerFenced(1));
        fence(1);
        News taken = last();
        assertThat(taken.text().toString())
                .isEqualTo("Broker 1 was silent for 0.9 s, so broker 2 now leads orders-0.");
        assertThat(taken.about()).isEqualTo(ORDERS_0);
        assertThat(CauseChain.find(projector.snapshot().diagnostics().changes(), taken.seq()))
                .as("the change that the view Why explains")
                .isNotNull();

        now += 1_000;
        emit(new Event.NodeStarted(1, now, true, true, 9_091, 0, ""));
        emit(new Event.BrokerFencingChanged(1, now, 1, 9, false, false));
        applied(Reason.NONE);
        assertThat(last()).as("nothing new for a student").isEqualTo(taken);
        partition(ALL, 2, 1, new Reason.LeaderProposedIsr(List.of(), List.of(1)));
        assertThat(last().seq()).isGreaterThan(taken.seq());
        assertThat(text()).isEqualTo("Broker 1 copied everything, so it is in sync again.");
        partition(ALL, 1, 2, new Reason.LeadersBalanced());
        assertThat(text())
                .isEqualTo(
                        "Broker 1 is in sync and is the preferred leader, so it now leads"
                                + " orders-0.");
    }

    @Test
    void brokerThatWasOnlySilentHasNotStartedAgain() {
        partition(List.of(1), -1, 1, new Reason.BrokerFenced(1));
        fence(1);
        now += 1_000;
        partition(List.of(1), 1, 2, new Reason.BrokerUnfenced(1));
        assertThat(text()).startsWith("Broker 1 answered again");
    }

    @Test
    void killedFollower() {
        kill(3);
        now += 900;
        partition(List.of(1, 2), 1, 0, new Reason.BrokerFenced(3));
        fence(3);
        assertThat(text()).isEqualTo("Broker 3 was silent for 0.9 s, so it is no longer in sync.");
    }

    @Test
    void leaderOfSeveralPartitionsIsKilled() {
        partition("orders", 1, ALL, 1, 0, Reason.NONE);
        partition("orders", 2, ALL, 2, 0, Reason.NONE);
        now += 1_000;
        kill(1);
        partition("orders", 0, List.of(2, 3), 2, 1, new Reason.BrokerFenced(1));
        partition("orders", 1, List.of(2, 3), 3, 1, new Reason.BrokerFenced(1));
        partition("orders", 2, List.of(2, 3), 2, 0, new Reason.BrokerFenced(1));
        fence(1);
        assertThat(text())
                .isEqualTo(
                        "Broker 1 was silent for 0.9 s, so 2 partitions now have other leaders.");
    }

    @Test
    void leaderThatShutsDown() {
        emit(new Event.NodeStopping(1, now));
        partition(List.of(2, 3), 2, 1, new Reason.BrokerStopping(1));
        assertThat(text())
                .isEqualTo("Broker 1 began to shut down, so broker 2 now leads orders-0.");
    }

    @Test
    void nobodyCanLeadAndThenAnUncleanElection() {
        partition(List.of(1), 1, 0, new Reason.LeaderProposedIsr(List.of(2, 3), List.of()));
        assertThat(text())
                .isEqualTo("Brokers 2, 3 did not copy in time, so they are no longer in sync.");
        kill(1);
        partition(List.of(1), -1, 1, new Reason.BrokerFenced(1));
        fence(1);
        assertThat(text())
                .isEqualTo("Broker 1 was silent for 0.9 s, so orders-0 has no leader now.");
        partition(List.of(2), 2, 2, new Reason.UncleanElectionAllowed());
        assertThat(text())
                .isEqualTo(
                        "Broker 2 now leads orders-0 although it was not in sync, because no other"
                                + " could.");
        emit(new Event.LogTruncated(1, now, "orders", 0, 4, 6));
        assertThat(text())
                .isEqualTo(
                        "Broker 1 had records that the leader of orders-0 does not have, so it"
                                + " deleted them.");
        emit(new Event.RecordsLost(1, now, "checkout", "orders", 0, 4, 5));
        assertThat(text())
                .isEqualTo("orders-0 lost records, because its leader does not have them.");
    }

    @Test
    void consumersComeAndGo() {
        assign(1, "Ann");
        assertThat(text())
                .isEqualTo("Ann joined the group billing, so its partitions were shared out.");
        group("PreparingRebalance", 1, "Ann", "Ben");
        assertThat(text()).as("until they are shared out").startsWith("Ann joined");
        group("CompletingRebalance", 2, "Ann", "Ben");
        group("Stable", 2, "Ann", "Ben");
        assertThat(text())
                .isEqualTo(
                        "Ben joined the group billing, so its partitions were shared out again.");
        left("Ben", new Reason.MemberRequested(""));
        assign(3, "Ann");
        assertThat(text())
                .isEqualTo("Ben left the group billing, so its partitions were shared out again.");
        group("PreparingRebalance", 3, "Ann", "Cem");
        assign(4, "Ann", "Cem");
        now += 6_000;
        left("Cem", new Reason.MemberSessionTimedOut(SESSION, 6_000));
        assign(5, "Ann");
        assertThat(text())
                .isEqualTo(
                        "Cem was silent for 6 s and left the group billing, so its partitions were"
                                + " shared out again.");
        left("Ann", new Reason.MemberRequested(""));
        group("Empty", 6);
        assertThat(text())
                .isEqualTo("Ann left the group billing, so nobody reads its partitions now.");
    }

    @Test
    void retentionAndCompaction() {
        now += 1_000;
        emit(
                new Event.SegmentDeleted(
                        1, now, "orders", 0, 0, 19, 2_000, new Reason.RecordsTooOld(60_000)));
        emit(new Event.LogStartMoved(1, now, "orders", 0, 20));
        News first = last();
        assertThat(first.text().toString())
                .isEqualTo(
                        "Kafka deleted the records of orders-0 before offset 20, because they were"
                                + " too old.");
        emit(new Event.LogStartMoved(2, now, "orders", 0, 20));
        assertThat(last()).as("a follower deletes them, too").isEqualTo(first);
        now += 1_000;
        emit(new Event.LogCompacted(1, now, "orders", 0, 20, 30, 2, 1, 900, 300, 0));
        assertThat(text())
                .isEqualTo(
                        "Kafka deleted records of orders-0, because newer ones have the same key.");
    }

    @Test
    void aBrokerThatDiedLongBeforeItsFencingWasSilentForAllThatTime() {
        kill(3);
        now += 35_000;
        partition(List.of(1, 2), 1, 0, new Reason.BrokerFenced(3));
        fence(3);
        assertThat(text()).isEqualTo("Broker 3 was silent for 35 s, so it is no longer in sync.");
    }

    @Test
    void aClusterThatIsBackSaysWhatDiffersAndNothingAboutOldMembers() {
        emit(
                new Event.ClusterContinued(
                        Event.OUTSIDE,
                        now,
                        new Event.LastRun(List.of(1), true, Map.of("orders-0", 2))));
        group("Stable", 4, "Old");
        group("PreparingRebalance", 4, "Old", "Ann");
        now += 4_500;
        left("Old", new Reason.MemberSessionTimedOut(SESSION, 4_500));
        assign(5, "Ann");
        assertThat(headline())
                .containsExactly(
                        "Your cluster is back.",
                        "Broker 1 runs again. All faults have ended. 1 partition has another"
                                + " leader. The time bar starts at zero.");
        assertThat(new NewsFeed().of(projector.snapshot()))
                .noneMatch(each -> each.text().toString().contains("Old"));
    }

    @Test
    void leaderChangesWithoutABrokerToBlame() {
        partition(ALL, 2, 1, new Reason.ElectionRequested(false));
        assertThat(text())
                .isEqualTo(
                        "An administrator asked for an election, so broker 2 now leads orders-0.");

        partition(ALL, -1, 2, Reason.NONE);
        assertThat(text()).isEqualTo("orders-0 has no leader now.");
    }

    @Test
    void leaderThatStartsAgainBeforeItIsFenced() {
        partition(List.of(2, 3), 2, 1, new Reason.BrokerRestarted(1, false));

        assertThat(text()).isEqualTo("Broker 1 started again, so broker 2 now leads orders-0.");
    }

    @Test
    void ofTwoEquallyImportantChangesTheNewerIsShown() {
        partition(List.of(1, 2), 1, 0, new Reason.LeaderProposedIsr(List.of(3), List.of()));
        partition(ALL, 1, 0, new Reason.LeaderProposedIsr(List.of(), List.of(3)));

        assertThat(text()).startsWith("Broker 3 copied everything");
    }

    @Test
    void ofTwoMembersInOneRebalanceTheLaterIsNamed() {
        group("PreparingRebalance", 0, "Ann");
        assign(1, "Ann", "Ben");

        assertThat(text()).startsWith("Ben joined");
    }

    @Test
    void compactionThatDeletesNothingIsNotShown() {
        emit(new Event.LogCompacted(1, now, "orders", 0, 0, 30, 2, 1, 900, 900, 0));

        assertThat(latest()).isEmpty();
    }

    @Test
    void internalTopicsAreNeverNamed() {
        partition("__consumer_offsets", 0, ALL, 1, 0, Reason.NONE);
        partition("__consumer_offsets", 0, List.of(2, 3), 2, 1, new Reason.BrokerFenced(1));
        fence(1);
        emit(new Event.LogTruncated(1, now, "__consumer_offsets", 0, 4, 6));
        assertThat(latest()).isEmpty();
    }

    @Test
    void sentenceIsTranslated() {
        Texts.use(LessonLibrary.shipped("de").phrases());
        partition(List.of(2, 3), 2, 1, new Reason.BrokerFenced(1));
        fence(1);
        assertThat(latest())
                .map(found -> say(found.text()))
                .contains(
                        "Broker 1 hat sich 0,9 s lang nicht gemeldet, deshalb ist jetzt Broker 2"
                                + " der Leader von orders-0.");
    }

    @Test
    void whatCannotHappenIsSaidToo() {
        kill(1);
        assertThat(headline())
                .containsExactly(
                        "No working broker leads orders-0, because broker 1 is down.",
                        "Nobody has taken over yet.");
        kill(2);
        assertThat(headline())
                .containsExactly(
                        "Nobody can choose a new leader, because brokers 1 and 2 are down.",
                        "The brokers also manage the cluster, and only that needs a majority.");
        kill(3);
        assertThat(headline().getFirst())
                .isEqualTo("Nobody stores new records, because brokers 1, 2 and 3 are down.");
    }

    @Test
    void partitionWithoutALeaderNamesTheBrokerThatItWaitsFor() {
        partition(List.of(1), 1, 0, new Reason.LeaderProposedIsr(List.of(2, 3), List.of()));
        now += 5_000;
        kill(1);
        partition(List.of(1), -1, 1, new Reason.BrokerFenced(1));
        fence(1);
        assertThat(headline())
                .containsExactly(
                        "Nobody leads orders-0, because broker 1 is down.",
                        "Only broker 1 is sure to have all records.");
    }

    @Test
    void refusalThatRepeatsIsOneSentence() {
        answer("Produce", "NOT_LEADER_OR_FOLLOWER", "orders-0", Map.of("orders", List.of(0)));
        assertThat(latest()).as("the producer finds the leader by itself").isEmpty();
        for (int attempt = 0; attempt < 3; attempt++) {
            answer("Produce", "NOT_ENOUGH_REPLICAS", "orders-0", Map.of("orders", List.of(0)));
            now += 6_000;
        }
        assertThat(new NewsFeed().of(projector.snapshot()))
                .extracting(each -> each.text().toString())
                .containsExactly("A broker refused checkout with NOT_ENOUGH_REPLICAS.");
    }

    @Test
    void errorAfterTheRecordWasStoredIsNoRefusal() {
        answer(
                "Produce",
                "NOT_ENOUGH_REPLICAS_AFTER_APPEND",
                "orders-0",
                Map.of("orders", List.of(0)));

        assertThat(new NewsFeed().of(projector.snapshot()))
                .extracting(each -> each.text().toString())
                .containsExactly(
                        "A broker answered checkout with NOT_ENOUGH_REPLICAS_AFTER_APPEND, so the"
                                + " outcome is unknown.");
        assertThat(why(new Subject.OfClient("checkout")).links().getFirst().text())
                .endsWith("(not confirmed: it may be stored)");
    }

    @Test
    void twoNewsAtOnceAreBothSaidAndAStormIsSummedUp() {
        setMinInSync(2);
        partition(List.of(2, 3), 2, 1, new Reason.BrokerFenced(1));
        fence(1);
        assign(1, "Ann");
        assertThat(headline())
                .containsExactly(
                        "Broker 1 was silent for 0.9 s, so broker 2 now leads orders-0.",
                        "Ann joined the group billing, so its partitions were shared out.");
        now += 1_000;
        partition(ALL, 2, 1, new Reason.LeaderProposedIsr(List.of(), List.of(1)));
        partition(ALL, 1, 2, new Reason.LeadersBalanced());
        assertThat(headline())
                .containsExactly(
                        "Broker 1 is in sync and is the preferred leader, so it now leads"
                                + " orders-0.",
                        "Much happened at once: 2 changes of a leader, 1 rebalance, 1 change of the"
                                + " in-sync replicas.");
    }

    @Test
    void whyAClientChangedIsNotThatItGotItsMemberId() {
        answer("JoinGroup", "MEMBER_ID_REQUIRED", "billing", Map.of());
        assertThat(
                        CauseChain.ofLast(
                                projector.snapshot().diagnostics().changes(),
                                new Subject.OfClient("checkout")))
                .isNull();
    }

    private void setMinInSync(int replicas) {
        emit(
                new Event.ConfigChanged(
                        1, now, "topic orders", "min.insync.replicas", Integer.toString(replicas)));
        applied(Reason.NONE);
    }

    @Test
    void anActionThatChangesNothingAboutATroubleIsAnsweredInTheSecondLine() {
        kill(3);
        String problem = headline().getFirst();
        now += 1_000;
        setMinInSync(2);
        assertThat(headline())
                .containsExactly(problem, "min.insync.replicas of topic orders was set to 2.");

        now += Headline.ANSWER_MS;
        applied(Reason.NONE);
        assertThat(headline())
                .containsExactly(
                        problem, "A follower does not copy them, but it still counts as in sync.");
    }

    @Test
    void compactionDoesNotReplaceAFailover() {
        setMinInSync(2);
        kill(1);
        partition(List.of(2, 3), 2, 1, new Reason.BrokerFenced(1));
        fence(1);
        now += 5_000;
        emit(new Event.LogCompacted(2, now, "orders", 0, 20, 30, 2, 1, 900, 300, 0));

        assertThat(headline().getLast()).contains("so broker 2 now leads orders-0.");
    }

    @Test
    void nobodyReadsEndsWithTheNextMember() {
        assign(1, "Ann");
        left("Ann", new Reason.MemberRequested(""));
        group("Empty", 2);
        News emptied = last();
        assertThat(emptied.holdsIn(projector.snapshot())).isTrue();

        group("PreparingRebalance", 2, "Ben");
        assertThat(emptied.holdsIn(projector.snapshot())).isFalse();
    }
}
