package dev.vitrine.ui.still;

import dev.vitrine.picture.shapes.Box;

import org.jspecify.annotations.Nullable;

import java.awt.image.BufferedImage;

/// A picture of the window, and its text.
///
/// @param name of its file, without the ending
/// @param varying the area of the stage in pixels, if it differs from run to run; else null
public record Screenshot(
        String name, BufferedImage picture, PictureText text, @Nullable Box varying) {}
