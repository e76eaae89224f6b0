package dev.vitrine.presenter;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Incident;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.NumberFormats;

/// Describes an incident in a short label: `kitchen: 5 rebalances in 30 s`.
public final class IncidentText {
    /// A longer group name ends in an ellipsis.
    private static final int NAME_CHARS_MAX = 24;

    private IncidentText() {}

    public static String of(Incident incident) {
        long count = incident.count();
        return switch (incident.kind()) {
            case BROKERS_DOWN -> say("%s {broker|brokers} down", NumberFormats.grouped(count));
            case LEADERLESS ->
                    say("%s {partition|partitions} without a leader", NumberFormats.grouped(count));
            case UNDER_REPLICATED ->
                    say("%s {partition|partitions} not in sync", NumberFormats.grouped(count));
            case REBALANCE_LOOP ->
                    say(
                            "%s: %s {rebalance|rebalances} in %s",
                            name(incident.about()),
                            NumberFormats.grouped(count),
                            NumberFormats.duration(incident.withinMs()));
            case GROWING_LAG ->
                    say(
                            "%s falls behind: %s {record|records}, growing",
                            name(incident.about()), NumberFormats.grouped(count));
        };
    }

    private static String name(Subject about) {
        String name = about instanceof Subject.OfGroup(String group) ? group : "";
        return name.length() <= NAME_CHARS_MAX ? name : name.substring(0, NAME_CHARS_MAX - 1) + "…";
    }
}
