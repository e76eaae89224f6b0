package dev.vitrine.picture;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.picture.playback.Direction;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.playback.Source;
import dev.vitrine.picture.scene.RecordContents;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.TextMeasure;

/// A stage that draws the frames of a playback without episodes, as the window does.
public final class PlayedStage implements AutoCloseable {
    private final Recording recording = new Recording();
    private final StageLayout stage;
    private final Playback playback;
    private RecordContents contents = RecordContents.NONE;
    private int slowdown = 1;

    public PlayedStage(StageLayout stage) {
        this.stage = stage;
        playback =
                new Playback(
                        new Source(
                                recording,
                                Source.Reader.AT_ONCE,
                                (consumer, count) -> contents.readsSince(consumer, count)));
        playback.setDirector(() ->
                new Direction(
                        stage.options().isLesson() ? Direction.Screen.STEP : Direction.Screen.NONE,
                        false,
                        null,
                        null,
                        ShownNames.NONE,
                        slowdown,
                        null));
    }

    public void setContents(RecordContents next) {
        contents = next;
        stage.setContents(next);
    }

    public void setSlowdown(int times) {
        slowdown = times;
    }

    public Playback playback() {
        return playback;
    }

    /// The frame of the last drawing.
    public Frame frame() {
        return playback.frame();
    }

    /// Gives the playback the input's state and time, and draws its frame.
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        playback.take(input.snapshot(), input.nowMs(), 0);
        Frame frame = playback.step(input.frameMs());
        var _ = stage.show(frame);
        return stage.draw(input.with(frame.snapshot()), measure);
    }

    @Override
    public void close() {
        recording.close();
    }
}
