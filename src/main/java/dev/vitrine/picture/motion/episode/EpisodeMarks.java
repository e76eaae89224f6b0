package dev.vitrine.picture.motion.episode;

import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.PhaseDetail;
import dev.vitrine.picture.scene.ShownPhase;
import dev.vitrine.picture.scene.StageScene;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.TakenPlaces;
import dev.vitrine.picture.signs.Placer;

import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/// Draws the messages of a phase, and the marks of those who wait or decide. They lie above the
/// stage, and move in each frame.
public final class EpisodeMarks {
    /// A higher sign is a frame or a line, which a label may cross.
    private static final double SIGN_HEIGHT_MAX = 32;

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
        Placer placer = new Placer(drawing, taken.with(drawing));
        stage.elements().stream()
                .filter(EpisodeMarks::isSmallMark)
                .forEach(each -> placer.taken().reserve(each.bounds()));
        MarkShapes shapes =
                new MarkShapes(drawing, placer, new Box(0, 0, stage.width(), stage.height()));
        Parties parties = new Parties(stage.elements());
        Consumer<Ways> arrows = ways -> new ArrowMarks(shapes, ways, scene, shown, input).draw();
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
            Optional<Box> pill = marks.takePill();
            arrows.accept(new Ways(stations, parties, pill.stream().toList(), false));
            pill.ifPresent(marks::draw);
        } else {
            ControllerMarks marks = new ControllerMarks(shapes, stations, shown, input);
            Optional<Box> pill = marks.takePill();
            arrows.accept(new Ways(stations, parties, pill.stream().toList(), false));
            pill.ifPresent(marks::draw);
        }
    }

    /// Buttons and ticks consist of lines, which the placer would let a label cover.
    private static boolean isSmallMark(DrawnElement element) {
        return element.role() == DrawnElement.Role.BUTTON
                || (element.role() == DrawnElement.Role.READING
                        && element.bounds().height() <= SIGN_HEIGHT_MAX);
    }
}
