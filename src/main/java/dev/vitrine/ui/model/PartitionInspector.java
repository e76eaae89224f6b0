package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.snapshot.PartitionPast;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.model.projection.wait.Majority;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.Detail;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Describes a partition.
record PartitionInspector(Snapshot snapshot) {
    static final String MIN_IN_SYNC = "min.insync.replicas";

    @Nullable Inspection of(String topic, int partition) {
        PartitionView view = snapshot.partition(topic, partition);
        if (view == null) {
            return null;
        }
        List<Detail> details = new ArrayList<>();
        details.add(leader(view).ofBrokers());
        details.add(inSync(view).ofBrokers());
        if (!view.elr().isEmpty()) {
            details.add(
                    Detail.of(
                                    say("Eligible"),
                                    Inspector.joined(view.elr()),
                                    say("not in sync, but may lead"))
                            .ofBrokers());
        }
        if (view.preferredLeader() != view.leader()) {
            details.add(
                    Detail.of(say("Preferred"), Integer.toString(view.preferredLeader()))
                            .ofBrokers());
        }
        details.add(
                Detail.of(
                        say("High watermark"),
                        NumberFormats.grouped(view.highWatermark()),
                        say("on all in-sync replicas")));
        details.add(Detail.of(say("Log end"), NumberFormats.grouped(view.logEnd())));
        if (view.batches() > 0) {
            details.add(
                    Detail.of(
                            say("Batches"),
                            NumberFormats.grouped(view.batches()),
                            view.suppressedBatches() == 0
                                    ? ""
                                    : say(
                                            "%s {duplicate|duplicates} ignored",
                                            NumberFormats.grouped(view.suppressedBatches()))));
        }
        int minimum = SettingsFold.minInSyncOf(snapshot, view);
        details.add(
                new Detail(
                        say("Min in-sync"),
                        say("%s of %s", minimum, view.replicas().size()),
                        view.isr().size() < minimum ? say("acks=all is rejected") : "",
                        Severity.BAD));
        long lost = view.lost().stream().mapToLong(Range::size).sum();
        if (lost > 0) {
            details.add(
                    new Detail(
                            say("Lost"),
                            NumberFormats.grouped(lost),
                            say("although acknowledged"),
                            Severity.BAD));
        }
        return new Inspection(say("partition"), view.id().toString(), details, view, List.of());
    }

    private Detail leader(PartitionView view) {
        PartitionPast.Election change = view.past().election();
        String more = say("epoch %s", view.leaderEpoch());
        if (change != null) {
            String was = change.before() < 0 ? say("none") : Integer.toString(change.before());
            more =
                    (change.before() == view.leader() ? "" : say("was %s", was) + ", ")
                            + say("epoch %s → %s", change.epochBefore(), view.leaderEpoch());
        }
        return view.isOffline()
                ? new Detail(say("Leader"), say("none"), more, Severity.BAD)
                : Detail.of(say("Leader"), Integer.toString(view.leader()), more);
    }

    private Detail inSync(PartitionView view) {
        List<String> missing = new ArrayList<>();
        for (int replica : view.replicas()) {
            if (!view.isr().contains(replica)) {
                NodeView node = snapshot.node(replica);
                boolean offline = node != null && !node.isUp();
                missing.add(say(offline ? "%s offline" : "%s behind", replica));
            }
        }
        return new Detail(
                say("In-sync"),
                view.isr().isEmpty() ? say("none") : Inspector.joined(view.isr()),
                Majority.of(snapshot).isLost()
                        ? say("ISR out of date")
                        : String.join(", ", missing),
                Severity.BAD);
    }
}
