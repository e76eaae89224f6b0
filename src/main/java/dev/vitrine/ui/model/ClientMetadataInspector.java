package dev.vitrine.ui.model;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.model.projection.snapshot.ClientMetadata;
import dev.vitrine.model.projection.snapshot.ClientMetadata.About;
import dev.vitrine.model.projection.snapshot.ClientMetadata.Leader;
import dev.vitrine.model.projection.snapshot.ClientMetadata.Stale;
import dev.vitrine.model.projection.snapshot.GroupHistory.MemberPast;
import dev.vitrine.model.projection.snapshot.GroupProtocol;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.picture.words.Detail;
import dev.vitrine.ui.model.Inspection.Table;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/// Describes a client's metadata and compares it with the cluster.
record ClientMetadataInspector(Snapshot snapshot, long nowMs) {
    private static final String UNKNOWN = "–";

    /// Metadata that was outdated for a shorter time is described as "a moment", without a
    /// duration.
    private static final long SEEN_MS = 100;

    /// Empty for a client that reported no metadata.
    List<Detail> details(String client) {
        ClientMetadata metadata = snapshot.metadataOf(client);
        if (metadata == null) {
            return List.of();
        }
        List<Detail> details = new ArrayList<>();
        for (About about : About.values()) {
            List<Stale> its =
                    metadata.stale().stream().filter(each -> each.about() == about).toList();
            if (!its.isEmpty()) {
                details.add(detail(its.getFirst(), its.size() - 1));
            }
        }
        Set<String> topics =
                metadata.leaders().stream()
                        .map(each -> each.id().topic())
                        .collect(Collectors.toSet());
        long partitions =
                snapshot.partitions().stream()
                        .filter(each -> topics.contains(each.id().topic()))
                        .limit(ClientMetadata.PARTITIONS_MAX)
                        .count();
        if (metadata.leaders().size() < partitions) {
            details.add(
                    Detail.of(
                            say("Metadata"),
                            say("%s of %s partitions", metadata.leaders().size(), partitions),
                            "metadata.max.age.ms"));
        } else if (!metadata.isStale()) {
            details.add(
                    Detail.of(
                            say("Metadata"),
                            say("up to date"),
                            metadata.leaders().stream().allMatch(this::isUpToDate)
                                    ? lastOutdatedText(metadata)
                                    : say("for its own partitions")));
        }
        ClientView view = snapshot.client(client);
        if (view != null && !view.group().isEmpty()) {
            generation(metadata, view.group(), details);
        }
        return details;
    }

    private Detail detail(Stale stale, int others) {
        boolean leader = stale.about() == About.LEADER;
        return new Detail(
                say(leader ? "Old metadata" : "Old assignment"),
                leader ? say("leader of %s: %s", stale.id(), stale.believed()) : stale.believed(),
                say(
                                "now %s · outdated for %s",
                                stale.truth(), NumberFormats.duration(stale.forMs(nowMs)))
                        + (others == 0 ? "" : " · " + say("and %s more", others)),
                Severity.WARNING);
    }

    private String lastOutdatedText(ClientMetadata metadata) {
        if (metadata.healed().isEmpty()) {
            return "";
        }
        Stale last = metadata.healed().getLast();
        long lastedMs = last.forMs(nowMs);
        return say(
                "(was outdated: %s for %s, until %s ago)",
                say(last.label()),
                lastedMs < SEEN_MS ? say("a moment") : NumberFormats.duration(lastedMs),
                NumberFormats.duration(nowMs - last.untilMs()));
    }

    private void generation(ClientMetadata metadata, String group, List<Detail> details) {
        GroupView view = snapshot.group(group);
        boolean consumer = view != null && view.protocol() == GroupProtocol.CONSUMER;
        String believed =
                metadata.generation() < 0 ? UNKNOWN : Integer.toString(metadata.generation());
        String truth = epoch(view, metadata.memberId());
        details.add(
                new Detail(
                        say(consumer ? "Client's epoch" : "Client's generation"),
                        believed,
                        believed.equals(truth) ? "" : say("the group has %s", truth),
                        Severity.WARNING));
    }

    private static String epoch(@Nullable GroupView group, String memberId) {
        if (group != null) {
            for (MemberPast member : group.past().members()) {
                if (member.memberId().equals(memberId) && member.isHere()) {
                    return Integer.toString(
                            group.protocol() == GroupProtocol.CONSUMER
                                    ? member.epoch()
                                    : group.generation());
                }
            }
        }
        return UNKNOWN;
    }

    List<Table> tables(String client) {
        ClientMetadata metadata = snapshot.metadataOf(client);
        if (metadata == null) {
            return List.of();
        }
        List<Table> tables = new ArrayList<>();
        List<List<String>> leaders =
                metadata.leaders().stream()
                        .sorted(Comparator.comparing((Leader leader) -> isUpToDate(leader)))
                        .map(leader ->
                                List.of(
                                        leader.id().toString(),
                                        node(leader.node()),
                                        actualLeader(leader.id()),
                                        isUpToDate(leader) ? "" : say("outdated")))
                        .toList();
        if (!leaders.isEmpty()) {
            tables.add(
                    Table.of(
                            say("leaders it knows"),
                            List.of(say("partition"), "@" + say("known"), "@" + say("current"), ""),
                            leaders));
        }
        ClientView view = snapshot.client(client);
        if (view != null && !view.group().isEmpty()) {
            tables.add(
                    Table.of(
                            say("partitions assigned to it"),
                            List.of(say("client"), say("coordinator")),
                            List.of(
                                    List.of(
                                            text(metadata.assignment()),
                                            text(assigned(view.group(), metadata.memberId()))))));
        }
        return tables;
    }

    private boolean isUpToDate(Leader leader) {
        return node(leader.node()).equals(actualLeader(leader.id()));
    }

    private String actualLeader(TopicPartition id) {
        PartitionView view = snapshot.partition(id.topic(), id.partition());
        return view == null ? UNKNOWN : node(view.leader());
    }

    private List<TopicPartition> assigned(String group, String memberId) {
        GroupView view = snapshot.group(group);
        if (view != null) {
            for (MemberView member : view.members()) {
                if (member.memberId().equals(memberId)) {
                    return member.assignment();
                }
            }
        }
        return List.of();
    }

    private static String node(int id) {
        return id < 0 ? say("none") : Integer.toString(id);
    }

    private static String text(List<TopicPartition> ids) {
        return ids.isEmpty()
                ? say("nothing")
                : ids.stream().map(String::valueOf).collect(Collectors.joining(" "));
    }
}
