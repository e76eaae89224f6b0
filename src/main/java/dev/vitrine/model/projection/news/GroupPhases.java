package dev.vitrine.model.projection.news;

import static dev.vitrine.model.projection.news.PhaseWords.joined;
import static dev.vitrine.model.projection.news.PhaseWords.limitMs;
import static dev.vitrine.model.projection.news.PhaseWords.name;
import static dev.vitrine.model.projection.news.PhaseWords.names;
import static dev.vitrine.model.projection.news.PhaseWords.partitions;
import static dev.vitrine.model.projection.news.PhaseWords.senders;

import static java.util.Objects.requireNonNull;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Move;
import dev.vitrine.model.projection.snapshot.Episode.Phase;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;

/// The sentences of a rebalance.
record GroupPhases(Episode episode, Phase phase, Snapshot now) {
    /// The maximum number of new partition owners that a sentence names.
    private static final int OWNERS_MAX = 3;

    /// One sentence for a rebalance that begins with this phase.
    Optional<Message> summary() {
        Message who = names(phase.actors());
        int count = phase.actors().size();
        String group = episode.group();
        return Optional.ofNullable(
                switch (phase.step()) {
                    case MEMBER_JOINS ->
                            Message.of(
                                    "%s {3$joins|join} the group %s, and {3$waits|wait} for an"
                                            + " assignment.",
                                    who, group, count);
                    case MEMBER_LEAVES ->
                            Message.of(
                                    "%s {3$leaves|leave} the group %s, so the group rebalances.",
                                    who, group, count);
                    case MEMBER_IS_MISSED ->
                            Message.of(
                                    isStatic()
                                            ? "%s {3$sends|send} no heartbeat. The group %s"
                                                    + " rebalances only if {3$it stays|they stay}"
                                                    + " away."
                                            : "%s {3$sends|send} no heartbeat, and the coordinator"
                                                    + " of %s waits.",
                                    who,
                                    group,
                                    count);
                    default -> null;
                });
    }

    private boolean isStatic() {
        return phase.detail() instanceof PhaseDetail.StaticMember;
    }

    PhaseText text() {
        Message who = names(phase.actors());
        int count = phase.actors().size();
        String group = episode.group();
        return switch (phase.step()) {
            case MEMBER_JOINS ->
                    new PhaseText(
                            Message.of(
                                    "%s {3$asks|ask} the coordinator to join the group %s.",
                                    who, group, count),
                            coordinator());
            case MEMBER_REJOINS ->
                    new PhaseText(
                            Message.of(
                                    "%s {2$asks|ask} the coordinator for another assignment.",
                                    who, count),
                            coordinator());
            case TOPIC_CHANGES -> topicChange();
            case MEMBER_LEAVES ->
                    new PhaseText(
                            Message.of(
                                    "%s {3$tells|tell} the coordinator that {3$it leaves|they"
                                            + " leave} the group %s.",
                                    who, group, count),
                            coordinator());
            case MEMBER_IS_MISSED ->
                    new PhaseText(
                            Message.of("The coordinator waits for a heartbeat from %s.", who),
                            Message.of(
                                    isStatic()
                                            ? "It keeps the place of a static member. The group"
                                                    + " rebalances only if the member stays away."
                                            : "A member that ends without leaving keeps its"
                                                    + " partitions until its session is over."));
            case MEMBER_IS_REMOVED ->
                    new PhaseText(
                            Message.of("The coordinator removes %s from the group %s.", who, group),
                            joined(
                                    Message.of(
                                            phase.why() instanceof Reason.RebalanceTimedOut
                                                    ? "The rebalance has waited for %s s."
                                                    : "No heartbeat has come for %s s.",
                                            Draft.seconds(limitMs(phase.why()))),
                                    Message.of("Nothing is sent to a removed member.")));
            case MEMBERS_LEARN ->
                    new PhaseText(
                            Message.of(
                                    "%s {2$learns|learn} that the group rebalances.", who, count),
                            joined(
                                    Message.of(
                                            "The coordinator says so in the answer to a"
                                                    + " heartbeat."),
                                    joinAgain()));
            case PLANNING -> planning();
            case REVOCATION -> revocation();
            case ASSIGNMENT -> assignment();
            case READING -> reading();
            default -> throw new IllegalArgumentException("no step of a group: " + phase.step());
        };
    }

    private static Message coordinator() {
        return Message.of(
                "The coordinator is the broker that keeps the list of the group's members.");
    }

    private Message joinAgain() {
        List<Subject> members = senders(phase.arrows(Arrow.Kind.JOIN));
        return members.isEmpty()
                ? Message.EMPTY
                : Message.of("%s {2$joins|join} again.", names(members), members.size());
    }

