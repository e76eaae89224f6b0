package dev.vitrine.model.projection.cause;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.fold.OffsetsTopic;
import dev.vitrine.model.projection.snapshot.ClusterChange;

import org.junit.jupiter.api.Test;

import java.util.List;
import java.util.Map;

final class GroupCausesTest {
    private final Projector projector = new Projector();

    private List<String> changes() {
        return projector.snapshot().diagnostics().changes().stream()
                .map(ClusterChange::text)
                .toList();
    }

    @Test
    void aFormerCoordinatorRemovesNoMember() {
        projector.apply(new Event.TopicCreated(1, 1, OffsetsTopic.NAME, "id", Map.of()));
        projector.apply(
                new Event.PartitionChanged(
                        1, 1, OffsetsTopic.NAME, 0, List.of(2, 3), List.of(3), 3, 1, 1));
        projector.apply(new Event.GroupMemberJoined(3, 2, "kitchen", "cook-1", "cook", ""));

        projector.apply(
                new Event.GroupMemberLeft(
                        2,
                        3,
                        "kitchen",
                        "cook-1",
                        new Reason.MemberSessionTimedOut("session.timeout.ms", 4_500)));

        assertThat(changes()).containsExactly("cook joins group kitchen");
    }

    @Test
    void deletingAGroupThatNeverHadMembersIsAChange() {
        projector.apply(new Event.GroupDeleted(1, 1, "billing", new Reason.DeletionRequested()));

        assertThat(changes()).containsExactly("group billing is deleted");
    }
}
