package dev.vitrine.picture.playback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.lesson.Pace;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.playback.Direction.Screen;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Message;
import dev.vitrine.support.text.Texts;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.util.List;
import java.util.Map;
import java.util.Set;

/// The one sentence on the screen.
final class NarratorTest {
    private static final PhaseText PHASE =
            new PhaseText(
                    Message.of("%s asks.", "shop"), Message.of("More."), Message.of("Aside."));
    private static final String LEADERLESS =
            "No working broker leads orders-0, because broker 1 is down.";
    private static final Sentence INTRODUCTION =
            new Sentence(Sentence.Kind.INTRODUCTION, "A shop.", "Press ×.");

    private final SmallCluster cluster = new SmallCluster();
    private final Narrator narrator = new Narrator();
    private Direction direction = Direction.FREE_PLAY;
    private Narrator.Speaker speaker;
    private Frame right;

    private static Direction lesson(Screen screen, Term... known) {
        return Viewer.ofLesson(screen, Set.of(known), Pace.USUAL);
    }

    private static Direction started(String about, boolean isEmpty) {
        Direction.Start start = new Direction.Start(1_000, about, "Press ×.", isEmpty);
        return new Direction(Screen.FREE_PLAY, true, null, null, ShownNames.NONE, 1, start);
    }

    private Sentence tell(Snapshot state, long ms) {
        return narrator.tell(
                Frame.still(state, state.atMs()).at(0, ms).withRight(right),
                speaker,
                direction,
                false);
    }

    private Sentence tell(SmallCluster changed, long ms) {
        return tell(changed.now(), ms);
    }

    @Test
    void aPhaseSpeaksAtOnceAndGivesWayAtOnce() {
        tell(cluster.producer("shop"), 0);

        speaker = new Narrator.Speaker(PHASE, null);
        assertThat(tell(cluster, 10))
                .isEqualTo(new Sentence(Sentence.Kind.PHASE, "shop asks.", "More. Aside."));
        speaker = null;
        assertThat(tell(cluster, 20).text()).isEqualTo("shop was started.");
    }

    @Test
    void inAStepOnlyThePhaseSpeaksAndWithoutUnknownGroups() {
        direction = lesson(Screen.STEP);
        assertThat(tell(cluster.kill(1), 0).isEmpty()).isTrue();

        speaker = new Narrator.Speaker(PHASE, null);
        assertThat(tell(cluster, 10).isEmpty()).isFalse();
        assertThat(tell(cluster, 20).more()).isEqualTo("More.");
    }

    @ParameterizedTest
    @CsvSource({
        "shop asks., shop asks., More. Aside.",
        "shop waits., Left cluster: shop asks., Right cluster: shop waits.",
        ", Left cluster: shop asks., More. Aside."
    })
    void twoClustersAreNamedOnlyIfTheyDiffer(String onRight, String text, String more) {
        right = Frame.EMPTY;
        speaker =
                new Narrator.Speaker(
                        PHASE,
                        onRight == null
                                ? null
                                : new PhaseText(
                                        Message.plain(onRight), Message.EMPTY, Message.EMPTY));

        assertThat(tell(cluster, 0)).isEqualTo(new Sentence(Sentence.Kind.PHASE, text, more));
    }

    @Test
    void newsWaitUntilTheSentenceBeforeIsRead() {
        tell(cluster.producer("shop"), 1_000);
        Snapshot killed = cluster.kill(1).now();

        assertThat(tell(killed, 2_999).text()).isEqualTo("shop was started.");
        assertThat(tell(killed, 3_000))
                .extracting(Sentence::text, Sentence::more)
                .containsExactly(LEADERLESS, "Nobody has taken over yet.");
    }

    @Test
    void aCalmClusterSaysSoAndGivesWayAtOnce() {
        assertThat(tell(Snapshot.EMPTY, 0).text())
                .isEqualTo("No failover and no rebalance so far.");
        assertThat(tell(cluster.kill(1), 10).text()).isEqualTo(LEADERLESS);
    }

