/// Paints the drawings of `picture.shapes` on a canvas, into an image or as SVG, in the colours of
/// a [Theme]. It also has the fonts, and starts JavaFX without a display.
package dev.vitrine.paint;
