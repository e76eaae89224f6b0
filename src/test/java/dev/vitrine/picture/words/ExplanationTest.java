package dev.vitrine.picture.words;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.model.projection.cause.CauseChain;
import dev.vitrine.model.projection.snapshot.ChangeEffect;
import dev.vitrine.model.projection.snapshot.ClusterChange;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.gallery.InsightExhibits;
import dev.vitrine.picture.words.Explanation.Line;
import dev.vitrine.support.text.Message;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;

final class ExplanationTest {
    private static final Snapshot FAILOVER = InsightExhibits.snapshotOf("failover");

    @Test
    void aChainNamesTheSettingAndEndsAtItsFirstCause() {
        CauseChain chain =
                CauseChain.ofLast(
                        FAILOVER.diagnostics().changes(), new Subject.OfPartition("orders", 1));
        List<Line> lines = Explanation.of(chain, FAILOVER).lines();

        assertThat(lines.getFirst().text()).startsWith("orders-1: broker 3 leads it");
        assertThat(lines.get(1).note()).contains("broker.session.timeout.ms = 1500");
        assertThat(lines.get(2))
                .returns("because broker 1 is killed", Line::text)
                .returns(true, Line::isRoot);
    }

    @ParameterizedTest
    @ValueSource(strings = {"failover", "no quorum", "refused", "loop", "without power"})
    void eachCauseIsSaidOnce(String run) {
        Snapshot now = InsightExhibits.snapshotOf(run);
        List<Subject> subjects = new ArrayList<>(List.of(new Subject.OfCluster()));
        now.nodes().forEach(each -> subjects.add(new Subject.OfNode(each.id())));
        now.clients().forEach(each -> subjects.add(new Subject.OfClient(each.name())));
        now.partitionsOfUsers().forEach(each -> subjects.add(Subject.of(each.id())));

        for (Subject subject : subjects) {
            assertThat(Explanation.of(subject, now).lines())
                    .filteredOn(line -> line.link() == null)
                    .extracting(
                            line -> line.text().replaceFirst("^((and )?because|Last change:) ", ""))
                    .as("%s", subject)
                    .doesNotHaveDuplicates();
        }
    }

    @Test
    void aLongChainLinksToItsEarlierCauses() {
        List<ClusterChange> changes =
                LongStream.range(0, 8)
                        .mapToObj(seq ->
                                new ClusterChange(
                                        seq,
                                        0,
                                        ClusterChange.Kind.CONFIG,
                                        Message.of("change %s", seq),
                                        Message.EMPTY,
                                        "",
                                        new Subject.OfCluster(),
                                        seq == 0 ? ClusterChange.ROOT : seq - 1,
                                        List.of(),
                                        ChangeEffect.NONE))
                        .toList();

        assertThat(
                        Explanation.of(CauseChain.of(changes, changes.getLast()), Snapshot.EMPTY)
                                .lines()
                                .getLast()
                                .link())
                .isEqualTo(new Link.ToCauses(2));
        assertThat(Explanation.of(CauseChain.of(changes, changes.get(2)), Snapshot.EMPTY).text())
                .isEqualTo("change 2\n  because change 1\n  because change 0");
    }

    @Test
    void whatNothingHasChangedHasNoLines() {
        assertThat(Explanation.of(new Subject.OfGroup("nobody"), FAILOVER).lines()).isEmpty();
    }
}
