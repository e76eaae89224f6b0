package dev.vitrine.picture.frames.parts;

import dev.vitrine.picture.scene.StageOptions;

import java.util.List;

/// How much the cards of a column say, most first. A column has the most detail in which all its
/// cards fit.
public enum ClientDetail {
    FULL,
    /// Without what a client does. The number of records that it has read is beside its name.
    SHORT,
    /// A consumer has only its name and what is beside it.
    NAME,
    /// The same on a lower card.
    LOW,
    /// The cards are as low as their names, and a group has no line below its name.
    BARE,
    /// A member of a group is a low row, with the number of its partitions and its lag.
    ROW,
    /// A group counts its members.
    COUNT,
    /// The number of members and the lag share a line.
    BRIEF;

    /// Rows and counts have no room for a client's buttons and records. So a stage without the
    /// internals leaves out whole groups instead.
    public static List<ClientDetail> allowedBy(StageOptions options) {
        return options.showsInternals()
                ? List.of(FULL, SHORT, ROW, COUNT, BRIEF)
                : List.of(FULL, SHORT, NAME, LOW, BARE);
    }

    /// Whether the members of a group have no cards.
    public boolean countsMembers() {
        return this == COUNT || this == BRIEF;
    }

    /// The detail of a card that is in no frame.
    public ClientDetail alone() {
        return compareTo(BARE) > 0 ? NAME : this;
    }
}
