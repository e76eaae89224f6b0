package dev.vitrine.export.slide;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.details.logs.StillRecords;
import dev.vitrine.picture.scene.StageAnswers;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawingInput;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.Turn;

import java.util.EnumSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Stream;

/// Draws the stage at each step of a stored run, in all the ways in which a user can see it.
final class StoredStages implements Audience {
    /// @param name the step and the way, such as `2.3 narrow`
    record Stage(String name, StageLayout layout, DrawingInput input) {
        Drawing drawing() {
            return StillRecords.settled(() -> layout.draw(input, NO_FONT));
        }
    }

    /// All letters of a style are equally wide, so each system draws the same.
    static final TextMeasure NO_FONT =
            (text, style) -> text.length() * style.size() * (style.isMono() ? 0.6 : 0.5);

    private static final Box WIDE = new Box(0, 0, 1_340, 520);
    private static final Box NARROW = new Box(0, 0, 380, 900);

    /// A question is open, and has no place on the stage.
    private static final StageAnswers ASKED =
            new StageAnswers(List.of(), false, null, null, false, false, true);

    private final PlayedLesson played;
    private final Consumer<Stage> viewer;
    private final Set<Term> terms = EnumSet.allOf(Term.class);
    private String number = "";
    private Lesson.Step step;
    private List<Reference> references = List.of();

    StoredStages(PlayedLesson played, Consumer<Stage> viewer) {
        this.played = played;
        this.viewer = viewer;
        if (played.lesson().knows() != null) {
            terms.retainAll(played.lesson().knows());
        }
    }

    @Override
    public void onStep(String begun, Lesson.Step next) {
        number = begun;
        step = next;
        references = List.of();
        terms.addAll(next.guidance().introduces());
    }

    @Override
    public void onReferences(List<Reference> all) {
        references = all;
    }

    @Override
    public OptionalLong awaitAnswer(Question question) {
        show("question", ofLesson(terms, List.of(), ASKED), WIDE);
        return OptionalLong.empty();
    }

    @Override
    public CompletableFuture<Void> onTurn(Turn turn) {
        show("turn", ofLesson(terms, turn.actions(), StageAnswers.NONE), WIDE);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void onStepDone(String done, Lesson.Step whole, Snapshot snapshot) {
        StageOptions options = ofLesson(terms, List.of(), StageAnswers.NONE);
        show("wide", options, WIDE);
        show("narrow", options, NARROW);
        show("all labels", ofLesson(EnumSet.allOf(Term.class), List.of(), StageAnswers.NONE), WIDE);
        show("no references", new StageOptions(true, terms, List.of()), WIDE);
        show("puzzle", new StageOptions(false, terms, List.of()), WIDE);
        show("free play", StageOptions.EXPLORE, WIDE);
    }

    private StageOptions ofLesson(Set<Term> known, List<Action> turn, StageAnswers answers) {
        return new StageOptions(
                true,
                known,
                turn,
                step.actions(),
                references,
                null,
                answers,
                played.lesson().names());
    }

    private void show(String way, StageOptions options, Box size) {
        Snapshot snapshot = played.awaitState(step.guidance()).left();
        StageLayout layout = new StageLayout();
        layout.setContents(StillRecords.of(played::data));
        layout.setReceived(played.received());
        layout.setOptions(options);
        layout.setNarrow(size == NARROW);
        if (!options.isLesson()) {
            layout.setOnPress(_ -> false);
        } else if (!options.actions().isEmpty() || !options.references().isEmpty()) {
            layout.setNeeds(StepNeeds.ofStep(played.lesson(), number));
        }
        viewer.accept(new Stage(number + " " + way, layout, input(snapshot, size)));
    }

    /// A state in free play, wide and narrow.
    static List<Stage> inFreePlay(String name, Snapshot snapshot) {
        return Stream.of(WIDE, NARROW)
                .map(size -> {
                    StageLayout layout = new StageLayout();
                    layout.setOnPress(_ -> false);
                    layout.setNarrow(size == NARROW);
                    return new Stage(
                            name + (size == NARROW ? " narrow" : " wide"),
                            layout,
                            input(snapshot, size));
                })
                .toList();
    }

    private static DrawingInput input(Snapshot snapshot, Box size) {
        return new DrawingInput(
                snapshot,
                snapshot.atMs(),
                size.width(),
                size.height(),
                0,
                null,
                Theme.LIGHT.palette());
    }
}
