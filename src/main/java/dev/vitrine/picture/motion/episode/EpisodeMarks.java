package dev.vitrine.picture.motion.episode;

import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.TakenPlaces;

import java.util.List;
import java.util.function.Consumer;

/// Draws the messages of a phase, and the marks of those who wait or decide. They lie above the
/// stage, and move in each frame.
public final class EpisodeMarks {
    private EpisodeMarks() {}

    /// Draws nothing for a watched cluster, because Vitrine has not seen its messages.
    ///
    /// @param stage the drawing of the cards, without animation
    public static void draw(
            DrawingBuilder drawing,
            Drawing stage,
            TakenPlaces taken,
            Stations stations,
            StageScene scene,
            ShownPhase shown,
            DrawingInput input) {
        if (input.snapshot().isWatched()) {
            return;
        }
        FreePlaces places =
                new FreePlaces(
                        new Box(0, 0, stage.width(), stage.height()), taken, stage.elements());
        MarkShapes shapes = new MarkShapes(drawing, places);
        Parties parties = new Parties(stage.elements());
        Consumer<Ways> arrows =
                ways -> {
                    ways.pills().forEach(places::keep);
                    new ArrowMarks(shapes, ways, scene, shown, input).draw();
                };
        if (shown.phase().detail() instanceof PhaseDetail.OfRecord record) {
            RecordMarks marks = new RecordMarks(shapes, parties, record, shown, input);
            Stations logs = marks.stations(stations);
            arrows.accept(new Ways(logs, parties, List.of(), !logs.equals(stations)));
            marks.draw();
        } else if (stations.cards().isEmpty()) {
            return;
        } else if (shown.episode().kind() == Episode.Kind.REBALANCE) {
            CoordinatorMarks marks =
                    new CoordinatorMarks(shapes, stations, parties, scene, shown, input);
            marks.drawFrames();
            arrows.accept(new Ways(stations, parties, marks.pill().stream().toList(), false));
            marks.draw();
        } else {
            ControllerMarks marks = new ControllerMarks(shapes, stations, shown, input);
            arrows.accept(new Ways(stations, parties, marks.pill().stream().toList(), false));
            marks.draw();
        }
    }
}
