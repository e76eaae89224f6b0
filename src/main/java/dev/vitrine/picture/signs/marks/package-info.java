/// Draws the marks that have their own shapes at a log: flags, ticks, brackets and bands. Each
/// layout calls [LogMarks], which gives the marks a [LinesAroundLog]. A referenced mark that does
/// not fit falls back to an ordinary note.
package dev.vitrine.picture.signs.marks;
