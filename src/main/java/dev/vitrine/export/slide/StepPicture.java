package dev.vitrine.export.slide;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.details.logs.StillRecords;
import dev.vitrine.picture.playback.Clip;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.scene.StageAnswers;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.DrawingSource;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.RecordHighlight;
import dev.vitrine.picture.shapes.Shape;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.sides.SidesLayout;
import dev.vitrine.run.RecordedMoment;
import dev.vitrine.run.RecordedRun;
import dev.vitrine.run.RunSpan;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/// The stage of one step of a [PlayedSteps], as the lesson view draws it. On the JavaFX thread.
public final class StepPicture implements DrawingSource {
    /// The size of the lesson view's stage on a laptop. Another size can give another arrangement.
    public static final double WIDTH = 1_280;

    public static final double HEIGHT = 500;

    private final StageLayout layout = new StageLayout();
    private final @Nullable SidesLayout sides;
    private final ViewDirective.Resolved look;
    private final PlayedSteps.State state;
    private final int index;
    private final boolean isResult;
    private RecordedMoment left;
    private RecordedMoment right;
    private Snapshot shown;
    private long nowMs;

    /// @param index of the step, from 0 through all chapters
    /// @param isResult false for the moment before the step acts
    public StepPicture(PlayedSteps played, int index, boolean isResult) {
        PlayedSteps.Result result = played.results().get(index);
        this.index = index;
        this.isResult = isResult;
        look = result.look();
        state = isResult ? result.after() : result.before();
        RunSpan.Mark mark = state.mark();
        Clip clip = played.clip(new RunSpan(mark, mark));
        left = new RecordedRun(clip.left()).at(mark.ms(), mark.events());
        right =
                clip.right() == null
                        ? left
                        : new RecordedRun(clip.right()).at(mark.ms(), mark.rightEvents());
        shown = state.left();
        nowMs = StillSnapshots.laterMs(shown);
        layout.setContents(StillRecords.of(() -> left));
        sides = played.connect(layout, StillRecords.of(() -> right));
        if (sides != null) {
            sides.showRight(state.right());
        }
    }

    /// Sets the references and the known terms that the picture draws, from the texts of a lesson.
    ///
    /// @param lesson may have other texts than the lesson that was played
    /// @param more further references to draw
    public void applyTexts(Lesson lesson, List<Reference> more) {
        List<Step> steps = lesson.allSteps();
        Set<Term> terms = EnumSet.allOf(Term.class);
        if (lesson.knows() != null) {
            terms.retainAll(lesson.knows());
            steps.subList(0, index + 1).forEach(each -> terms.addAll(each.guidance().introduces()));
        }
        Step step = steps.get(index);
        Stream<Reference> own =
                step.guidance().references().stream()
                        .filter(each -> isResult || !each.isResult())
                        .map(each -> each.withValues(state::filled, state.names()));
        layout.setOptions(
                new StageOptions(
                        true,
                        terms,
                        List.of(),
                        step.actions(),
                        Stream.concat(own, more.stream()).toList(),
                        null,
                        StageAnswers.NONE,
                        lesson.names()));
        layout.setNeeds(StepNeeds.ofStep(lesson, lesson.stepNumbers().get(index)).with(more));
    }

    public PlayedSteps.State state() {
        return state;
    }

    /// The references of the step's texts, with their values.
    public List<Reference> references() {
        return layout.options().references();
    }

    /// From now on the picture shows this frame of a clip.
    void show(Frame frame) {
        left = Objects.requireNonNull(frame.moment().recorded());
        shown = withClientsOf(state.left(), frame.snapshot());
        nowMs = frame.nowMs();
        var _ = layout.show(frame.with(shown));
        if (sides != null && frame.right() != null) {
            right = Objects.requireNonNull(frame.right().moment().recorded());
            Snapshot onRight = withClientsOf(state.right(), frame.right().snapshot());
            var _ = sides.showRight(frame.right().with(onRight));
        }
    }

    /// A client that a still picture shows stays on the stage, also if it has closed.
    private static Snapshot withClientsOf(Snapshot still, Snapshot moving) {
        return StillSnapshots.withClients(
                moving, still.clients().stream().filter(Snapshot.ClientView::inApp).toList());
    }

    @Override
    public String id() {
        return layout.id();
    }

    @Override
    public String describe(Snapshot any) {
        return layout.describe(shown);
    }

    @Override
    public Drawing draw(DrawingInput asked, TextMeasure measure) {
        List<Subject> pointedOut =
                Stream.of(
                                look.highlighted().stream(),
                                Stream.ofNullable(look.selected()),
                                references().stream().flatMap(each -> each.subjects().stream()))
                        .flatMap(each -> each)
                        .distinct()
                        .toList();
        DrawingInput input =
                new DrawingInput(
                        shown,
                        nowMs,
                        asked.width(),
                        asked.height(),
                        asked.travelMs(),
                        look.selected() instanceof Subject.OfGroup group ? group : null,
                        RecordHighlight.NONE,
                        pointedOut,
                        asked.palette(),
                        asked.frameMs());
        DrawingSource source = sides == null ? layout : sides;
        return withoutButtons(StillRecords.settled(() -> source.draw(input, measure)));
    }

    private static Drawing withoutButtons(Drawing drawing) {
        List<Box> buttons =
                drawing.elements().stream()
                        .filter(each ->
                                each.role() == DrawnElement.Role.BUTTON && each.action() != null)
                        .map(each -> each.bounds().inset(-2))
                        .toList();
        return new Drawing(
                drawing.width(),
                drawing.height(),
                drawing.shapes().stream()
                        .filter(shape ->
                                buttons.stream()
                                        .noneMatch(box ->
                                                box.contains(
                                                        shape instanceof Shape.Icon icon
                                                                ? icon.box()
                                                                : shape.bounds())))
                        .toList(),
                drawing.elements());
    }
}
