package dev.vitrine.picture.frames.topics;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.CountingTopology;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.TopicUse;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/// Groups the clients of a snapshot into programs, because a broker only sees clients. Clients are
/// one program if they
///
/// - are in one group, or commit offsets for it in a transaction,
/// - belong to one application of Kafka Streams,
/// - have the same name but for their role, or the name of a group: `billing-producer`, or
/// - are a consumer inside Vitrine and its own producers.
final class Programs {
    private final Snapshot snapshot;
    private final TestOverlay.@Nullable OwnProgram own;
    private final List<Family> families = new ArrayList<>();

    /// The clients of one program, and all keys under which they are known.
    private record Family(Set<Key> keys, List<TopicUse> clients) {}

    private record Key(Space space, String name) {}

    private enum Space {
        /// The names of groups, and the names that authors gave their programs.
        NAME,
        CLIENT,
        OWN
    }

    private Programs(Snapshot snapshot, TestOverlay.@Nullable OwnProgram own) {
        this.snapshot = snapshot;
        this.own = own;
    }

    /// The programs in the order of their first client.
    ///
    /// @param own the one program that all external clients belong to; null for none
    static List<Program> of(Snapshot snapshot, TestOverlay.@Nullable OwnProgram own) {
        return new Programs(snapshot, own).find();
    }

    private List<Program> find() {
        snapshot.topicUses().forEach(use -> add(keys(use), List.of(use)));
        List<Program> all = new ArrayList<>();
        for (Family family : families) {
            all.add(program(family.clients, group(family.clients)));
        }
        if (own != null && all.stream().noneMatch(each -> each.kind() == Program.Kind.OWN)) {
            all.add(program(Program.Kind.OWN, List.of(), own.group()));
        }
        for (GroupView group : snapshot.groups()) {
            if (!group.name().isEmpty()
                    && all.stream().noneMatch(each -> each.group().equals(group.name()))) {
                all.add(program(List.of(), group.name()));
            }
        }
        List<Program> shown = new ArrayList<>();
        for (Program program : all) {
            if (isShown(program) && !isReplaced(program, all)) {
                shown.add(program);
            }
        }
        return shown;
    }

    private Set<Key> keys(TopicUse use) {
        Set<Key> keys = new HashSet<>();
        keys.add(new Key(Space.CLIENT, use.id()));
        if (own != null && !use.inApp()) {
            keys.add(new Key(Space.OWN, ""));
            return keys;
        }
        if (!use.group().isEmpty()) {
            keys.add(new Key(Space.NAME, use.group()));
        }
        if (use.inApp()) {
            if (!use.reads().isEmpty()) {
                ConsumerPlan.producersOf(use.client())
                        .forEach(name -> keys.add(new Key(Space.CLIENT, name)));
            }
            return keys;
        }
        ClientIds.streamsInstance(use.clientId())
                .map(instance -> ClientIds.application(instance).orElse(instance))
                .or(() -> ClientIds.program(use.clientId()))
                .ifPresent(name -> keys.add(new Key(Space.NAME, name)));
        return keys;
    }

    /// Adds the clients, and merges all families that share a key with them.
    private void add(Set<Key> keys, List<TopicUse> clients) {
        Family first = null;
        for (Family other : List.copyOf(families)) {
            if (Collections.disjoint(other.keys, keys) || isOfAnotherGroup(other, clients)) {
                continue;
            }
            if (first == null) {
                first = other;
                first.keys.addAll(keys);
                first.clients.addAll(clients);
            } else if (!isOfAnotherGroup(other, first.clients)) {
                families.remove(other);
                first.keys.addAll(other.keys);
                first.clients.addAll(other.clients);
            }
        }
        if (first == null) {
            families.add(new Family(new HashSet<>(keys), new ArrayList<>(clients)));
        }
    }

    /// Clients of different groups are never merged, except in the student's program. Each group
    /// has its own offsets, and so its own card.
    private static boolean isOfAnotherGroup(Family family, List<TopicUse> clients) {
        String one = group(family.clients);
        String other = group(clients);
        return !one.isEmpty()
                && !other.isEmpty()
                && !one.equals(other)
                && !family.keys.contains(new Key(Space.OWN, ""));
    }

    private static String group(List<TopicUse> clients) {
        return clients.reversed().stream()
                .map(TopicUse::group)
                .filter(name -> !name.isEmpty())
                .findFirst()
                .orElse("");
    }

    private Program program(List<TopicUse> clients, String group) {
        if (own != null && clients.stream().anyMatch(use -> !use.inApp())) {
            return program(Program.Kind.OWN, clients, group.isEmpty() ? own.group() : group);
        }
        Optional<String> instance =
                clients.stream()
                        .flatMap(use -> ClientIds.streamsInstance(use.clientId()).stream())
                        .findFirst();
        if (clients.stream()
                .anyMatch(use ->
                        use.inApp() && use.writes().contains(CountingTopology.changelog(group)))) {
            return program(Program.Kind.STREAMS, clients, group);
        }
        if (instance.isEmpty()) {
            return program(Program.Kind.PLAIN, clients, group);
        }
        String application =
                group.isEmpty() ? ClientIds.application(instance.get()).orElse("") : group;
        return program(Program.Kind.STREAMS, clients, application);
    }

