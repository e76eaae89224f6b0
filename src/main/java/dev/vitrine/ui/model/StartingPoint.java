package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ConsumerPlan.Commit;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.run.ClusterSetup;

import java.util.List;
import java.util.Locale;
import java.util.Map;

/// The clusters with which free play can begin.
public enum StartingPoint {
    ORDERS,
    EMPTY,
    RACKS,
    TWO_GROUPS,
    PIPELINE;

    private static final List<List<Integer>> THREE_BY_THREE =
            List.of(List.of(1, 2, 3), List.of(2, 3, 1), List.of(3, 1, 2));
    private static final long COOKING_MS = 400;

    /// More than the time between two orders, so that the lag grows.
    private static final long BILLING_MS = 1_400;

    public String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    public String title() {
        return switch (this) {
            case ORDERS -> say("Shop and kitchen");
            case EMPTY -> say("Empty cluster");
            case RACKS -> say("Racks");
            case TWO_GROUPS -> say("Two groups");
            case PIPELINE -> say("Pipeline");
        };
    }

    /// A short description of the cluster.
    public String about() {
        return switch (this) {
            case ORDERS ->
                    say("A shop sends orders to three partitions, and two cooks share them.");
            case EMPTY -> say("The cluster has no topics yet.");
            case RACKS ->
                    say(
                            "Six brokers stand in three racks. Each partition has a replica in each"
                                    + " rack.");
            case TWO_GROUPS ->
                    say(
                            "The groups kitchen and billing both read all orders. Billing is too"
                                    + " slow.");
            case PIPELINE ->
                    say("The kitchen reads orders and writes meals, which a waiter reads.");
        };
    }

    /// A suggestion for the user's first action.
    public String hint() {
        return switch (this) {
            case ORDERS ->
                    say("Press × on a broker, or right-click anything to see what you can do.");
            case EMPTY -> say("Add a topic, and then a producer and a consumer.");
            case RACKS -> say("Press × on both brokers of one rack.");
            case TWO_GROUPS -> say("Add a consumer to the group billing, and watch its lag.");
            case PIPELINE -> say("Click the cook and pause it, or press × on a broker.");
        };
    }

    /// @param asked the user's setup for all clusters. Only the empty cluster also takes its number
    ///   of brokers from it
    public ClusterSetup setup(ClusterSetup asked) {
        return switch (this) {
            case EMPTY -> asked;
            case RACKS -> asked.withBrokers(6, List.of("a", "a", "b", "b", "c", "c"));
            case ORDERS, TWO_GROUPS, PIPELINE -> asked.withBrokers(3, List.of());
        };
    }

    /// The actions that create the topics and start the clients.
    public List<Action> actions() {
        Action orders = topic("orders", THREE_BY_THREE);
        // These keys go to the three partitions in turn.
        List<String> guests =
                List.of(say("Gil, Ben, Ann, Kim, Max, Eve, Lea, Pia, Cem").split(", "));
        List<String> dishes = List.of(say("soup, rice, cake, tea, fish").split(", "));
        Action shop =
                new Action.StartProducer(
                        new ProducerPlan(
                                "shop", "orders", -1, "all", true, guests, dishes, 0, 1, Map.of()));
        ConsumerPlan cook = consumer("cook1", "kitchen", "orders", COOKING_MS);
        Action first = new Action.StartConsumer(cook);
        Action second =
                new Action.StartConsumer(consumer("cook2", "kitchen", "orders", COOKING_MS));
        return switch (this) {
            case EMPTY -> List.of();
            case ORDERS -> List.of(orders, shop, first, second);
            case RACKS ->
                    List.of(
                            topic(
                                    "orders",
                                    List.of(List.of(1, 3, 5), List.of(4, 6, 2), List.of(5, 2, 3))),
                            shop,
                            first,
                            second);
            case TWO_GROUPS ->
                    List.of(
                            orders,
                            shop,
                            first,
                            second,
                            new Action.StartConsumer(
                                    consumer("clerk1", "billing", "orders", BILLING_MS)));
            case PIPELINE ->
                    List.of(
                            topic("orders", THREE_BY_THREE.subList(0, 2)),
                            topic("meals", THREE_BY_THREE.subList(2, 3)),
                            shop,
                            new Action.StartConsumer(
                                    cook.withOutput(new ConsumerPlan.Output("meals", ""))),
                            new Action.StartConsumer(consumer("waiter1", "service", "meals", 0)));
        };
    }

    private static Action topic(String name, List<List<Integer>> replicas) {
        return new Action.CreateTopic(
                new Lesson.TopicPlan(
                        name, replicas.size(), 3, replicas, Map.of("min.insync.replicas", "2")));
    }

    private static ConsumerPlan consumer(String name, String group, String topic, long workMs) {
        return ConsumerPlan.of(name, group, topic)
                .with(Commit.AFTER_PROCESSING, workMs)
                .with("max.poll.records", "1");
    }
}
