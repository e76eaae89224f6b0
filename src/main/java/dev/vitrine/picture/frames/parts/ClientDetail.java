package dev.vitrine.picture.frames.parts;

import dev.vitrine.picture.scene.Feature;
import dev.vitrine.picture.scene.StageScene;

import java.util.List;

/// The levels of detail for client cards, the most detailed first. A column uses the first level at
/// which all its cards fit.
public enum ClientDetail {
    FULL,
    /// Omits the client's activity. The number of records that the client has read is beside its
    /// name.
    SHORT,
    /// A consumer's card has only the line with its name.
    NAME,
    /// Like `NAME`, on a card of less height.
    LOW,
    /// The cards are as low as their names, and a group has no line below its name.
    BARE,
    /// A member of a group is a low row, with the number of its partitions and its lag.
    ROW,
    /// A group shows only the number of its members, instead of their cards.
    COUNT,
    /// The number of members and the lag share a line.
    BRIEF;

    /// The levels that a stage may use. `ROW`, `COUNT` and `BRIEF` cannot show a client's buttons
    /// and records. So a stage that hides the internals omits whole groups instead.
    public static List<ClientDetail> allowedBy(StageScene scene) {
        return scene.has(Feature.COMPACT_CLIENTS)
                ? List.of(FULL, SHORT, ROW, COUNT, BRIEF)
                : List.of(FULL, SHORT, NAME, LOW, BARE);
    }

    /// Whether the members of a group have no cards.
    public boolean countsMembers() {
        return this == COUNT || this == BRIEF;
    }

    /// The level for a card outside a group's frame. The levels that only apply to groups become
    /// `NAME`.
    public ClientDetail alone() {
        return compareTo(BARE) > 0 ? NAME : this;
    }
}