    /// The topic is the first actor. In a classic group, a member is the second.
    private PhaseText topicChange() {
        String topic = name(phase.actors().getFirst());
        return phase.actors().getLast() instanceof Subject.OfClient(String member)
                ? new PhaseText(
                        Message.of(
                                "%s finds in its metadata that the topic %s has changed.",
                                member, topic),
                        Message.of(
                                "In a classic group, the coordinator does not watch topics. By"
                                        + " default, a member asks every five minutes."))
                : new PhaseText(
                        Message.of("The coordinator notices that the topic %s has changed.", topic),
                        coordinator());
    }

    private PhaseText planning() {
        return phase.actors().getFirst() instanceof Subject.OfClient(String leader)
                ? new PhaseText(
                        Message.of(
                                "%s computes the assignment, and sends it to the coordinator.",
                                leader),
                        Message.of("In a classic group, one member does that for all."))
                : new PhaseText(
                        Message.of("The coordinator computes the assignment."),
                        Message.of(
                                "It tells each member in the answer to that member's next"
                                        + " heartbeat."));
    }

    private PhaseText revocation() {
        Message who = names(phase.actors());
        int count = phase.actors().size();
        if (now.isWatched()) {
            return new PhaseText(
                    Message.of("%s {3$gives|give} up %s.", who, partitions(phase.moves()), count),
                    Message.EMPTY);
        }
        return phase.isPartial()
                ? new PhaseText(
                        Message.of(
                                "%s {3$gives|give} up %s.", who, partitions(phase.moves()), count),
                        joined(
                                Message.of("The members go on reading their other partitions."),
                                joinAgain()))
                : new PhaseText(
                        Message.of(
                                "%s {2$gives|give} up all {2$its|their} partitions.", who, count),
                        joined(
                                Message.of("Nobody reads them until they are assigned again."),
                                joinAgain()));
    }

    private PhaseText assignment() {
        Map<Subject, List<Move>> moved =
                phase.moves().stream()
                        .filter(each -> !Objects.equals(each.from(), each.to()))
                        .collect(
                                Collectors.groupingBy(
                                        each -> requireNonNull(each.to()),
                                        LinkedHashMap::new,
                                        Collectors.toList()));
        Message owners =
                moved.isEmpty()
                        ? Message.of("No partition gets another owner.")
                        : moved.size() > OWNERS_MAX
                                ? Message.of("%s members get partitions.", moved.size())
                                : Message.join(
                                        " ",
                                        moved.entrySet().stream()
                                                .map(each ->
                                                        Message.of(
                                                                "%s gets %s.",
                                                                name(each.getKey()),
                                                                partitions(each.getValue())))
                                                .toList());
        if (phase.moves().isEmpty()) {
            return new PhaseText(owners, Message.EMPTY);
        }
        return new PhaseText(
                Message.of(
                        now.isWatched()
                                ? "The group has a new assignment."
                                : "The coordinator sends the assignment."),
                owners);
    }

    private PhaseText reading() {
        GroupView group = now.group(episode.group());
        Message rule =
                Message.of(
                        group != null && group.isShared()
                                ? "In a share group, several members read one partition."
                                : "In a group, only one member reads each partition.");
        Message result = standstill(phase).isEmpty() ? rule : standstill(phase);
        if (phase.actors().isEmpty()) {
            List<Subject> askers = senders(phase.arrows(Arrow.Kind.WHICH_OFFSETS));
            return new PhaseText(
                    askers.isEmpty()
                            ? Message.of("The members ask for the committed offsets.")
                            : Message.of(
                                    "%s {2$asks|ask} for the committed offsets.",
                                    names(askers), askers.size()),
                    result);
        }
        boolean continues = phase.moves().stream().allMatch(each -> each.from() != null);
        return new PhaseText(
                Message.of(
                        continues
                                ? "%s {2$continues|continue} at the committed offsets."
                                : "%s {2$begins|begin} to read.",
                        names(phase.actors()),
                        phase.actors().size()),
                result);
    }

    /// Empty unless the phase ends a rebalance in which partitions had no reader.
    static Message standstill(Phase phase) {
        if (!(phase.detail() instanceof PhaseDetail.Standstill(int partitions, long ms))) {
            return Message.EMPTY;
        }
        return ms < 1_000
                ? Message.of(
                        "%s {partition|partitions} stood still, for up to %s ms.", partitions, ms)
                : Message.of(
                        "%s {partition|partitions} stood still, for up to %s s.",
                        partitions, Draft.seconds(ms / 100 * 100));
    }
}
