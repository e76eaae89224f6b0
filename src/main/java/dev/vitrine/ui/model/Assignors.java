package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ConsumerPlan;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/// The assignors that the forms offer. In the classic protocol a member assigns partitions, with a
/// class of the client. In the consumer protocol the broker does, and the assignor has a name.
final class Assignors {
    private Assignors() {}

    private static final String CLASSIC_PACKAGE = "org.apache.kafka.clients.consumer.";

    /// The client setting that names the class of a classic assignor.
    private static final String CLASSIC_SETTING = "partition.assignment.strategy";

    private static final Map<String, String> CLASSES =
            Map.of(
                    "range", CLASSIC_PACKAGE + "RangeAssignor",
                    "roundrobin", CLASSIC_PACKAGE + "RoundRobinAssignor",
                    "sticky", CLASSIC_PACKAGE + "StickyAssignor",
                    "cooperative-sticky", CLASSIC_PACKAGE + "CooperativeStickyAssignor");

    private static final String SERVER_SETTING = "group.remote.assignor";
    private static final List<String> OF_SERVER = List.of("uniform", "range");

    /// The short names, [Forms#DEFAULT] first.
    static final List<String> ALL =
            List.of(
                    Forms.DEFAULT,
                    "range",
                    "roundrobin",
                    "sticky",
                    "cooperative-sticky",
                    "uniform");

    /// The short name of the assignor in a plan's settings.
    static String of(ConsumerPlan plan) {
        String strategy = plan.settings().getOrDefault(CLASSIC_SETTING, "");
        return CLASSES.entrySet().stream()
                .filter(entry -> entry.getValue().equals(strategy))
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse(plan.settings().getOrDefault(SERVER_SETTING, Forms.DEFAULT));
    }

    /// The error message if the protocol has no such assignor; otherwise empty.
    static Optional<String> rejection(String assignor, boolean classic) {
        boolean known =
                assignor.equals(Forms.DEFAULT)
                        || (classic ? CLASSES.containsKey(assignor) : OF_SERVER.contains(assignor));
        if (known) {
            return Optional.empty();
        }
        return Optional.of(
                classic
                        ? say("The classic protocol has no assignor %s.", assignor)
                        : say(
                                "With the consumer protocol, the assignor is uniform or range, not"
                                        + " %s.",
                                assignor));
    }

    /// A plan with this assignor and without settings of the other protocol.
    static ConsumerPlan put(ConsumerPlan plan, String assignor, boolean classic) {
        if (classic) {
            return plan.with(SERVER_SETTING, "")
                    .with(CLASSIC_SETTING, CLASSES.getOrDefault(assignor, ""));
        }
        ConsumerPlan freed = plan;
        for (String setting : ConsumerPlan.CLASSIC_ONLY) {
            freed = freed.with(setting, "");
        }
        return freed.with(SERVER_SETTING, assignor.equals(Forms.DEFAULT) ? "" : assignor);
    }
}
