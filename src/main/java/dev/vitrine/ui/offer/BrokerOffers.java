package dev.vitrine.ui.offer;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.LinkEnd;
import dev.vitrine.model.fault.Links;
import dev.vitrine.model.fault.NodeFaults;
import dev.vitrine.model.projection.snapshot.Obstacles;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeState;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.ui.offer.Offer.Change;
import dev.vitrine.ui.offer.Offer.Faults;
import dev.vitrine.ui.offer.Offer.Page;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// Builds the offers for a node: for its process, its network, its machine and its disk.
record BrokerOffers(Snapshot now, NodeView node) {
    List<Offer> all() {
        List<Offer> all = new ArrayList<>(process());
        all.add(Offer.of("network", say("Network"), network()));
        all.add(
                Offer.of(
                        "machine",
                        say("Machine"),
                        List.of(
                                Offer.of(
                                                "lose-power",
                                                say("Lose power"),
                                                new Fault.Kill(node.id(), true))
                                        .unless(!node.isUp(), say("It is already down.")),
                                Offer.of("clock", say("Clock…"), Page.CLOCK))));
        all.add(Offer.of("disk", say("Disk"), disk()));
        if (node.broker()) {
            all.add(lead());
            all.add(
                    Offer.of(
                            "replicas",
                            say("Replicas"),
                            new BrokerReplicaOffers(now, node.id()).all()));
            all.add(
                    Offer.of(
                                    "remove",
                                    say("Remove…"),
                                    Change.once(
                                            new Action.RemoveBroker(node.id()),
                                            say(
                                                    "Broker %s is removed, but you can add a new"
                                                            + " one.",
                                                    node.id())))
                            .asking(
                                    say(
                                            "If it has replicas, they move to the other brokers."
                                                    + " You can't undo this."))
                            .unless(
                                    node.controller(),
                                    say(
                                            "This broker is also a controller, and the controllers"
                                                + " cannot change. You can remove a broker that you"
                                                + " have added.")));
        }
        return all;
    }

    private List<Offer> process() {
        int id = node.id();
        if (!node.isUp()) {
            return List.of(Offer.of(Offer.RESTART, say("Restart"), new Fault.Restart(id)));
        }
        boolean isStopping = node.state() == NodeState.STOPPING;
        boolean isPaused = node.state() == NodeState.PAUSED;
        String stopping = say("It is already stopping.");
        return List.of(
                Offer.of(Offer.KILL, say("Kill"), new Fault.Kill(id, false)),
                Offer.of("stop", say("Stop"), new Fault.Stop(id))
                        .unless(isStopping, stopping)
                        .unless(
                                isPaused,
                                say(
                                        "A paused broker can't react to a stop request. Resume it"
                                                + " first.")),
                isPaused
                        ? Offer.of(Offer.RESUME, say("Resume"), new Fault.Resume(id))
                        : Offer.of(Offer.PAUSE, say("Pause"), new Fault.Pause(id))
                                .unless(isStopping, stopping));
    }

    private List<Offer> network() {
        LinkEnd own = LinkEnd.of(node.id());
        Obstacles obstacles = now.diagnostics().obstacles();
        List<Fault> cuts =
                now.nodes().stream()
                        .filter(each -> each.id() != node.id())
                        .<Fault>map(each -> new Fault.Cut(own, LinkEnd.of(each.id()), false))
                        .toList();
        Fault.Heal heal = new Fault.Heal(own, LinkEnd.ANY);
        boolean isCut = now.isCutOff(node.id());
        String already = say("It is already cut off.");
        return List.of(
                Offer.of(
                                "cut-from-brokers",
                                now.nodes().stream()
                                                .allMatch(each ->
                                                        each.broker() || each.id() == node.id())
                                        ? say("Cut off from the brokers")
                                        : say("Cut off from brokers and controllers"),
                                new Faults(cuts))
                        .noting(say("Clients still reach it."))
                        .unless(cuts.isEmpty(), say("There is no other broker."))
                        .unless(isCut, already),
                Offer.of(
                                "cut-from-all",
                                say("Cut off from everybody"),
                                new Fault.Cut(own, LinkEnd.ANY, false))
                        .unless(isCut && obstacles.isCut(own, LinkEnd.CLIENTS), already),
                Offer.of("reconnect", say("Reconnect"), heal)
                        .unless(
                                obstacles.linkFaults().stream()
                                        .noneMatch(each ->
                                                Links.CLEAR
                                                        .with(each.fault())
                                                        .with(heal)
                                                        .equals(Links.CLEAR)),
                                say("It is not cut off.")));
    }

    private List<Offer> disk() {
        int id = node.id();
        NodeFaults faults = node.faults();
        boolean hasRecords =
                now.partitions().stream()
                        .flatMap(each -> Stream.ofNullable(each.log(id)))
                        .anyMatch(log -> log.logEndOffset() > log.logStartOffset());
        return List.of(
                Offer.of(
                        "slow-writes",
                        say("Slow: %s ms per write", Offers.SLOW_DISK_MS),
                        new Fault.SlowDisk(id, Offers.SLOW_DISK_MS)),
                Offer.of("slow", say("Slow…"), Page.SLOW_DISK),
                Offer.of("fill", say("Fill"), new Fault.FullDisk(id))
                        .unless(faults.diskFull(), say("It is already full.")),
                Offer.of("repair", say("Repair"), new Fault.MendDisk(id))
                        .unless(
                                !faults.diskNeedsMending(),
                                say("The disk is neither slow nor full.")),
                Offer.of("corrupt", say("Corrupt…"), Page.CORRUPT)
                        .unless(!hasRecords, say("It has no records.")),
                Offer.of("wipe", say("Wipe…"), new Fault.Wipe(id))
                        .asking(
                                say(
                                        "It loses all stored data. You can't undo this. After a"
                                                + " restart, it copies its logs from the other"
                                                + " replicas."))
                        .unless(faults.wiped(), say("It is already empty."))
                        .unless(node.isUp(), say("It is running. Kill or stop it first.")));
    }

    private Offer lead() {
        List<Change> elections =
                now.partitionsOfUsers().stream()
                        .filter(each ->
                                each.preferredLeader() == node.id()
                                        && !each.isOffline()
                                        && each.leader() != node.id()
                                        && each.isr().contains(node.id()))
                        .map(each -> new PartitionOffers(now, each).election(node.id()))
                        .toList();
        return Offer.of(
                        "lead-again",
                        say("Let it lead"),
                        Change.of(
                                elections.stream().flatMap(it -> it.actions().stream()).toList(),
                                elections.stream().flatMap(it -> it.back().stream()).toList()))
                .unless(!node.isUp(), say("Broker %s is down.", node.id()))
                .unless(
                        elections.isEmpty(),
                        say("It leads each partition that prefers it and in which it is in sync."));
    }
}
