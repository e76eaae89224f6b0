package dev.vitrine.picture.playback;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.finding.FindingsFeed;
import dev.vitrine.model.projection.news.NewsFeed;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.support.text.Message;

import org.junit.jupiter.api.Test;

import java.util.List;

/// The first screen's text about the brokers and the orders.
final class WelcomeAnswerTest {
    private static final String WAITS = "The kitchen waits for orders.";
    private static final String COOKS = "Orders lost: 0. The kitchen goes on cooking.";

    private final SmallCluster cluster = new SmallCluster().producer("shop").consumer("kitchen");
    private final WelcomeAnswer answer = new WelcomeAnswer(new NewsFeed(), new FindingsFeed());

    private Sentence take(SmallCluster changed) {
        return answer.take(changed.now(), null, ShownNames.NONE);
    }

    @Test
    void saysNothingUntilABrokerHasBeenDown() {
        cluster.lead("orders", 0, List.of(2, 1, 3), new Reason.LeadersBalanced());

        assertThat(take(cluster)).isEqualTo(Sentence.NONE);
    }

    @Test
    void aDeadLeaderStopsTheOrdersAndItsPartitionIsNamedByItsTopic() {
        assertThat(take(cluster.kill(1)))
                .isEqualTo(
                        new Sentence(
                                Sentence.Kind.NEWS,
                                "No working broker leads orders, because broker 1 is down.",
                                WAITS + " Nobody has taken over yet."));
    }

    @Test
    void afterAFailoverTheKitchenCooksWhileItReads() {
        take(cluster.read("kitchen", 1));

        assertThat(take(cluster.failOver()))
                .extracting(Sentence::text, Sentence::more)
                .containsExactly("Broker 1 was silent for 1.5 s, so broker 2 took over.", WAITS);
        assertThat(take(cluster.read("kitchen", 2)).more()).isEqualTo(COOKS);
        assertThat(take(cluster.pass(3_999).read("kitchen", 2)).more()).isEqualTo(COOKS);
        assertThat(take(cluster.pass(1).read("kitchen", 2)).more()).isEqualTo(WAITS);
    }

    @Test
    void aLastReadIsNoCookingWhileTheLeaderIsDead() {
        take(cluster.kill(1));

        assertThat(take(cluster.read("kitchen", 1)).more()).startsWith(WAITS);
    }

    @Test
    void someOrdersWaitWhileOnlySomePartitionsWork() {
        take(cluster.lead("orders", 1, List.of(2, 3), Reason.NONE).kill(1));

        Sentence sentence = take(cluster.read("kitchen", 1));

        assertThat(sentence.text()).contains("orders-0");
        assertThat(sentence.more()).startsWith("Some orders have to wait.");
    }

    @Test
    void failedOrdersAreCounted() {
        take(cluster.failOver());

        assertThat(take(cluster.failed("shop", 3).read("kitchen", 1)).more())
                .isEqualTo(COOKS + " Orders that waited too long and failed: 3.");
    }

    @Test
    void withoutAMajorityItAsksForARestart() {
        assertThat(take(cluster.kill(1).kill(2)).more())
                .endsWith("majority. Restart a broker (↻).");
        assertThat(take(cluster.kill(3)).more()).isEqualTo(WAITS + " Restart a broker (↻).");
    }

    @Test
    void aPhaseHasBothLinesWithoutPartitionNames() {
        Message about = Message.of("About %s.", Message.of("%s", "orders-0"));
        PhaseText phase = new PhaseText(about, Message.of("%s waits.", "orders-0"), Message.EMPTY);

        assertThat(answer.take(cluster.kill(1).now(), phase, ShownNames.NONE))
                .isEqualTo(new Sentence(Sentence.Kind.PHASE, "About orders.", "orders waits."));
    }
}
