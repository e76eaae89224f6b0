/// The marks at one replica's log that have shapes of their own: flags, ticks, brackets and rulers.
/// [StageLogs] places the log. [RowNotes] asks the placer for all its signs, which stand in the
/// [SignLines].
package dev.vitrine.picture.signs.marks;
