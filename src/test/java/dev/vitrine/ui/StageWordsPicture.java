package dev.vitrine.ui;

import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StoredLesson;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.Picture;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.details.logs.StillRecords;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Colour;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingBuilder;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.Paint;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.SignMeaning;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.run.player.Audience;

import javafx.application.Platform;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.function.Predicate;

/// Draws the stage with the names that the code has for its parts, for CHANGING.md.
public final class StageWordsPicture implements DrawingSource {
    private static final double WIDTH = 1_200;
    private static final double STAGE_HEIGHT = 430;
    private static final double NAMES_HEIGHT = 40;

    private final StageLayout stage = new StageLayout();

    public static void main(String[] args) throws IOException, InterruptedException {
        try (PlayedLesson played =
                StoredLesson.Source.shipped("three-by-three")
                        .open(LessonLibrary.shipped(LessonLibrary.ENGLISH))) {
            var _ = played.play(new Audience() {});
            Snapshot last = played.awaitState(Guidance.NONE).left();
            Picture.write(
                    Fx.on(() ->
                            Picture.of(
                                    new StageWordsPicture(played),
                                    last,
                                    last.atMs(),
                                    null,
                                    Theme.LIGHT,
                                    WIDTH,
                                    STAGE_HEIGHT + NAMES_HEIGHT,
                                    1)),
                    Path.of("assets/stage-words.png"));
        } finally {
            Platform.exit();
        }
    }

    private StageWordsPicture(PlayedLesson played) {
        stage.setContents(StillRecords.of(played::data));
        Reference pin =
                new Reference(
                        "",
                        "too slow",
                        "",
                        true,
                        "",
                        Sign.PIN,
                        List.of(new Target.OfThing(new Subject.OfClient("cook1"))),
                        null);
        stage.showDetails(true);
        stage.setOptions(
                new StageOptions(
                        true,
                        EnumSet.allOf(Term.class),
                        List.of(),
                        List.of(
                                pin,
                                Reference.to(Sign.COMMITTED, List.of(), null),
                                Reference.to(Sign.LEADER, List.of(), null)),
                        null));
    }

    @Override
    public String id() {
        return "words";
    }

    @Override
    public String describe(Snapshot snapshot) {
        return "The words of the picture";
    }

    @Override
    public Drawing draw(DrawingInput input, TextMeasure measure) {
        Drawing drawn =
                StillRecords.settled(() ->
                        stage.draw(
                                new DrawingInput(
                                        input.snapshot(),
                                        input.nowMs(),
                                        WIDTH,
                                        STAGE_HEIGHT,
                                        0,
                                        null,
                                        input.palette()),
                                measure));
        if (input.snapshot().nodes().isEmpty()) {
            return drawn;
        }
        DrawingBuilder all = new DrawingBuilder(measure);
        drawn.shapes().forEach(all::add);
        Box card = last(drawn, each -> each.role() == DrawnElement.Role.CLIENT);
        name(all, "card", card.right() - 30, card.bottom());
        Box wire =
                drawn.shapes().stream()
                        .filter(each ->
                                each instanceof Shape.Path path
                                        && path.xs().size() == 2
                                        && path.ys().getFirst().equals(path.ys().getLast()))
                        .map(Shape::bounds)
                        .max(Comparator.comparingDouble(Box::width))
                        .orElseThrow();
        name(all, "wire", wire.x() + 12, wire.centreY());
        Box note = last(drawn, Sign.LEADER);
        name(all, "note, in its place", note.x() + 4, note.bottom());
        Box mark = last(drawn, Sign.COMMITTED);
        name(all, "mark", mark.right() - 4, mark.bottom());
        Box cell =
                last(
                        drawn,
                        each ->
                                each.role() == DrawnElement.Role.RECORD
                                        && each.bounds().x() < WIDTH * 0.4);
        name(all, "cell", cell.centreX(), cell.bottom());
        Box pin = last(drawn, Sign.PIN);
        name(all, "pin", pin.centreX(), pin.bottom());
        return all.drawing(WIDTH, STAGE_HEIGHT + NAMES_HEIGHT);
    }

    private static Box last(Drawing drawn, Sign sign) {
        return last(
                drawn,
                each -> each.value() instanceof SignMeaning meaning && meaning.sign() == sign);
    }

    private static Box last(Drawing drawn, Predicate<DrawnElement> test) {
        return drawn.elements().stream()
                .filter(test)
                .map(DrawnElement::bounds)
                .max(Comparator.comparingDouble(Box::y))
                .orElseThrow();
    }

    private static void name(DrawingBuilder drawing, String word, double x, double y) {
        double below = STAGE_HEIGHT + NAMES_HEIGHT / 3;
        drawing.add(new Shape.Line(x, y, x, below, 1.5, Paint.of(Colour.TEXT)));
        drawing.add(new Shape.Dot(x, y, 3, Paint.of(Colour.TEXT), Paint.of(Colour.TEXT), 3));
        drawing.pill(x, below, word, Colour.TEXT, true);
    }
}
