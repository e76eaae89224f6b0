package dev.vitrine.model.projection.invariant;

import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.fold.SettingsFold;
import dev.vitrine.model.projection.snapshot.Copyable;
import dev.vitrine.model.projection.snapshot.InvariantResult;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Checks all invariants against each event.
public final class InvariantsFold implements Copyable {
    private final TopicIdentities identities = new TopicIdentities();
    private final Durability durability;
    private final QuorumDurability disks = new QuorumDurability();
    private final LogInvariants.Logs logs = new LogInvariants.Logs(identities);
    private final List<InvariantCheck> rules = new ArrayList<>();
    private List<InvariantResult> view = List.of();
    private boolean changed = true;
    private boolean inOrder = true;

    public InvariantsFold(SettingsFold settings) {
        durability = new Durability(identities, settings);
        rules.addAll(PartitionInvariants.all(identities, disks));
        rules.addAll(LogInvariants.all(logs, durability));
        rules.addAll(ClientInvariants.all(durability));
        rules.addAll(QuorumInvariants.all(disks));
        rules.addAll(TransactionInvariants.all());
    }

    public void apply(Event event) {
        if (event instanceof Event.RequestReceived || event instanceof Event.ResponseSent) {
            return;
        }
        if (event instanceof Event.SharePartitionLoaded
                && !(rules.getLast() instanceof OneHolder)) {
            // This invariant is listed only for a cluster with share groups.
            rules.add(new OneHolder());
            rules.getLast().checks(inOrder);
        }
        identities.accept(event);
        durability.accept(event);
        disks.accept(event);
        logs.accept(event);
        for (InvariantCheck check : rules) {
            check.accept(event);
        }
        changed = true;
    }

    /// Sets whether events are complete and in their true order.
    public void inOrder(boolean now) {
        if (now == inOrder) {
            return;
        }
        inOrder = now;
        rules.forEach(check -> {
            check.checks(now);
            check.leftOut();
        });
        logs.forgetHighWatermarks();
    }

    /// The first invariant that was violated, in list order; null while all hold.
    public @Nullable InvariantResult violated() {
        for (InvariantCheck check : rules) {
            if (check.isViolated()) {
                return check.view();
            }
        }
        return null;
    }

    public List<InvariantResult> view() {
        if (changed) {
            view = rules.stream().map(InvariantCheck::view).toList();
            changed = false;
        }
        return view;
    }
}