    private Program program(Program.Kind kind, List<TopicUse> clients, String group) {
        Set<String> writes = new LinkedHashSet<>();
        Set<String> reads = new LinkedHashSet<>();
        for (TopicUse use : clients) {
            writes.addAll(use.writes());
            reads.addAll(reads(use));
        }
        GroupView view = snapshot.group(group);
        if (view != null) {
            view.lags().forEach(lag -> reads.add(lag.id().topic()));
        }
        if (kind == Program.Kind.STREAMS) {
            addInternalTopics(group, writes, reads);
        }
        boolean isHere =
                views(clients).anyMatch(ClientView::isHere)
                        || (clients.isEmpty() && view != null && !view.members().isEmpty());
        boolean isOwn = kind == Program.Kind.OWN;
        TestOverlay.OwnProgram student = isOwn ? own : null;
        String id = (group.isEmpty() && !isOwn) ? clients.getFirst().id() : "group-" + group;
        return new Program(
                isOwn ? "own" : id,
                student != null ? student.title() : title(kind, clients, group),
                kind,
                group,
                List.copyOf(clients),
                existing(writes),
                existing(reads),
                student != null ? (student.isRunning() && !clients.isEmpty()) : isHere);
    }

    /// The topics that an external client fetches now, or else all that the client has read.
    private List<String> reads(TopicUse use) {
        List<String> now =
                views(List.of(use))
                        .flatMap(client -> client.links().stream())
                        .flatMap(link -> link.fetched().stream())
                        .map(TopicPartition::topic)
                        .toList();
        return now.isEmpty() || use.inApp() ? use.reads() : now;
    }

    /// Adds the internal topics of a Kafka Streams application, even before their first record. A
    /// changelog counts only as written, because the application reads it only at start-up.
    private void addInternalTopics(String application, Set<String> writes, Set<String> reads) {
        for (TopicView topic : snapshot.topics()) {
            switch (TopicKind.of(topic.name(), application)) {
                case REPARTITION -> {
                    if (reads.contains(topic.name())) {
                        writes.add(topic.name());
                    }
                }
                case CHANGELOG -> {
                    writes.add(topic.name());
                    reads.remove(topic.name());
                }
                case PLAIN -> {}
            }
        }
    }

    private static String title(Program.Kind kind, List<TopicUse> clients, String group) {
        if (clients.isEmpty() || (kind == Program.Kind.STREAMS && !group.isEmpty())) {
            return group;
        }
        TopicUse first = clients.getFirst();
        List<TopicUse> readers = clients.stream().filter(use -> !use.reads().isEmpty()).toList();
        TopicUse named = readers.isEmpty() ? first : readers.getFirst();
        if (!group.isEmpty()
                && (readers.size() > 1
                        || (!named.inApp() && ClientIds.isDefault(named.clientId())))) {
            return group;
        }
        return clients.size() == 1 || named.inApp()
                ? named.client()
                : ClientIds.program(named.clientId()).orElse(named.client());
    }

    private List<String> existing(Collection<String> topics) {
        return topics.stream()
                .map(snapshot::topic)
                .filter(Objects::nonNull)
                .filter(topic -> !topic.internal())
                .map(TopicView::name)
                .sorted()
                .toList();
    }

    private Stream<ClientView> views(List<TopicUse> clients) {
        return clients.stream().map(use -> use.in(snapshot)).filter(Objects::nonNull);
    }

    /// Whether the program gets a card. A program that has left keeps its card while its records or
    /// committed offsets remain.
    private boolean isShown(Program program) {
        if (program.kind() == Program.Kind.OWN || !program.writes().isEmpty()) {
            return true;
        }
        GroupView group = snapshot.group(program.group());
        return !program.reads().isEmpty()
                && (program.isHere()
                        || views(program.clients()).findAny().isPresent()
                        || (group != null && group.isLagKnown()));
    }

    /// Whether the program has left, and the same command has run again. Then one card is enough.
    private static boolean isReplaced(Program program, List<Program> all) {
        if (program.isHere() || !program.group().isEmpty() || program.clients().size() != 1) {
            return false;
        }
        String id = program.clients().getFirst().clientId();
        int place = all.indexOf(program);
        for (int i = 0; i < all.size(); i++) {
            Program other = all.get(i);
            if ((i > place || other.isHere())
                    && other.clients().stream().anyMatch(use -> use.clientId().equals(id))
                    && other.writes().containsAll(program.writes())
                    && other.reads().containsAll(program.reads())) {
                return true;
            }
        }
        return false;
    }
}
