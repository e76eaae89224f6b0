package dev.vitrine.picture.frames.description;

import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.TextMeasure;

import java.util.function.Function;

/// Lays a picture out for its description, independently of any window or font. The area is so
/// large, and the letters are so narrow, that each sign has its longest form.
public final class DescriptionLayout {
    /// One pixel for each letter.
    public static final TextMeasure LETTERS = (text, _) -> text.length();

    private static final double WIDTH = 2_000;
    private static final double HEIGHT = 2_000;
    private static final double BROKER_WIDTH = 700;
    private static final double GROUP_WIDTH = 200;

    /// The height added for each partition and each client.
    private static final double ROW_HEIGHT = 200;

    /// The area stops growing beyond this number of brokers, groups or rows.
    private static final int SUBJECTS_MAX = 24;

    /// The maximum number of layout passes. A pass requests record contents, and the next pass has
    /// them.
    private static final int LAYOUTS_MAX = 8;

    private DescriptionLayout() {}

    /// Lays a moment out at rest, with all records that can be read at once. A large layout is
    /// slow, so it is repeated only if records have arrived.
    static Drawing layOut(
            DrawingInput moment,
            StageScene scene,
            RecordContents contents,
            Function<DrawingInput, Drawing> layout) {
        DrawingInput ample =
                new DrawingInput(
                        moment.snapshot(),
                        moment.nowMs(),
                        WIDTH
                                + room(scene.brokers().size(), BROKER_WIDTH)
                                + room(scene.groups().size(), GROUP_WIDTH),
                        HEIGHT
                                + room(
                                        scene.partitions().size() + scene.clients().size(),
                                        ROW_HEIGHT),
                        0,
                        moment.selection(),
                        moment.highlight(),
                        moment.pointedOut(),
                        moment.palette(),
                        DrawingInput.NO_PULSE);
        for (int count = 1; ; count++) {
            long version = contents.version();
            Drawing drawing = layout.apply(ample);
            var _ = contents.sendRequests();
            if (contents.version() == version || count == LAYOUTS_MAX) {
                return drawing;
            }
        }
    }

    private static double room(int things, double each) {
        return Math.min(things, SUBJECTS_MAX) * each;
    }
}
