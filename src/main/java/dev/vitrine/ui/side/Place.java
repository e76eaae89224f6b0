package dev.vitrine.ui.side;

import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.details.groups.OwnersPicture;
import dev.vitrine.picture.details.transactions.TransactionsPicture;
import dev.vitrine.picture.words.SubjectText;
import dev.vitrine.ui.model.QuorumTables;

import org.jspecify.annotations.Nullable;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/// A place that a lesson's `tab`, a stored setting or a command can open.
public enum Place {
    DETAILS(SideTab.DETAILS, "details", "why"),
    REPLICAS(SideTab.DETAILS, "microscope"),
    OWNERS(SideTab.DETAILS, "groups"),
    LEDGER(SideTab.DETAILS, "ledger"),
    TRANSACTIONS(SideTab.DETAILS, "transactions"),
    QUORUM(SideTab.DETAILS, "quorum"),
    CHECKS(SideTab.DETAILS, "checks"),
    METRICS(SideTab.DETAILS),
    ACCOUNT(SideTab.DETAILS),
    SETTINGS(SideTab.DETAILS),
    MESSAGES(SideTab.MESSAGES, "messages", "timeline", "wire"),
    RECORDS(SideTab.RECORDS, "records"),
    HISTORY(SideTab.HISTORY, "history", "story");

    public final SideTab tab;
    private final String names;

    Place(SideTab tab, String... names) {
        this.tab = tab;
        this.names = String.join(" ", names);
    }

    /// Empty for a name of something else, such as `charts`.
    public static Optional<Place> named(String name) {
        return Stream.of(values())
                .filter(each -> !name.isEmpty() && List.of(each.names.split(" ")).contains(name))
                .findFirst();
    }

    /// The subject whose details have this place: the selected one, if it has it.
    ///
    /// @return null for the cluster
    @Nullable Subject subjectFor(@Nullable Subject selected, Snapshot now) {
        return switch (this) {
            case REPLICAS ->
                    SubjectText.partitionOf(selected) != null ? selected : partition(selected, now);
            case OWNERS -> OwnersPicture.groupOf(selected, now) != null ? selected : group(now);
            case LEDGER ->
                    selected instanceof Subject.OfClient || selected instanceof Subject.OfGroup
                            ? selected
                            : null;
            case TRANSACTIONS -> TransactionsPicture.of(selected, now).isEmpty() ? null : selected;
            case QUORUM -> QuorumTables.isVoter(selected, now) ? selected : null;
            case CHECKS, METRICS -> null;
            case DETAILS, ACCOUNT, SETTINGS, MESSAGES, RECORDS, HISTORY -> selected;
        };
    }

    /// The partition that has lost most records, or else the first one.
    private static @Nullable Subject partition(@Nullable Subject selected, Snapshot now) {
        return now.partitionsOfUsers().stream()
                .filter(each ->
                        !(selected instanceof Subject.OfTopic(String topic))
                                || each.id().topic().equals(topic))
                .max(
                        Comparator.comparingLong(
                                each -> each.lost().stream().mapToLong(Range::size).sum()))
                .map(each -> Subject.of(each.id()))
                .orElse(selected);
    }

    /// The group with members that has rebalanced last.
    private static @Nullable Subject group(Snapshot now) {
        return now.groups().stream()
                .max(
                        Comparator.comparing((GroupView each) -> !each.members().isEmpty())
                                .thenComparingLong(each ->
                                        each.past().rebalances().isEmpty()
                                                ? GroupHistory.NEVER
                                                : each.past().rebalances().getLast().fromMs()))
                .map(each -> new Subject.OfGroup(each.name()))
                .orElse(null);
    }
}
