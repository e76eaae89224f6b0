package dev.vitrine.picture.frames.parts;

import dev.vitrine.model.projection.snapshot.Snapshot.MemberView;
import dev.vitrine.picture.scene.StageClient;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.signs.Place;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/// The bounds of client cards and group frames, for the wires that end there. A client that is not
/// drawn has no entry.
public final class ClientPlaces {
    /// How far a note on the edge of a card reaches into it.
    public static final double EDGE = 5;

    /// How far a note may reach beyond a card, towards the brokers.
    private static final double REACH = 70;

    private final Map<String, Box> left = new HashMap<>();
    private final Map<String, Box> readers = new HashMap<>();
    private final Map<String, Box> members = new HashMap<>();
    private final Map<String, Box> groups = new HashMap<>();

    /// The candidate positions for a note outside a card: below the card, above it, or on its lower
    /// edge.
    public static List<Place> around(Box card, boolean reachesRight) {
        double height = DrawingBuilder.PILL_HEIGHT;
        return Stream.of(
                        card.bottom() + 3,
                        card.bottom() + height + 6,
                        card.y() - height - 3,
                        card.bottom() - EDGE)
                .filter(y -> y >= 0)
                .map(y ->
                        Place.leftIn(
                                new Box(
                                        card.x(),
                                        y,
                                        card.width() + (reachesRight ? REACH : 0),
                                        height),
                                Paint.of(Colour.STAGE)))
                .toList();
    }

    public void add(StageClient client, Box card) {
        boolean reads = client.kind() == StageClient.Kind.CONSUMER;
        (reads ? readers : left).putIfAbsent(client.name(), card);
        MemberView member = client.member();
        if (member != null) {
            members.put(member.memberId(), card);
        }
    }

    public void addGroup(String name, Box frame) {
        groups.put(name, frame);
    }

    public @Nullable Box left(String client) {
        return left.get(client);
    }

    public @Nullable Box reader(String client) {
        return readers.get(client);
    }

    public @Nullable Box group(String name) {
        return groups.get(name);
    }

    /// @return the bounds of the member's card, or else of its group's frame; null if neither is
    ///   drawn
    public @Nullable Box member(String group, String memberId) {
        Box own = members.get(memberId);
        return own == null ? groups.get(group) : own;
    }
}
