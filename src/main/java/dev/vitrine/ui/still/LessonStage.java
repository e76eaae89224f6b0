package dev.vitrine.ui.still;

import dev.vitrine.export.handout.Figure;
import dev.vitrine.export.handout.LessonTranscript;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.export.slide.StillSnapshots;
import dev.vitrine.export.web.PageFormat;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Guidance;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.details.logs.StillRecords;
import dev.vitrine.picture.scene.StageAnswers;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.scene.ZoomLevel;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.sides.SideHistory;
import dev.vitrine.picture.sides.SidesLayout;
import dev.vitrine.ui.course.StepOnStage;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// Draws the stage of a lesson for its hand-out, as the lesson view shows it: with the contents of
/// records, and only with labels that the lesson has explained.
public final class LessonStage implements LessonTranscript.Stage {
    /// In pixels. At this width the texts are still readable on A4 paper.
    private static final double WIDTH = 1_000;

    /// The heights to try, in pixels. More partitions need more height.
    private static final double[] HEIGHTS = {460, 520, 580, 640, 700, 760, 820};

    private final Lesson lesson;
    private final PlayedLesson played;
    private final StageLayout layout = new StageLayout();

    /// Null for a lesson with one cluster.
    private final @Nullable SidesLayout sides;

    /// The terms that the lesson has explained so far; null shows all labels.
    private final @Nullable Set<Term> terms;

    private @Nullable Subject selected;
    private Guidance guidance = Guidance.NONE;
    private List<Action> actions = List.of();
    private List<Reference> references = List.of();

    /// Null before the first step.
    private @Nullable StepNeeds needs;

    public LessonStage(PlayedLesson played) {
        this.lesson = played.lesson();
        this.played = played;
        List<Term> known = played.lesson().knows();
        this.terms = known == null ? null : EnumSet.noneOf(Term.class);
        if (known != null && terms != null) {
            terms.addAll(known);
        }
        layout.setContents(StillRecords.of(played::data));
        layout.setReceived(played.received());
        SideHistory both = played.sides();
        this.sides =
                both == null
                        ? null
                        : new SidesLayout(
                                layout,
                                both,
                                StillRecords.of(played::rightData),
                                played.receivedOnRight());
    }

    /// Starts a step, and adds the terms that it introduces to the explained terms.
    ///
    /// @param number the chapter and the step: `2.3`
    @Override
    public void begin(String number, Step step) {
        guidance = step.guidance();
        actions = step.actions();
        references = List.of();
        needs = StepNeeds.ofStep(lesson, number);
        if (terms != null) {
            terms.addAll(step.guidance().introduces());
        }
    }

    /// Sets the references in the step's texts. Some signs are drawn only for a reference.
    @Override
    public void refer(List<Reference> all) {
        references = all;
    }

    /// Applies the selection that a step asks for. Only a group is selected; any other subject
    /// clears the selection.
    @Override
    public void follow(ViewDirective.Resolved directive) {
        if (directive.selected() != null) {
            selected = StepOnStage.selectionOf(directive);
        }
    }

    @Override
    public Figure draw(String caption) {
        PlayedLesson.State now = played.awaitState(guidance);
        return played.whilePaused(() ->
                HeadlessDrawing.of(() ->
                        Figure.of(
                                        onPaper(now),
                                        caption,
                                        source().description(input(now.left(), HEIGHTS[0])))
                                .withNarrow(onPhone(now))));
    }

    private Drawing onPhone(PlayedLesson.State state) {
        layout.setNarrow(true);
        Drawing narrow =
                drawAt(
                        input(
                                state.left(),
                                PageFormat.NARROW.width(),
                                PageFormat.NARROW.height(sides != null)));
        layout.setNarrow(false);
        return narrow;
    }

    private Drawing drawAt(DrawingInput input) {
        layout.setOptions(
                new StageOptions(
                        true,
                        terms == null ? EnumSet.allOf(Term.class) : terms,
                        List.of(),
                        actions,
                        references,
                        null,
                        StageAnswers.NONE,
                        lesson.names()));
        layout.setNeeds(needs);
        FontMeasure measure = new FontMeasure();
        return StillRecords.settled(() -> source().draw(input, measure));
    }

    private DrawingSource source() {
        return sides == null ? layout : sides;
    }

    private DrawingInput input(Snapshot snapshot, double height) {
        return sides == null
                ? input(snapshot, WIDTH, height)
                : input(snapshot, Math.max(WIDTH, SidesLayout.WIDTH), height + SidesLayout.AROUND);
    }

    private DrawingInput input(Snapshot snapshot, double width, double height) {
        return new DrawingInput(
                snapshot,
                StillSnapshots.laterMs(snapshot),
                width,
                height,
                0,
                selected,
                Theme.LIGHT.palette());
    }

    /// Draws the cluster for paper, where pale texts are hard to read, so nothing is dimmed. Uses
    /// the first height at which the record contents fit, or the lowest height if they never fit.
    private Drawing onPaper(PlayedLesson.State state) {
        Snapshot snapshot = state.left();
        if (sides != null) {
            sides.showRight(state.right());
        }

        for (double height : HEIGHTS) {
            Drawing drawing = drawAt(input(snapshot, height));
            if (layout.level() == ZoomLevel.RECORDS) {
                return drawing;
            }
        }
        return drawAt(input(snapshot, HEIGHTS[0]));
    }
}
