package dev.vitrine.export.web;

import dev.vitrine.export.film.Caption;
import dev.vitrine.export.web.LessonData.Shot;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.shapes.Drawing;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;

/// Collects the animation that leads to a moment of a lesson's page, in one format.
final class Movement {
    /// Further equal frames are dropped between two episodes. Nobody wants to watch a wait in which
    /// nothing changes.
    private static final int EQUAL_FRAMES_MAX = 15;

    private static final double HALF_WAY = 0.5;

    private final PageFrames frames;
    private final PageCaptions captions;
    private final List<Shot> shots = new ArrayList<>();
    private Caption caption = Caption.NONE;
    private int equalFrames;

    /// The index of the first shot of the newest part: a phase, or all that comes before the first.
    private int partStart;

    /// The content of all drawings of that part, so that no shortened gap has a label.
    private Bands bands = new Bands();

    /// The drawing before that part; null before the first drawing.
    private @Nullable Drawing calm;

    /// Two drawings of that part: with a phase's message half way, and at its end.
    private Drawing lead = Drawing.EMPTY;

    private Drawing result = Drawing.EMPTY;

    Movement(PageFrames frames, PageCaptions captions) {
        this.frames = frames;
        this.captions = captions;
    }

    /// @param frame the playback's frame that the drawing shows
    void add(Drawing drawing, Frame frame) {
        Caption before = caption;
        caption = caption.then(frame);
        if (caption.episode() != before.episode() || caption.current() != before.current()) {
            endPart();
        }
        ShownPhase phase = frame.phase();
        calm = calm == null ? drawing : calm;
        lead = phase != null && phase.sent() <= HALF_WAY ? drawing : lead;
        result = drawing;
        bands.add(drawing);
        Shot shot = new Shot(frames.add(drawing), captions.add(caption), null, null);
        // A phase keeps its time, so that its sentence can be read.
        boolean isIdle = phase == null && !shots.isEmpty() && shots.getLast().equals(shot);
        equalFrames = isIdle ? equalFrames + 1 : 0;
        if (equalFrames < EQUAL_FRAMES_MAX) {
            shots.add(shot);
        }
    }

    private void endPart() {
        if (calm != null && partStart < shots.size()) {
            Shot first = shots.get(partStart);
            shots.set(
                    partStart,
                    new Shot(
                            first.frame(),
                            first.caption(),
                            bands.all(),
                            Focus.ofChanges(calm, lead, result)));
            partStart = shots.size();
            bands = new Bands();
            calm = result;
            lead = Drawing.EMPTY;
        }
    }

    /// Call it after the last frame.
    List<Shot> shots() {
        endPart();
        return shots;
    }
}
