package dev.vitrine.picture.messages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.gallery.Exhibits;
import dev.vitrine.picture.gallery.TrafficExhibits;
import dev.vitrine.picture.messages.Sequence.Sent;
import dev.vitrine.picture.messages.TrafficSequence.Filter;
import dev.vitrine.support.text.Mermaid;

import org.junit.jupiter.api.Test;

import java.util.List;

final class TrafficSequenceTest {
    private static final Subject ALL = new Subject.OfCluster();
    private static final Snapshot FAILOVER = Exhibits.named("messages-failover").snapshot();

    private static Sequence list(Snapshot now, Subject about, Filter filter) {
        return new TrafficSequence(now, about, filter, ShownNames.NONE).list();
    }

    private static List<Sent> sent(Subject about, Filter filter) {
        return list(FAILOVER, about, filter).rows().stream()
                .filter(Sent.class::isInstance)
                .map(Sent.class::cast)
                .toList();
    }

    @Test
    void routineMessagesAreCountedUntilAllAreShown() {
        assertThat(list(FAILOVER, ALL, Filter.NONE).note())
                .startsWith("Heartbeats and empty fetches: ");
        assertThat(sent(ALL, Filter.NONE)).noneMatch(each -> each.term().contains("Heartbeat"));
        assertThat(sent(ALL, new Filter("", false, true, 0)))
                .anyMatch(each -> each.term().contains("Heartbeat"));
    }

    @Test
    void aClientHasOnlyItsOwnMessages() {
        Subject checkout = new Subject.OfClient("checkout");

        assertThat(sent(checkout, Filter.NONE))
                .isNotEmpty()
                .flatMap(Sent::legs)
                .allMatch(leg -> leg.from().equals(checkout) || leg.to().equals(checkout));
    }

    @Test
    void theFilterKnowsApisAndErrors() {
        assertThat(sent(ALL, new Filter("PRODUCE not_leader", false, false, 0)))
                .extracting(Sent::words)
                .containsExactly(
                        "store these records: orders-0 ×3", "refused: NOT_LEADER_OR_FOLLOWER");
        assertThat(sent(ALL, new Filter("produce", true, false, 0)))
                .extracting(Sent::form)
                .containsExactly(Arrow.Form.FAILED, Arrow.Form.REQUEST, Arrow.Form.ANSWER);
    }

    @Test
    void mermaidHasALimitAndSaysWhatIsLeftOut() {
        Sequence crowded = list(TrafficExhibits.crowded(), ALL, Filter.NONE);
        int older = crowded.rows().size() - SequenceText.MERMAID_ROWS_MAX;

        assertThat(new SequenceText(crowded).mermaid().lines())
                .hasSize(2 + crowded.actors().size() + SequenceText.MERMAID_ROWS_MAX)
                .anyMatch(line -> line.endsWith(older + " older"));
    }

    @Test
    void namesThatMermaidWouldTripOverAreEscaped() {
        Subject odd = new Subject.OfClient("a;b\nend #1");
        Sequence sequence =
                Sequence.of(
                        "",
                        List.of(new Sequence.Mark(-1, odd, "x;y", "", false)),
                        "",
                        Snapshot.EMPTY,
                        ShownNames.NONE);

        assertThat(new SequenceText(sequence).mermaid().lines())
                .containsExactly(
                        "sequenceDiagram",
                        "    participant p0 as " + Mermaid.escaped("a;b\nend #1"),
                        "    Note over p0: " + Mermaid.escaped("x;y"));
    }
}
