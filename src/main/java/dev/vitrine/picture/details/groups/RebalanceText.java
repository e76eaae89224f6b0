package dev.vitrine.picture.details.groups;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.GroupHistory;
import dev.vitrine.model.projection.snapshot.GroupHistory.Rebalance;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.support.text.Texts;

/// Describes the rebalances of a group.
public final class RebalanceText {
    private static final double TENTH_MS = 100;

    private RebalanceText() {}

    /// Describes a rebalance for a tooltip: its generation, its duration, the partitions taken from
    /// their owners, the time without an owner, and the request counts.
    public static String of(
            Rebalance rebalance, GroupHistory past, long nowMs, GroupProtocol protocol) {
        boolean classic = protocol == GroupProtocol.CLASSIC;
        long until = rebalance.isOpen() ? nowMs : rebalance.toMs();
        String asked =
                classic
                        ? say(
                                "JoinGroup ×%s, SyncGroup ×%s",
                                rebalance.joinGroups(), rebalance.syncGroups())
                        : say(
                                "JoinGroup ×%s, ConsumerGroupHeartbeat ×%s",
                                rebalance.joinGroups(), rebalance.heartbeats());
        return say(
                classic
                        ? "generation %s: %s; partitions taken from their owners: %s; without an"
                                + " owner: %s s in total; %s"
                        : "epoch %s: %s; partitions taken from their owners: %s; without an owner:"
                                + " %s s in total; %s",
                rebalance.generation(),
                say(
                        rebalance.isOpen() ? "running for %s" : "took %s",
                        NumberFormats.duration(until - rebalance.fromMs())),
                rebalance.lost(),
                seconds(past.unownedMs(rebalance, nowMs)),
                asked);
    }

    /// Formats a duration as seconds with one decimal: `3.2`.
    public static String seconds(long ms) {
        long tenths = Math.round(ms / TENTH_MS);
        return NumberFormats.grouped(tenths / 10) + Texts.decimalPoint() + tenths % 10;
    }
}
