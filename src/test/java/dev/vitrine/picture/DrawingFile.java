package dev.vitrine.picture;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Picture;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.TextMeasure;

import java.io.IOException;
import java.nio.file.Path;

/// Paints a drawing into a file, for a person to look at.
public final class DrawingFile {
    private DrawingFile() {}

    public static void save(Drawing frame, Path file) throws IOException {
        DrawingSource source =
                new DrawingSource() {
                    @Override
                    public String id() {
                        return "frame";
                    }

                    @Override
                    public String describe(Snapshot snapshot) {
                        return "";
                    }

                    @Override
                    public Drawing draw(DrawingInput input, TextMeasure measure) {
                        return frame;
                    }
                };
        Picture.write(
                HeadlessDrawing.of(() ->
                        Picture.of(
                                source,
                                Snapshot.EMPTY,
                                0,
                                null,
                                Theme.LIGHT,
                                frame.width(),
                                frame.height(),
                                1)),
                file);
    }
}
