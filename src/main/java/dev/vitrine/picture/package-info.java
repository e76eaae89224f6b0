/// Turns a snapshot into shapes, without JavaFX. [dev.vitrine.picture.StageLayout] is the entry.
package dev.vitrine.picture;
