package dev.vitrine.ui.stage;

import dev.vitrine.projection.snapshot.ClientRun;
import dev.vitrine.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.projection.snapshot.Snapshot.GroupView;
import dev.vitrine.ui.theme.Ink;

import java.util.List;

/// The colours of clients and groups. They stay for the whole run, and the members of a group have
/// the group's colour. Producers and consumers never share one. The hues of the first partitions
/// come last.
final class ClientColours {
    private static final List<Integer> WRITERS = List.of(4, 5, 0);
    private static final List<Integer> READERS = List.of(3, 1, 2);

    private ClientColours() {}

    /// For [Ink#hue] and [Ink#hueText].
    static int hue(GroupView group) {
        return READERS.get(Math.floorMod(group.ordinal(), READERS.size()));
    }

    /// The colour for texts; grey for a client that has no number.
    static Ink ink(StageClient client) {
        GroupView group = client.group();
        ClientView view = client.view();
        if (group != null) {
            return Ink.hueText(hue(group));
        }
        if (view == null || view.run().ordinal() == ClientRun.UNKNOWN) {
            return Ink.MUTED;
        }
        List<Integer> hues = view.produces() ? WRITERS : READERS;
        return Ink.hueText(hues.get(view.run().ordinal() % hues.size()));
    }
}