    @Test
    void theSentenceFollowsTheLanguage() {
        tell(Snapshot.EMPTY, 0);
        try {
            Texts.use(Language.of("de", Map.of("No failover and no rebalance so far.", "Ruhe.")));

            assertThat(tell(Snapshot.EMPTY, 10).text()).isEqualTo("Ruhe.");
        } finally {
            Texts.use(Language.ENGLISH);
        }
    }

    @Test
    void theIntroductionOutlastsTheFirstRebalanceButNotATrouble() {
        direction = started("A shop.", false);
        cluster.consumer("kitchen").rebalance("kitchen");

        assertThat(tell(cluster, 0)).isEqualTo(INTRODUCTION);
        assertThat(tell(cluster.assign("range", "kitchen"), 10)).isEqualTo(INTRODUCTION);
        assertThat(tell(cluster.kill(1), 20).text()).isEqualTo(LEADERLESS);
    }

    @Test
    void aNewLeaderEndsTheIntroduction() {
        direction = started("A shop.", false);
        cluster.lead("orders", 0, List.of(2, 1, 3), new Reason.LeadersBalanced());

        assertThat(tell(cluster, 0).text()).contains("Broker 2", "orders-0");
    }

    @Test
    void anOutsideProgramEndsTheIntroduction() {
        direction = started("A shop.", false);

        assertThat(tell(cluster.connect("my-app"), 0).kind()).isEqualTo(Sentence.Kind.NEWS);
    }

    @Test
    void anEmptyClusterIsIntroducedUntilItHasATopic() {
        direction = started("A shop.", true);

        assertThat(tell(Snapshot.EMPTY, 0)).isEqualTo(INTRODUCTION);
        assertThat(tell(cluster, 10).kind()).isEqualTo(Sentence.Kind.NEWS);
    }

    @Test
    void aStartWithoutADescriptionHasNoIntroduction() {
        direction = started("", false);

        assertThat(tell(cluster, 0).kind()).isEqualTo(Sentence.Kind.NEWS);
    }

    @Test
    void aTrialReportsOnlyWhatHappensAfterItsStartAndGivesItTime() {
        tell(cluster, 0);
        cluster.rebalance("ann").assign("range", "ann");
        direction = lesson(Screen.TRIAL, Term.CONSUMER_GROUP);

        assertThat(tell(cluster, 10)).isEqualTo(Sentence.NONE);
        assertThat(tell(cluster.pass(9_000).rebalance("ann", "bob"), 20).text())
                .startsWith("The group cooks is rebalancing");
        assertThat(tell(cluster.assign("range", "ann", "bob"), 30).text())
                .startsWith("The group cooks is rebalancing");
        assertThat(tell(cluster, 2_020).text()).startsWith("bob joined the group cooks");
    }

    @ParameterizedTest
    @CsvSource({"LEADER, true", "RETENTION, true", "CONSUMER_GROUP, false"})
    void aTrialTellsOfAPartitionOnlyWithItsTermsAndInOneLine(Term known, boolean isTold) {
        direction = lesson(Screen.TRIAL, known);

        assertThat(tell(cluster.kill(1), 0))
                .extracting(Sentence::text, Sentence::more)
                .containsExactly(isTold ? LEADERLESS : "", "");
    }

    @Test
    void aTrialWithoutTermsTellsOfBrokersButNotOfGroups() {
        direction = lesson(Screen.TRIAL);
        tell(cluster, 0);

        assertThat(tell(cluster.rebalance("ann"), 10)).isEqualTo(Sentence.NONE);
        assertThat(tell(cluster.assign("range", "ann"), 20)).isEqualTo(Sentence.NONE);
        assertThat(tell(cluster.kill(1).kill(2), 30).text()).endsWith("brokers 1 and 2 are down.");
    }

    @Test
    void theFirstScreenAddsWhatBecomesOfTheOrdersToAPhase() {
        direction = lesson(Screen.WELCOME);
        speaker =
                new Narrator.Speaker(
                        new PhaseText(PHASE.text(), Message.EMPTY, Message.EMPTY), null);

        assertThat(tell(cluster.kill(1), 0))
                .isEqualTo(
                        new Sentence(
                                Sentence.Kind.PHASE,
                                "shop asks.",
                                "The kitchen waits for orders."));
    }
}
