/// The labels of the stage as data, and their layout. A rule creates a [Note] with an [Anchor], but
/// without coordinates. [LogPlaces] lists the candidate [Place]s around a log. The [Placer] chooses
/// a free position, or marks the note as [Dropped]. A [Callout] is never dropped. A `Bracket` has
/// gaps for other signs.
@NullMarked
package dev.vitrine.picture.signs;

import org.jspecify.annotations.NullMarked;
