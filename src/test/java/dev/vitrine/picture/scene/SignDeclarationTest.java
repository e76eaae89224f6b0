package dev.vitrine.picture.scene;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.signs.Note;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// What the stage makes of the declaration of a sign.
final class SignDeclarationTest {
    private static final Snapshot CLUSTER = Stages.exhibit("healthy").snapshot();

    private static Reference to(Sign sign) {
        return Reference.to(sign, List.of(), null);
    }

    private static StageScene scene(Set<Term> terms, Sign... signs) {
        List<Reference> references = Stream.of(signs).map(SignDeclarationTest::to).toList();
        return new StageScene(
                CLUSTER,
                CLUSTER.atMs(),
                new StageOptions(true, terms, List.of(), references, null),
                List.of());
    }

    /// All terms but one that no sign needs. With all of them, a lesson would leave out the ports.
    private static StageScene referringTo(Sign... signs) {
        return scene(EnumSet.complementOf(EnumSet.of(Term.SALTING)), signs);
    }

    @Test
    void aTombstoneGetsARowWithCells() {
        assertThat(ReferencedRows.needsCells(to(Sign.TOMBSTONE))).isTrue();
        assertThat(new ReferencedRows(referringTo(Sign.TOMBSTONE)).withSigns()).isNotEmpty();
        assertThat(new ReferencedRows(referringTo(Sign.LEADER)).withSigns()).isEmpty();
    }

    @Test
    void lostRecordsGetALargeRowAndNeedNoCells() {
        assertThat(new ReferencedRows(referringTo(Sign.LOST)).withSigns()).isNotEmpty();
        assertThat(ReferencedRows.needsCells(to(Sign.LOST))).isFalse();
    }

    @Test
    void aRackKeepsTheColumnsOfTheBrokers() {
        assertThat(BrokerNeeds.needsBrokers(List.of(), List.of(to(Sign.RACK)), List.of())).isTrue();
        assertThat(BrokerNeeds.needsBrokers(List.of(), List.of(to(Sign.LAG)), List.of())).isFalse();
    }

    @Test
    void skippedRecordsBringTheFlagOfTheCommittedOffset() {
        assertThat(MarkRoom.FLAGS.above(referringTo(Sign.SKIPPED))).isPositive();
        assertThat(MarkRoom.FLAGS.above(referringTo(Sign.LEADER))).isZero();
    }

    @Test
    void theOrderOfReadingGetsRoomOnAConsumerOnly() {
        CardNeeds needs =
                new CardNeeds(
                        List.of(new CardNeeds.OfStep(List.of(to(Sign.ORDER)), List.of())),
                        Set.of());
        assertThat(needs.ofConsumer(ConsumerPlan.of("cook", "kitchen", "orders")))
                .isGreaterThan(100);
        assertThat(needs.ofProducer("shop")).isZero();
    }

    @ParameterizedTest
    @EnumSource(Sign.class)
    void aReferenceShowsASignOnceItsTermsAreExplained(Sign sign) {
        assertThat(referringTo(sign).shows(sign)).isTrue();
        assertThat(scene(Set.of(), sign).shows(sign))
                .isEqualTo(sign.declaration().terms().isEmpty());
    }

    @Test
    void aStepAboutSomethingElseShowsOnlyWhatIsAlwaysThereOrInTrouble() {
        StageScene other = referringTo(Sign.AUTO_CREATE);
        assertThat(List.of(Sign.READ, Sign.LOST)).allMatch(other::shows);
        assertThat(List.of(Sign.TOOK_OVER, Sign.POSITION, Sign.TOMBSTONE, Sign.LAG_CHART))
                .noneMatch(other::shows);
        assertThat(List.of(Sign.TOOK_OVER, Sign.POSITION)).allMatch(referringTo()::shows);
        assertThat(List.of(Sign.TOMBSTONE, Sign.LAG_CHART)).noneMatch(referringTo()::shows);
    }

    @Test
    void noReferenceMeansWordsThatAreNoSign() {
        Subject replica = new Subject.OfReplica("orders", 0, 1);
        List<DrawnElement> all =
                List.of(
                        Note.of(
                                        "end",
                                        Note.Look.QUIET,
                                        SignMeaning.ofWords(Colour.MUTED, replica),
                                        "empty")
                                .element("empty", new Box(0, 0, 40, 20)));
        assertThat(ReferencedElements.of(to(Sign.NOTE), all).elements()).isEmpty();
        assertThat(ReferencedElements.ofThing(replica, all)).isEmpty();
    }

    @Test
    void theAdviceSaysWhereASignStandsAndBlamesNoThinRow() {
        List<DrawnElement> thin =
                List.of(
                        new DrawnElement(
                                "replica",
                                DrawnElement.Role.REPLICA,
                                "",
                                "",
                                "",
                                new Box(0, 0, 90, 16)));
        assertThat(ReferencedElements.of(to(Sign.REMAINDER), thin).advice(thin))
                .contains("on a producer's card")
                .doesNotContain("thin row");
        assertThat(ReferencedElements.of(to(Sign.START), thin).advice(thin))
                .contains("\"auto.offset.reset\"");
        assertThat(ReferencedElements.of(to(Sign.TOMBSTONE), thin).advice(thin))
                .contains("thin row");
    }
}
