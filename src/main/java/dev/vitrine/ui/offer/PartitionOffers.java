package dev.vitrine.ui.offer;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.ui.model.NumberInput;
import dev.vitrine.ui.offer.Offer.Change;
import dev.vitrine.ui.offer.Offer.Faults;
import dev.vitrine.ui.offer.Offer.Page;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Builds the offers for a partition, and for each of its replicas.
record PartitionOffers(Snapshot now, PartitionView partition) {
    /// The initial value of a move's throttle, in bytes a second.
    private static final int FIRST_THROTTLE = 1_000;

    List<Offer> all() {
        List<Offer> all = new ArrayList<>();
        all.add(
                Offer.of(
                        "leader",
                        say("Leader"),
                        partition.replicas().stream()
                                .sorted()
                                .map(node -> lead("leader-" + node, say("Broker %s", node), node))
                                .toList()));
        all.addAll(records());
        all.add(
                Offer.of(
                        "show-replicas",
                        say("Show its replicas one below the other"),
                        Page.REPLICAS));
        return all;
    }

    List<Offer> ofReplica(int node) {
        if (!partition.replicas().contains(node)) {
            return records();
        }
        List<Offer> moves =
                now.nodes().stream()
                        .filter(each -> each.broker() && !partition.replicas().contains(each.id()))
                        .flatMap(each ->
                                Stream.of(move(node, each.id()), throttledMove(node, each.id())))
                        .toList();
        return Stream.concat(
                        Stream.of(
                                lead("lead", say("Make it the leader"), node),
                                Offer.of("move", say("Move it"), moves)
                                        .unless(
                                                moves.isEmpty(),
                                                say(
                                                        "Each broker has a replica of %s. Add a"
                                                                + " broker first.",
                                                        partition.id())),
                                copying(node)),
                        records().stream())
                .toList();
    }

    private List<Offer> records() {
        TopicView topic = now.topic(partition.id().topic());
        return List.of(
                TopicOffers.send(topic == null || topic.internal()),
                Offer.of("search", say("Search…"), Page.SEARCH),
                Offer.of("show-records", say("Show its records"), Page.RECORDS));
    }

    private Offer lead(String id, String text, int node) {
        Offer offer =
                Offer.of(id, text, election(node))
                        .unless(!now.isUp(node), say("Broker %s is down.", node))
                        .unlessPresent(
                                partition.leader() == node, say("Broker %s is the leader.", node))
                        .unless(isMoving(partition), moving());
        return partition.isOffline()
                ? offer.asking(
                        say(
                                "This is an unclean election. The records that this replica lacks"
                                        + " are lost."))
                : offer.unless(
                                !partition.isr().contains(node),
                                say("Broker %s is not in sync.", node))
                        .noting(say("Kafka elects the first broker in the list of replicas."));
    }

    Change election(int node) {
        List<Action> actions = new ArrayList<>();
        if (partition.preferredLeader() != node) {
            actions.add(preferring(node));
        }
        actions.add(new Action.Elect(partition.id(), partition.isOffline()));
        if (partition.isOffline()) {
            return new Change(actions, List.of(), say("An unclean election is final."));
        }
        List<Action> back =
                new ArrayList<>(
                        List.of(
                                preferring(partition.leader()),
                                new Action.Elect(partition.id(), false)));
        if (partition.preferredLeader() != partition.leader()) {
            back.add(restoreAssignment(partition));
        }
        return Change.of(actions, back);
    }

    private Action preferring(int node) {
        return new Action.Reassign(
                partition.id(),
                Stream.concat(Stream.of(node), partition.replicas().stream()).distinct().toList());
    }

    static Action restoreAssignment(PartitionView partition) {
        return new Action.Reassign(partition.id(), partition.replicas());
    }

    static boolean isMoving(PartitionView partition) {
        return !partition.adding().isEmpty() || !partition.removing().isEmpty();
    }

    static String moving() {
        return say("Replicas are still being moved.");
    }

    Offer move(int from, int to) {
        return ifMovable(
                Offer.of(
                        "move-" + to,
                        say("To broker %s", to),
                        moving(from, to, Action.Reassign.NO_THROTTLE)),
                to);
    }

    private Offer throttledMove(int from, int to) {
        NumberInput rate = NumberInput.ofCount(1, Integer.MAX_VALUE);
        Offer.Input input =
                new Offer.Input(
                        say("Bytes a second"),
                        Integer.toString(FIRST_THROTTLE),
                        text -> moving(from, to, rate.read(text).intValueExact()));
        return ifMovable(
                        Offer.of(
                                "move-throttled-" + to,
                                say("To broker %s, with a throttle…", to),
                                input),
                        to)
                .noting(
                        say(
                                "A throttle works between two fetches. One fetch brings up to"
                                        + " replica.fetch.max.bytes, which is 1 MB by default."));
    }

    private Change moving(int from, int to, int throttle) {
        List<Integer> replicas =
                partition.replicas().stream().map(each -> each == from ? to : each).toList();
        return Change.of(
                new Action.Reassign(partition.id(), replicas, throttle),
                restoreAssignment(partition));
    }

    private Offer ifMovable(Offer move, int to) {
        return move.unless(
                        partition.replicas().contains(to),
                        say("Broker %s already has a replica of %s.", to, partition.id()))
                .unless(!now.isUp(to), say("Broker %s is down.", to))
                .unless(isMoving(partition), moving())
                .unless(partition.isOffline(), noLeader());
    }

    private String noLeader() {
        return say("%s has no leader.", partition.id());
    }

    /// The routes on which a fault holds this follower's fetches, for this partition or for all
    /// partitions.
    List<Route> heldCopies(int node) {
        return now.diagnostics().obstacles().linkFaults().stream()
                .flatMap(each ->
                        each.fault() instanceof Fault.Hold(Route route)
                                ? Stream.of(route)
                                : Stream.empty())
                .filter(route ->
                        route.equals(
                                        Route.ofFollowerFetches(
                                                node, route.to().node(), partition.id().toString()))
                                || route.equals(
                                        Route.ofFollowerFetches(node, route.to().node(), "")))
                .toList();
    }

    private Offer copying(int node) {
        List<Route> held = heldCopies(node);
        if (!held.isEmpty()) {
            Offer resume =
                    Offer.of(
                            "resume-copying",
                            say("Resume its copying"),
                            new Faults(held.stream().<Fault>map(Fault.Release::new).toList()));
            return held.stream().anyMatch(route -> route.partition().isEmpty())
                    ? resume.noting(say("The hold has other partitions, too. They go on as well."))
                    : resume;
        }
        return Offer.of(
                        "stop-copying",
                        say("Stop its copying"),
                        new Fault.Hold(
                                Route.ofFollowerFetches(
                                        node, partition.leader(), partition.id().toString())))
                .noting(
                        say(
                                "Broker %s copies no more of %s from broker %s. Other partitions go"
                                        + " on.",
                                node, partition.id(), partition.leader()))
                .unless(partition.isOffline(), noLeader())
                .unless(partition.leader() == node, say("Broker %s is the leader.", node))
                .unless(!now.isUp(node), say("Broker %s is down.", node));
    }
}
