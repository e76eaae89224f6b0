package dev.vitrine.ui.still;

import dev.vitrine.picture.shapes.Box;

import org.jspecify.annotations.Nullable;

import java.awt.image.BufferedImage;
import java.util.List;

/// A picture of the window, and its text.
///
/// @param name the file name, without the extension
/// @param varying the area of the stage in pixels, if it differs from run to run; else null
/// @param parts the areas into which the stage is divided, in pixels. If an element of a part
///   varies, the rest of that part may move
/// @param ignored the areas beside the stage that are not compared
/// @param positional the areas that change when a step is inserted or removed elsewhere
public record Screenshot(
        String name,
        BufferedImage picture,
        PictureText text,
        @Nullable Box varying,
        List<Box> parts,
        List<Box> ignored,
        List<Box> positional) {
    public Screenshot(String name, BufferedImage picture, PictureText text, @Nullable Box varying) {
        this(name, picture, text, varying, List.of(), List.of(), List.of());
    }

    public Screenshot withPicture(BufferedImage other) {
        return new Screenshot(name, other, text, varying, parts, ignored, positional);
    }
}
