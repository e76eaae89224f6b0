package dev.vitrine.picture.scene;

import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.model.projection.snapshot.Snapshot.Lag;
import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.model.projection.snapshot.Subject;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/// A client that gets a card, with what the snapshot knows about it.
///
/// @param name its client id
/// @param view null for a member that only its coordinator has reported
/// @param group null when it has none, or when no coordinator knows it yet
/// @param member null unless it is a member of that group now
public record StageClient(
        String name,
        Kind kind,
        @Nullable ClientView view,
        @Nullable GroupView group,
        @Nullable MemberView member) {
    public enum Kind {
        PRODUCER,
        CONSUMER,
        /// An admin client, or one that has neither written nor read yet.
        OTHER
    }

    public static StageClient producer(ClientView view) {
        return new StageClient(view.name(), Kind.PRODUCER, view, null, null);
    }

    /// The clients at the left of the brokers.
    public static List<StageClient> left(StageScene scene) {
        List<StageClient> clients = new ArrayList<>();
        for (ClientView view : scene.left()) {
            if (view.produces() || scene.options().showsInternals()) {
                Kind kind = view.produces() ? Kind.PRODUCER : Kind.OTHER;
                clients.add(new StageClient(view.name(), kind, view, null, null));
            }
        }
        return clients;
    }

    /// The consumers. With the internals every member of a group is among them, also one that
    /// produces or shares its client id with another.
    public static List<StageClient> right(StageScene scene) {
        List<StageClient> clients = new ArrayList<>();
        for (ClientView view : scene.clients()) {
            if (view.consumes() && !view.produces()) {
                clients.add(consumer(view, scene));
            }
        }
        if (scene.options().showsInternals()) {
            Set<@Nullable MemberView> listed = new HashSet<>();
            clients.forEach(client -> listed.add(client.member()));
            for (GroupView group : scene.groups()) {
                // Members join in any order.
                for (MemberView member :
                        group.members().stream()
                                .sorted(Comparator.comparing(MemberView::clientId))
                                .toList()) {
                    if (!listed.contains(member)) {
                        String name = member.clientId();
                        ClientView view = scene.snapshot().client(name);
                        clients.add(new StageClient(name, Kind.CONSUMER, view, group, member));
                    }
                }
            }
        }
        return clients;
    }

    /// A consumer with the group that it was started in, or for an external client the group that
    /// it joined.
    private static StageClient consumer(ClientView view, StageScene scene) {
        for (GroupView group : scene.groups()) {
            if (view.group().isEmpty() || view.group().equals(group.name())) {
                for (MemberView member : group.members()) {
                    // With the internals, show the client id that the coordinator reports.
                    String client =
                            scene.options().showsInternals()
                                    ? member.clientId()
                                    : Membership.clientOf(group, member);
                    if (client.equals(view.name())) {
                        return new StageClient(view.name(), Kind.CONSUMER, view, group, member);
                    }
                }
            }
        }
        GroupView group = view.group().isEmpty() ? null : scene.snapshot().group(view.group());
        return new StageClient(view.name(), Kind.CONSUMER, view, group, null);
    }

    /// Whether its group is a share group.
    public boolean isShared() {
        return group != null && group.isShared();
    }

    /// Whether the client is running.
    public boolean isHere() {
        return view == null || view.isHere();
    }

    /// Empty for none.
    public String groupName() {
        if (group != null) {
            return group.name();
        }
        return view == null ? "" : view.group();
    }

    public List<String> topics() {
        return view == null ? List.of() : view.topics();
    }

    /// The lags of its own partitions.
    public List<Lag> lags() {
        return group == null || member == null
                ? List.of()
                : group.lags().stream()
                        .filter(lag -> lag.memberId().equals(member.memberId()))
                        .toList();
    }

    public boolean isLit(Highlight highlight) {
        return highlight.has(new Subject.OfClient(name))
                || (member != null
                        && highlight.has(new Subject.OfMember(groupName(), member.memberId())));
    }
}
