package dev.vitrine.ui.still;

import dev.vitrine.picture.shapes.Box;

import org.jspecify.annotations.Nullable;

import java.awt.image.BufferedImage;

/// A picture of the lesson view.
///
/// @param name of its file, without the ending
/// @param varying the area that differs from run to run, in pixels; null for none
public record Screenshot(String name, BufferedImage picture, @Nullable Box varying) {}
