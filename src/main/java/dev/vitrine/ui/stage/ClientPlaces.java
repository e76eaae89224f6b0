package dev.vitrine.ui.stage;

import dev.vitrine.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.ui.draw.Box;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.Map;

/// Where the cards of clients are, for the wires that end there. A client that is left out has no
/// place.
final class ClientPlaces {
    private final Map<String, Box> left = new HashMap<>();
    private final Map<String, Box> readers = new HashMap<>();
    private final Map<String, Box> members = new HashMap<>();
    private final Map<String, Box> groups = new HashMap<>();

    void add(StageClient client, Box card) {
        boolean reads = client.kind() == StageClient.Kind.CONSUMER;
        (reads ? readers : left).putIfAbsent(client.name(), card);
        MemberView member = client.member();
        if (member != null) {
            members.put(member.memberId(), card);
        }
    }

    void addGroup(String name, Box frame) {
        groups.put(name, frame);
    }

    @Nullable Box left(String client) {
        return left.get(client);
    }

    @Nullable Box reader(String client) {
        return readers.get(client);
    }

    @Nullable Box group(String name) {
        return groups.get(name);
    }

    /// @return its group's frame when it has no card of its own
    @Nullable Box member(String group, String memberId) {
        Box own = members.get(memberId);
        return own == null ? groups.get(group) : own;
    }
}
