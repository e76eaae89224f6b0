package dev.vitrine.picture.gallery;

import static dev.vitrine.engine.event.DeliveryState.ACKNOWLEDGED;
import static dev.vitrine.engine.event.DeliveryState.ACQUIRED;
import static dev.vitrine.engine.event.DeliveryState.ARCHIVED;
import static dev.vitrine.engine.event.DeliveryState.AVAILABLE;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.ShareChange;
import dev.vitrine.engine.event.ShareRange;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.fold.ShareSpans;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.Stages;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.words.Explanation;
import dev.vitrine.ui.model.Forms;
import dev.vitrine.ui.model.GroupTables;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import java.util.List;

/// Of six records ann holds the first three, and bob the fourth.
final class ShareGroupSignsTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final Subject KITCHEN = new Subject.OfGroup("kitchen");

    private final ClusterScript script = new ClusterScript();
    private final Event.GroupMember ann = ClusterScript.member("ann", "orders", 0);
    private final Event.GroupMember bob = ClusterScript.member("bob", "orders", 0);

    @BeforeEach
    void twoHolders() {
        script.nodes(1);
        script.topic("orders", List.of(List.of(1)));
        script.grow("orders", 0, 6);
        script.consumer("ann", "orders", "kitchen");
        script.consumer("bob", "orders", "kitchen");
        script.group(1, "kitchen", "share", "Stable", 2, "simple", List.of(ann, bob));
        script.emit(
                new Event.SharePartitionLoaded(
                        1, script.nowMs(), "kitchen", "orders", 0, 0, 0, List.of()));
        change(ann, ShareChange.ACQUIRED, new ShareRange(0, 2, ACQUIRED, 1), 0);
        change(bob, ShareChange.ACQUIRED, new ShareRange(3, 3, ACQUIRED, 1), 0);
    }

    private void change(
            Event.GroupMember member, ShareChange change, ShareRange range, long start) {
        script.emit(
                new Event.ShareRecordsChanged(
                        1,
                        script.nowMs(),
                        "kitchen",
                        "orders",
                        0,
                        0,
                        change,
                        member.memberId(),
                        List.of(range),
                        script.nowMs() + 30_000,
                        start));
    }

    private GroupView group() {
        return script.snapshot().groups().getFirst();
    }

    private List<String> spans() {
        return group().shares().of(ORDERS).spans().stream()
                .map(span -> span.offsets() + " " + span.message())
                .toList();
    }

    @Test
    void recordInTheMiddleIsDoneAloneAndLowersTheLag() {
        change(ann, ShareChange.ACCEPTED, new ShareRange(1, 1, ACKNOWLEDGED, 1), 0);

        assertThat(spans())
                .containsExactly(
                        "0 locked for ann",
                        "1 accepted by ann",
                        "2 locked for ann",
                        "3 locked for bob");
        assertThat(group().totalLag()).isEqualTo(5);
    }

    @Test
    void partitionHasNoOwnerAndARecordOnlyOneHolder() {
        assertThat(group().past().open()).isEmpty();
        assertThat(script.snapshot().diagnostics().violated()).isZero();

        change(bob, ShareChange.ACQUIRED, new ShareRange(2, 2, ACQUIRED, 2), 0);

        assertThat(script.snapshot().diagnostics().violated()).isOne();
    }

    @Test
    void locksEndWithTheirLeader() {
        change(bob, ShareChange.RELEASED, new ShareRange(3, 3, AVAILABLE, 1), 0);
        change(ann, ShareChange.ACQUIRED, new ShareRange(3, 3, ACQUIRED, 2), 0);
        script.end(1, Event.Ending.KILLED);

        assertThat(spans()).containsExactly("3 free");
    }

    @Test
    void memberThatHasLeftKeepsItsName() {
        script.group(1, "kitchen", "share", "Stable", 3, "simple", List.of(ann));
        change(bob, ShareChange.LOCK_EXPIRED, new ShareRange(3, 3, ARCHIVED, 5), 0);

        assertThat(spans()).endsWith("3 archived at the delivery limit: the lock of bob expired");
    }

    @Test
    void onlyTheNewestFinishedRecordsAreKept() {
        for (int at = 0; at < 2 * ShareSpans.DONE_MAX; at++) {
            change(ann, ShareChange.ACCEPTED, new ShareRange(at, at, ACKNOWLEDGED, 1), at + 1);
        }

        assertThat(spans()).hasSize(ShareSpans.DONE_MAX);
    }

    @Test
    void stageAndViewsNameTheHolders() {
        DrawnTexts texts = new DrawnTexts(script);
        StageLayout stage = Stages.detailed(ZoomLevel.RECORDS);
        stage.setContents(new CannedRecords());

        assertThat(texts.of(stage, null))
                .contains("locked for ann", "locked for bob", "delivery 1");
        Snapshot now = script.snapshot();
        assertThat(new GroupTables(now.group("kitchen"), now.atMs()).all().getFirst().rows())
                .anyMatch(row ->
                        row.subList(0, 2).equals(List.of("orders-0", "0–2"))
                                && row.getLast().startsWith("locked for ann"));
        assertThat(Explanation.of(KITCHEN, now).text()).contains("bob holds offset 3");
    }

    @Test
    void formOffersAMemberThatCanJoin() {
        assertThat(Forms.Consumer.suggested(script.snapshot()).protocol()).isEqualTo("share");
        assertThat(new Forms.Consumer("cem", "kitchen", "orders").rejection(script.snapshot()))
                .isPresent();
    }
}
