package dev.vitrine.ui.course;

import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.StageLayout;
import dev.vitrine.picture.scene.StageAnswers;
import dev.vitrine.picture.scene.StageOptions;
import dev.vitrine.picture.scene.StepNeeds;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.presenter.ChallengeModel.State;
import dev.vitrine.presenter.LessonModel;
import dev.vitrine.presenter.LessonModel.Phase;
import dev.vitrine.run.player.Turn;

import org.jspecify.annotations.Nullable;

import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/// Tells the stage what the present step of a lesson needs: its labels, its controls, and the
/// subjects that it points out.
public final class StepOnStage {
    /// The id of the view that shows one group. If a step names several groups, a comparison
    /// replaces that view.
    private static final String GROUPS = "groups";

    private final LessonModel model;
    private final StageLayout layout;

    /// The subjects that the step's `look` field names.
    private List<Subject> lookSubjects = List.of();

    public StepOnStage(LessonModel model, StageLayout layout) {
        this.model = model;
        this.layout = layout;
        model.phaseProperty()
                .subscribe(phase -> {
                    if (phase != Phase.RUNNING) {
                        lookSubjects = List.of();
                    }
                });
    }

    /// The caller must redraw the stage.
    ///
    /// @param isPast whether the stage shows the recording
    public void showOptions(boolean isPast) {
        Lesson puzzle = model.puzzle().lessonProperty().get();
        Set<Term> known =
                puzzle == null ? model.termsProperty().get() : StageOptions.termsOfPuzzle(puzzle);
        Turn turn = model.studentsTurn();
        ShownQuestion asked = model.questionProperty().get();
        layout.setOptions(
                new StageOptions(
                        true,
                        known == null ? EnumSet.allOf(Term.class) : known,
                        turn == null ? List.of() : turn.due(),
                        StepPosition.shownIn(model).map(Step::actions).orElse(List.of()),
                        // The pins of a verdict are not yet true in its replay.
                        model.stageReferences().stream()
                                .filter(each ->
                                        puzzle == null || !isPast || each.sign() != Sign.PIN)
                                .toList(),
                        lit(),
                        model.auto().isPlaying() && asked != null && asked.waits()
                                ? StageAnswers.UNATTENDED
                                : StageAnswers.of(asked, model.selectedProperty().get()),
                        model.names()));
        layout.setNeeds(
                puzzle == null
                        ? StepPosition.needsIn(model).orElse(null)
                        : StepNeeds.ofPuzzle(puzzle));
    }

    /// The reference under the mouse. If there is none and the test has failed, the first shown
    /// reference.
    private @Nullable Reference lit() {
        boolean hasFailed = model.challenge().stateProperty().get() == State.FAILED;
        Reference pointed = model.references().litProperty().get();
        return pointed == null && hasFailed && model.challenge().hasVerdict()
                ? model.shownReferences().stream().findFirst().orElse(null)
                : pointed;
    }

    public void follow(ViewDirective.Resolved directive) {
        lookSubjects =
                comparesGroups(directive) && directive.selected() != null
                        ? List.of(directive.selected())
                        : subjectsOf(directive);
    }

    /// Returns the subjects that the step looks at or refers to. The stage does not collapse them.
    public List<Subject> pointedOut() {
        if (model.puzzle().isShown()) {
            // Pointing out subjects would dim the rest of the stage.
            return List.of();
        }
        return Stream.concat(
                        lookSubjects.stream(),
                        model.stageReferences().stream().flatMap(each -> each.subjects().stream()))
                .distinct()
                .toList();
    }

    /// The selection after a directive that selects something. A group that the lesson asks about
    /// is shown in full, also in the next steps. Any other subject clears the selection.
    public static @Nullable Subject selectionOf(ViewDirective.Resolved directive) {
        return directive.selected() instanceof Subject.OfGroup ? directive.selected() : null;
    }

    static boolean comparesGroups(ViewDirective.Resolved directive) {
        return directive.tab().equals(GROUPS) && groupsOf(directive).size() > 1;
    }

    static List<String> groupsOf(ViewDirective.Resolved directive) {
        return subjectsOf(directive).stream()
                .map(thing -> thing instanceof Subject.OfGroup(String group) ? group : "")
                .filter(group -> !group.isEmpty())
                .distinct()
                .toList();
    }

    private static List<Subject> subjectsOf(ViewDirective.Resolved directive) {
        return Stream.concat(
                        directive.highlighted().stream(), Stream.ofNullable(directive.selected()))
                .toList();
    }
}
