package dev.vitrine.ui.web;

import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.ui.film.Caption;
import dev.vitrine.ui.web.LessonData.Shot;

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

    /// The last drawing before the first phase.
    private Drawing calm = Drawing.EMPTY;

    /// The index of the first shot of the newest phase; -1 before the first.
    private int phaseStart = -1;

    /// Two drawings of that phase: with its message half way, and at its end.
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
            endPhase();
            phaseStart = shots.size();
            lead = Drawing.EMPTY;
        }
        ShownPhase phase = frame.phase();
        if (phaseStart < 0) {
            calm = drawing;
        } else if (phase != null) {
            lead = phase.sent() <= HALF_WAY ? drawing : lead;
            result = drawing;
        }
        Shot shot = new Shot(frames.add(drawing), captions.add(caption), null);
        // A phase keeps its time, so that its sentence can be read.
        boolean isIdle = phase == null && !shots.isEmpty() && shots.getLast().equals(shot);
        equalFrames = isIdle ? equalFrames + 1 : 0;
        if (equalFrames < EQUAL_FRAMES_MAX) {
            shots.add(shot);
        }
    }

    private void endPhase() {
        if (phaseStart >= 0) {
            Shot first = shots.get(phaseStart);
            shots.set(
                    phaseStart,
                    new Shot(first.frame(), first.caption(), Bands.ofPhase(calm, lead, result)));
        }
    }

    /// Call it after the last frame.
    List<Shot> shots() {
        endPhase();
        return shots;
    }
}
