package dev.vitrine.model.projection.fold;

import dev.vitrine.engine.event.Event;
import dev.vitrine.engine.event.Event.QuorumRole;
import dev.vitrine.engine.event.ReasonText;
import dev.vitrine.model.projection.snapshot.ConfigResource;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.QuorumStatus;
import dev.vitrine.model.projection.snapshot.QuorumStatus.Ballot;
import dev.vitrine.model.projection.snapshot.QuorumStatus.Member;
import dev.vitrine.model.projection.snapshot.SnapshotLimits;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.support.text.Message;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/// Tracks the metadata quorum: the roles, the log end offsets, the votes and the committed records.
public final class QuorumFold implements Copyable {
    private final Map<Integer, Member> members = new TreeMap<>();
    private final RingBuffer<Ballot> ballots = new RingBuffer<>(SnapshotLimits.BALLOTS_MAX);
    private final RingBuffer<QuorumStatus.Record> records =
            new RingBuffer<>(SnapshotLimits.METADATA_RECORDS_MAX);

    /// The subject of each node's last metadata event. The record that the node next reports as
    /// applied gets this subject.
    private final Map<Integer, Subject> changed = new TreeMap<>();

    private long furthest = QuorumStatus.UNKNOWN;
    private int leader = -1;
    private int epoch;
    private QuorumStatus view = QuorumStatus.EMPTY;
    private boolean dirty;

    public void apply(Event event) {
        switch (event) {
            case Event.NodeStarted e -> started(e);
            case Event.NodeEnded e -> ended(e);
            case Event.QuorumRoleTaken e -> roleTaken(e);
            case Event.VoteCast e ->
                    ballots.add(
                            new Ballot(
                                    e.atMs(),
                                    e.term(),
                                    e.node(),
                                    e.candidate(),
                                    e.preVote(),
                                    e.granted()));
            case Event.MetadataLogMoved e ->
                    change(
                            e.node(),
                            m ->
                                    with(
                                            m,
                                            e.logEndOffset(),
                                            e.highWatermark(),
                                            m.appliedOffset(),
                                            m.leaderKnows()));
            case Event.MetadataFollowerAdvanced e -> {
                if (e.node() == leader) {
                    change(
                            e.follower(),
                            m ->
                                    with(
                                            m,
                                            m.logEndOffset(),
                                            m.highWatermark(),
                                            m.appliedOffset(),
                                            e.logEndOffset()));
                }
            }
            case Event.MetadataApplied e -> applied(e);
            case Event.BrokerRegistered e -> about(e.node(), new Subject.OfNode(e.broker()));
            case Event.BrokerFencingChanged e -> about(e.node(), new Subject.OfNode(e.broker()));
            case Event.BrokerUnregistered e -> {
                about(e.node(), new Subject.OfNode(e.broker()));
                members.computeIfPresent(e.broker(), (_, m) -> m.voter() || m.up() ? m : null);
            }
            case Event.TopicCreated e -> about(e.node(), new Subject.OfTopic(e.topic()));
            case Event.TopicDeleted e -> about(e.node(), new Subject.OfTopic(e.topic()));
            case Event.PartitionChanged e ->
                    about(e.node(), new Subject.OfPartition(e.topic(), e.partition()));
            case Event.ConfigChanged e -> {
                if (ConfigResource.of(e) instanceof ConfigResource.OfTopic(String topic)) {
                    about(e.node(), new Subject.OfTopic(topic));
                }
            }
            default -> {
                return;
            }
        }
        dirty = true;
    }

    private void about(int node, Subject subject) {
        changed.put(node, subject);
    }

    private void started(Event.NodeStarted e) {
        members.put(
                e.node(),
                new Member(
                        e.node(),
                        e.controller(),
                        true,
                        e.controller() ? QuorumRole.UNATTACHED : QuorumRole.OBSERVER,
                        0,
                        Message.EMPTY,
                        QuorumStatus.UNKNOWN,
                        QuorumStatus.UNKNOWN,
                        QuorumStatus.UNKNOWN,
                        QuorumStatus.UNKNOWN));
    }

    /// The node keeps its log and loses its role.
    private void ended(Event.NodeEnded e) {
        change(
                e.node(),
                m ->
                        new Member(
                                m.node(),
                                m.voter(),
                                false,
                                m.voter() ? QuorumRole.UNATTACHED : QuorumRole.OBSERVER,
                                m.epoch(),
                                Message.EMPTY,
                                m.logEndOffset(),
                                m.highWatermark(),
                                m.appliedOffset(),
                                m.leaderKnows()));
        if (leader == e.node()) {
            leader = -1;
        }
        changed.remove(e.node());
    }

    private void roleTaken(Event.QuorumRoleTaken e) {
        change(
                e.node(),
                m ->
                        new Member(
                                m.node(),
                                m.voter(),
                                m.up(),
                                e.role(),
                                e.term(),
                                ReasonText.message(e.why()),
                                m.logEndOffset(),
                                m.highWatermark(),
                                m.appliedOffset(),
                                m.leaderKnows()));
        if (e.role() == QuorumRole.LEADER && e.term() >= epoch) {
            leader = e.node();
            epoch = e.term();
            members.replaceAll((_, m) ->
                    with(
                            m,
                            m.logEndOffset(),
                            m.highWatermark(),
                            m.appliedOffset(),
                            QuorumStatus.UNKNOWN));
        } else if (leader == e.node()) {
            leader = -1;
        }
    }

    private void applied(Event.MetadataApplied e) {
        change(
                e.node(),
                m -> with(m, m.logEndOffset(), m.highWatermark(), e.offset(), m.leaderKnows()));
        Subject about = changed.remove(e.node());
        if (e.offset() > furthest) {
            furthest = e.offset();
            records.add(
                    new QuorumStatus.Record(
                            e.offset(),
                            e.term(),
                            e.atMs(),
                            e.type(),
                            e.words(),
                            about == null ? new Subject.OfCluster() : about));
        }
    }

    private void change(int node, UnaryOperator<Member> by) {
        members.computeIfPresent(node, (_, member) -> by.apply(member));
    }

    private static Member with(Member m, long end, long high, long applied, long leaderKnows) {
        return new Member(
                m.node(),
                m.voter(),
                m.up(),
                m.role(),
                m.epoch(),
                m.why(),
                end,
                high,
                applied,
                leaderKnows);
    }

    public QuorumStatus view() {
        if (dirty) {
            List<Member> inOrder = new ArrayList<>();
            members.values().stream().filter(Member::voter).forEach(inOrder::add);
            members.values().stream().filter(m -> !m.voter()).forEach(inOrder::add);
            view = new QuorumStatus(leader, List.copyOf(inOrder), ballots.view(), records.view());
            dirty = false;
        }
        return view;
    }
}
