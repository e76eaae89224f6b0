package dev.vitrine.picture.gallery;

import dev.vitrine.engine.event.Reason;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Episode.Step;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.playback.Moment;
import dev.vitrine.picture.playback.Sentence;
import dev.vitrine.picture.scene.ShownPhase;

import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;

/// A frame in the middle of an episode that a seed chooses, for an [OrdinaryCluster].
final class OrdinaryPhase {
    private final Snapshot now;
    private final Random random;
    private final Episode.Mark mark;
    private final List<Subject> running;
    private final Subject authority;

    OrdinaryPhase(Snapshot now, long seed) {
        this.now = now;
        random = new Random(new SplittableRandom(seed).nextLong());
        mark = new Episode.Mark(now.counters().events(), now.atMs());
        running =
                now.nodes().stream()
                        .filter(Snapshot.NodeView::isUp)
                        .<Subject>map(each -> new Subject.OfNode(each.id()))
                        .toList();
        authority = any(running);
    }

    private <T> T any(List<T> all) {
        return all.get(random.nextInt(all.size()));
    }

    Frame frame() {
        Episode episode =
                now.groups().isEmpty() || random.nextBoolean()
                        ? failover()
                        : rebalance(any(now.groups()));
        return new Frame(
                0,
                now,
                new Moment(now, now.atMs(), null),
                List.of(),
                new ShownPhase(episode, 0, any(List.of(0.2, 0.6, 1.0)), true),
                null,
                Sentence.NONE,
                0,
                null);
    }

    private Episode failover() {
        Subject failed = new Subject.OfNode(any(now.nodes()).id());
        TopicPartition id = any(now.partitionsOfUsers()).id();
        Subject.OfNode leader = (Subject.OfNode) any(running);
        Subject partition = new Subject.OfPartition(id.topic(), id.partition());
        Arrow.Content news = Arrow.Content.of(partition, leader.node());
        Subject client = new Subject.OfClient(any(now.clients()).name());
        List<Subject> others = running.stream().filter(each -> !each.equals(authority)).toList();
        Step step = any(List.of(Step.NO_HEARTBEAT, Step.DECISION, Step.CLIENTS_FOLLOW));
        List<Arrow> arrows =
                switch (step) {
                    case NO_HEARTBEAT ->
                            others.stream()
                                    .filter(each -> !each.equals(failed))
                                    .map(each ->
                                            new Arrow(
                                                    Arrow.Kind.HEARTBEAT,
                                                    "BrokerHeartbeat",
                                                    each,
                                                    authority,
                                                    mark,
                                                    1,
                                                    Arrow.Content.NONE))
                                    .toList();
                    case DECISION ->
                            others.stream()
                                    .map(each ->
                                            new Arrow(
                                                    Arrow.Kind.DECISION,
                                                    "Fetch",
                                                    authority,
                                                    each,
                                                    mark,
                                                    1,
                                                    news))
                                    .toList();
                    default ->
                            List.of(
                                    new Arrow(
                                            Arrow.Kind.WHO_LEADS,
                                            "Metadata",
                                            client,
                                            leader,
                                            mark,
                                            1,
                                            Arrow.Content.NONE),
                                    new Arrow(
                                            Arrow.Kind.LEADER,
                                            "Metadata",
                                            leader,
                                            client,
                                            mark,
                                            1,
                                            news));
                };
        return episode(
                Episode.Kind.FAILOVER,
                failed,
                step,
                client,
                List.of(new Episode.Move(partition, failed, leader)),
                arrows);
    }

    private Episode rebalance(Snapshot.GroupView group) {
        Step step = any(List.of(Step.MEMBER_IS_MISSED, Step.MEMBER_IS_REMOVED, Step.PLANNING));
        Subject actor =
                step == Step.PLANNING
                        ? authority
                        : new Subject.OfClient(any(group.members()).clientId());
        return episode(
                Episode.Kind.REBALANCE,
                new Subject.OfGroup(group.name()),
                step,
                actor,
                List.of(),
                List.of());
    }

    private Episode episode(
            Episode.Kind kind,
            Subject subject,
            Step step,
            Subject actor,
            List<Episode.Move> moves,
            List<Arrow> arrows) {
        int node =
                subject instanceof Subject.OfGroup(String name)
                        ? now.group(name).coordinator()
                        : ((Subject.OfNode) authority).node();
        Episode.Phase phase =
                new Episode.Phase(
                        step,
                        mark,
                        mark,
                        node,
                        List.of(actor),
                        moves,
                        Reason.NONE,
                        false,
                        arrows,
                        PhaseDetail.NONE);
        return new Episode(0, kind, List.of(subject), List.of(phase), List.of(), null, 0, false);
    }
}
