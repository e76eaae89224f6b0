package dev.vitrine.ui.handout;

import dev.vitrine.ui.draw.Box;

/// A picture of the stage.
///
/// @param svg an `svg` element
/// @param shown the part of it that has content
public record Figure(String caption, String svg, Box shown) {}
