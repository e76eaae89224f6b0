package dev.vitrine.model.truth;

import dev.vitrine.cluster.live.NodeStatus;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.ui.offer.Offer;
import dev.vitrine.ui.offer.Offers;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.stream.Stream;

/// Chooses what a user does next, as a line that `serve` would take. Single quotes stand for double
/// ones.
final class RandomStudent {
    static final String ORDERS = "orders";
    private static final String OUTSIDE = "my-";
    private static final int CLIENTS_MAX = 7;

    private final Random random;
    private final Deque<String> planned = new ArrayDeque<>();

    /// The line that started each client.
    private final Map<String, String> starts = new TreeMap<>();

    private int count;
    private boolean hasWiped;

    RandomStudent(long seed) {
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    /// Whether a name or a line is about a program that the app has not started.
    static boolean isOutside(String text) {
        return text.contains(OUTSIDE);
    }

    List<String> setUp() {
        return List.of(
                "{'createTopic':{'name':'orders','partitions':%s,'replicationFactor':%s,'settings':{'min.insync.replicas':'%s'}}}"
                        .formatted(any(1, 2, 3), any(2, 3, 3), any(1, 2)),
                "{'createTopic':{'name':'prices','partitions':1,'replicationFactor':2,'settings':{%s}}}"
                        .formatted(
                                any(
                                        "'cleanup.policy':'compact'",
                                        "'cleanup.policy':'compact','segment.ms':'2000'",
                                        "'retention.ms':'3000','segment.ms':'1000'")),
                producer(ORDERS),
                consumer(ORDERS));
    }

    Screen.Picture picture() {
        return random.nextBoolean() ? Screen.Picture.GRID : any(Screen.Picture.values());
    }

    long pauseMs() {
        return any(500, 1_500, 2_500, 4_000, 7_000);
    }

    String next(Witness now) {
        if (!planned.isEmpty()) {
            return planned.removeFirst();
        }
        List<String> repairs = repairs(now);
        if (!repairs.isEmpty() && random.nextInt(5) < 2) {
            return any(repairs);
        }
        return switch (random.nextInt(10)) {
            case 0, 1 -> process(node(now));
            case 2 -> network(now);
            case 3, 4 -> administer(now);
            case 5, 6 -> client(now);
            default ->
                    now.running().size() >= CLIENTS_MAX
                            ? client(now)
                            : random.nextInt(3) == 0
                                    ? producer(any(ORDERS, "prices"))
                                    : consumer(any(ORDERS, ORDERS, ORDERS, "prices"));
        };
    }

    /// Plans what an item in the menu of a thing does. The topics and disks stay.
    void useMenu(Offers offers) {
        if (!planned.isEmpty()) {
            return;
        }
        Snapshot now = offers.now();
        List<? extends Subject> things =
                any(
                        List.of(
                                now.nodes().stream()
                                        .map(it -> new Subject.OfNode(it.id()))
                                        .toList(),
                                List.of(new Subject.OfTopic(ORDERS)),
                                List.of(new Subject.OfReplica(ORDERS, 0, any(1, 2, 3))),
                                now.groups().stream()
                                        .map(it -> new Subject.OfGroup(it.name()))
                                        .toList(),
                                now.clients().stream()
                                        .map(it -> new Subject.OfClient(it.name()))
                                        .toList()));
        List<Offer> all =
                things.stream()
                        .flatMap(it -> offers.of(it).stream())
                        .flatMap(Offer::flat)
                        .filter(it ->
                                !it.actions().isEmpty()
                                        && !List.of("wipe", "delete-topic").contains(it.id()))
                        .toList();
        if (!all.isEmpty()) {
            any(all).actions()
                    .forEach(each ->
                            planned.add(
                                    each instanceof Action.Break
                                            ? each.text()
                                            : LessonWriter.line(each).replace('"', '\'')));
        }
    }

    /// What ends all faults.
    static List<String> repairs(Witness now) {
        List<String> all = new ArrayList<>();
        now.faults.stream()
                .flatMap(each -> Stream.ofNullable(each.end()))
                .map(each -> Action.of(each).text())
                .forEach(all::add);
        for (int node : now.nodes()) {
            if (!now.works(node)) {
                all.add((now.is(node, NodeStatus.State.DOWN) ? "restart " : "resume ") + node);
            }
        }
        return all.stream().distinct().toList();
    }

    private int node(Witness now) {
        return any(List.copyOf(now.nodes()));
    }

    private String process(int node) {
        // Two empty disks would lose the metadata, which no repair brings back.
        if (!hasWiped && random.nextInt(8) == 0) {
            hasWiped = true;
            planned.add("wipe " + node);
        }
        return any("kill ", "kill ", "power-loss ", "stop ", "pause ") + node;
    }

    private String network(Witness now) {
        int node = node(now);
        if (random.nextInt(3) == 0) {
            now.nodes().stream()
                    .filter(each -> each != node)
                    .forEach(each -> planned.add("cut " + node + " " + each));
            return planned.removeFirst();
        }
        return any(
                        "cut %s any",
                        "cut %s any",
                        "cut %s %s",
                        "cut-one-way %s %s",
                        "hold FETCH %s->%s",
                        "delay %s->%s 200",
                        "drop PRODUCE clients->%s",
                        "fail PRODUCE clients->%s NOT_ENOUGH_REPLICAS 3",
                        "slow-disk %s 5",
                        "hold PRODUCE %s->clients",
                        "skew %s -5000",
                        "full-disk %s",
                        "corrupt %s orders-0",
                        "skew %s 2000")
                .formatted(node, node % 3 + 1);
    }

    private String administer(Witness now) {
        List<Integer> replicas = new ArrayList<>(now.nodes());
        Collections.shuffle(replicas, random);
        String move =
                "{'reassign':{'partition':'orders-0','replicas':%s}}"
                        .formatted(replicas.subList(0, any(2, 3)));
        return any(
                move,
                move,
                now.nodes().size() == 3
                        ? "{'addBroker':{}}"
                        : "{'removeBroker':%s}".formatted(Collections.max(now.nodes())),
                "{'createPartitions':{'topic':'orders','partitions':%s}}"
                        .formatted(now.partitionsOf(ORDERS).count() + 1),
                "{'elect':{'partition':'orders-0'}}",
                "{'configure':{'topic':'orders','setting':'unclean.leader.election.enable','value':'%s'}}"
                        .formatted(
                                !"true"
                                        .equals(
                                                now.history.setting(
                                                        ORDERS, "unclean.leader.election.enable"))),
                "{'setOffsets':{'group':'%s','topic':'orders','to':'%s'}}"
                        .formatted(any("kitchen", "billing"), any("beginning", "end")),
                "{'deleteGroup':'billing'}",
                "{'sendRecord':{'topic':'prices','key':'tea','value':'2'}}",
                now.history.has("notes created")
                        ? "{'deleteTopic':'notes'}"
                        : "{'createTopic':{'name':'notes'}}");
    }

    private String client(Witness now) {
        String name = any(List.copyOf(starts.keySet()));
        if (!now.running().contains(name)) {
            return starts.get(name);
        }
        if (starts.get(name).contains("transactionalId") && random.nextBoolean()) {
            return "{'%s':'%s'}".formatted(any("commitTransaction", "abortTransaction"), name);
        }
        return "{'%s':'%s'}"
                .formatted(
                        now.isPaused(name)
                                ? "resumeClient"
                                : any("crashClient", "crashClient", "stopClient", "pauseClient"),
                        name);
    }

    private String name(String kind) {
        return any("", OUTSIDE) + kind + ++count;
    }

    private String producer(String topic) {
        String name = name("shop");
        String kind = any("'acks':'all'", "'acks':'1'");
        if (count > 1 && random.nextBoolean()) {
            kind = "'transactionalId':'tx%s'".formatted(count);
            planned.add("{'beginTransaction':'%s'}".formatted(name));
            planned.add("{'send':{'producer':'%s','records':3}}".formatted(name));
        } else {
            kind += ",'recordsPerSecond':" + any(0.7, 1.3);
        }
        starts.put(
                name,
                "{'startProducer':{'name':'%s','topic':'%s','keys':%s,%s}}"
                        .formatted(
                                name,
                                topic,
                                any(
                                        "['Ann']",
                                        "['Ann','Ben','Cem','Dora','Eva']",
                                        "['Ann','Ann','Ben','Ann','Ann']"),
                                kind));
        return starts.get(name);
    }

    private String consumer(String topic) {
        String name = name("cook");
        String settings =
                "'settings':{'auto.offset.reset':'%s','isolation.level':'%s'"
                        .formatted(
                                any("earliest", "latest"),
                                any("read_committed", "read_uncommitted"));
        String kind =
                any(
                                "'group':'kitchen',%s}",
                                "'group':'kitchen',%s}",
                                "'group':'billing',%s,'group.protocol':'consumer'}",
                                "%s}",
                                "'group':'slow','processingMs':3000,%s,'max.poll.records':'1'}",
                                "'group':'queue','share':'automatic'")
                        .formatted(settings);
        starts.put(
                name,
                "{'startConsumer':{'name':'%s','topics':['%s'],%s}}".formatted(name, topic, kind));
        return starts.get(name);
    }

    @SafeVarargs
    private <T> T any(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    private <T> T any(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }
}
