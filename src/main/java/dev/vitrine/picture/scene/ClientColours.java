package dev.vitrine.picture.scene;

import dev.vitrine.model.projection.snapshot.ClientRun;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.picture.shapes.Colour;

import org.jspecify.annotations.Nullable;

import java.util.List;

/// The colours of clients and groups. They stay for the whole run, and the members of a group have
/// the group's colour. All producers have one quiet colour. No client has the hue of one of the
/// first partitions, and none is near a colour of trouble.
public final class ClientColours {
    /// @param fill the colour for marks
    public record Pair(Colour fill, Colour text) {}

    private static final List<Pair> READERS = List.of(hue(5), own(Colour.CYAN), own(Colour.PLUM));

    private ClientColours() {}

    private static Pair hue(int number) {
        return new Pair(Colour.hue(number), Colour.hueText(number));
    }

    private static Pair own(Colour colour) {
        return new Pair(colour, colour);
    }

    public static Pair of(GroupView group) {
        return READERS.get(Math.floorMod(group.ordinal(), READERS.size()));
    }

    /// The colour for texts about a client; grey for a client that has no ordinal.
    public static Colour colour(StageClient client) {
        GroupView group = client.group();
        return group != null ? colour(group) : colour(client.view());
    }

    /// The colour for texts about a group.
    public static Colour colour(GroupView group) {
        return of(group).text();
    }

    /// The colour for texts about a client without a group.
    public static Colour colour(@Nullable ClientView view) {
        if (view == null || view.run().ordinal() == ClientRun.UNKNOWN) {
            return Colour.MUTED;
        }
        return view.produces()
                ? Colour.SLATE
                : READERS.get(view.run().ordinal() % READERS.size()).text();
    }
}
