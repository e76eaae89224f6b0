package dev.vitrine.ui.still;

import dev.vitrine.cluster.tools.OutputValue;
import dev.vitrine.export.slide.PlayedLesson;
import dev.vitrine.lesson.CodePage;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.OutputSpot;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.ViewDirective;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.HeadlessDrawing;
import dev.vitrine.picture.frames.AnswerMarks;
import dev.vitrine.picture.scene.ReferencedElements;
import dev.vitrine.picture.scene.UndrawnRecords;
import dev.vitrine.picture.shapes.Box;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.picture.shapes.DrawnElement;
import dev.vitrine.picture.shapes.TextMeasure;
import dev.vitrine.picture.signs.Dropped;
import dev.vitrine.picture.signs.StageMeasure;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.run.player.Audience;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.lesson.SmallScreen;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/// Checks that the stage shows the target of each reference whenever the student reads its text,
/// and the spots that answer a question. It also checks each picture for overlaps and jumps. It
/// builds no window.
public final class ReferenceCheck extends LessonMoments {
    private static final int CHANGES_MAX = 1_000;

    private final StillStage still;

    /// The changes of the model since the last picture. They are made together, because the cluster
    /// pauses for each visit to the JavaFX thread.
    private final List<Runnable> changes = new ArrayList<>();

    private final String where;
    private final boolean isProjector;
    private final Listener listener;
    private final boolean isPuzzle;

    /// The problems that this check or the one for another screen has reported.
    private final Set<List<Object>> reportedProblems;

    /// The measurements of the previous picture in the same chapter; null if there is none.
    private @Nullable StageMeasure before;

    private @Nullable ClientMoves clientsBefore;

    /// Whether the previous picture showed the output of a command, for which the stage may shrink.
    private boolean hadOutput;

    private @Nullable Box areaBefore;

    private CodePage code = CodePage.NONE;

    /// Screen pixels per drawing pixel in the last step.
    private double stepScale = 1;

    /// Receives the results of the check.
    @FunctionalInterface
    public interface Listener {
        /// Reports a reference or a clickable answer that the stage does not show.
        void unseen(String sentence);

        /// Reports a crowded picture, such as elements that overlap, touch or are crossed by a
        /// wire.
        default void crowded(String sentence) {}

        /// Reports an element that has moved without a cause. An author cannot fix that, so only
        /// tests override this method.
        default void jumped(String sentence) {}

        /// Reports the number of labels in a picture on the laptop, without records and offsets.
        default void labels(String moment, int count) {}

        /// Receives each drawing of the stage on the laptop.
        default void drawn(Drawing stage) {}
    }

    private ReferenceCheck(
            Audience next,
            PlayedLesson played,
            StillStage still,
            Listener listener,
            Set<List<Object>> said) {
        super(next, played, still.model());
        this.still = still;
        this.reportedProblems = said;
        this.isPuzzle = played.lesson().isPuzzle();
        this.isProjector = still.model().lectureProperty().get();
        this.where =
                isProjector
                        ? "on a projector"
                        : "at " + SmallScreen.WIDTH + "x" + SmallScreen.HEIGHT;
        this.listener = listener;
    }

    /// Plays a lesson, and checks it on a small laptop and on a projector.
    ///
    /// @param library in the language of the lesson
    public static LessonOutcome play(
            PlayedLesson played, Audience audience, LessonLibrary library, Listener listener)
            throws InterruptedException {
        return play(played, audience, library, listener, List.of(false, true));
    }

    /// Plays a lesson, and checks it only on a small laptop. That takes half the time of checking
    /// both screens.
    public static LessonOutcome playOnLaptop(
            PlayedLesson played, Audience audience, LessonLibrary library, Listener listener)
            throws InterruptedException {
        return play(played, audience, library, listener, List.of(false));
    }

    /// @param screens for each screen, whether it is a projector
    private static LessonOutcome play(
            PlayedLesson played,
            Audience audience,
            LessonLibrary library,
            Listener listener,
            List<Boolean> screens)
            throws InterruptedException {
        Texts.use(library.phrases());
        try {
            Set<List<Object>> said = new HashSet<>();
            TextMeasure measure = HeadlessDrawing.of(FontMeasure::new);
            Audience all = audience;
            for (boolean isProjector : screens) {
                StillStage still =
                        HeadlessDrawing.of(
                                () -> new StillStage(played, library, isProjector, measure));
                all = new ReferenceCheck(all, played, still, listener, said);
            }
            return played.play(all);
        } finally {
            Texts.use(Language.ENGLISH);
        }
    }

    @Override
    void follow(ViewDirective.Resolved directive) {
        still.follow(directive);
    }

    @Override
    void show(PlayedLesson.State state) {
        HeadlessDrawing.run(() -> {
            makeChanges();
            still.show(state);
        });
    }

    @Override
    void changeWindow(Runnable change) {
        changes.add(change);
        if (changes.size() >= CHANGES_MAX) {
            super.changeWindow(this::makeChanges);
        }
    }

    private void makeChanges() {
        List<Runnable> due = List.copyOf(changes);
        changes.clear();
        due.forEach(Runnable::run);
    }

    @Override
    void lookAt(String name) {
        StillStage.Picture picture = HeadlessDrawing.of(still::draw);
        HeadlessDrawing.of(() -> problems(name, picture)).forEach(listener::unseen);
        Drawing stage = picture.drawing();
        StageMeasure now = new StageMeasure(stage);
        ClientMoves clients = new ClientMoves(stage, shown());
        String moment = "In step %s %s, ".formatted(name, where);
        now.warnings().forEach(warning -> listener.crowded(moment + warning));
        boolean hasOutput = !still.model().references().outputsProperty().get().isEmpty();
        Box area = new Box(0, 0, stage.width(), stage.height());
        boolean makesRoom = (hasOutput || hadOutput) && !area.equals(areaBefore);
        hadOutput = hasOutput;
        areaBefore = area;
        // Nobody sees a hidden stage move.
        boolean isHidden = still.model().diagnosis().isHidden();
        // The controls can add any number of records.
        if (before != null
                && !isHidden
                && !makesRoom
                && !name.equals(TRIED)
                && !name.equals(CODE)) {
            now.jumpSince(before).ifPresent(jump -> listener.jumped(moment + jump + "."));
            Optional.ofNullable(clientsBefore)
                    .flatMap(clients::since)
                    .ifPresent(move -> listener.jumped(moment + move + "."));
        }
        if (!isProjector) {
            if (!name.equals(CODE)) {
                listener.labels(name, now.labels());
            }
            listener.drawn(stage);
        }
        before = isHidden ? null : now;
        clientsBefore = clients;
    }

    @Override
    public void onChapter(int number, Lesson.Chapter chapter) {
        super.onChapter(number, chapter);
        before = null;
    }

    @Override
    public void onCode(CodePage page) {
        super.onCode(page);
        code = page;
        takeCode(page);
    }

    /// Checks the code page again, because the student may press the controls before the code is
    /// shown.
    @Override
    public void onTried(Lesson.Step last) {
        super.onTried(last);
        if (!code.isEmpty()) {
            takeCode(code);
        }
    }

    private List<String> problems(String name, StillStage.Picture picture) {
        List<DrawnElement> elements = picture.drawing().elements();
        Box visible = picture.visible();
        // The code page scales the whole stage down, as the last page does, so use the scale of the
        // last step.
        double scale = name.equals(CODE) ? stepScale : picture.scale();
        stepScale = scale;
        List<String> problems = new ArrayList<>();
        for (Reference each : still.model().shownReferences()) {
            ReferencedElements named = ReferencedElements.of(each, elements);
            named.problem(visible, scale)
                    .filter(problem -> reportedProblems.add(List.of(name, each, problem)))
                    .ifPresent(problem ->
                            problems.add(
                                    "Step %s refers to \"%s\" (%s), but %s %s. %s"
                                            .formatted(
                                                    name,
                                                    each.phrase(),
                                                    each.address(),
                                                    where,
                                                    problem,
                                                    isPuzzle
                                                            ? named.advice(
                                                                    elements,
                                                                    "Refer to it in the explain of"
                                                                        + " the move that makes it"
                                                                        + " true, and give that"
                                                                        + " move a longer pauseMs.")
                                                            : named.advice(elements))));
            if (each.ends().size() > 1 && named.isDropped(Dropped.DropReason.NO_ARROW, elements)) {
                listener.crowded(
                        "In step %s %s, the arrow of \"%s\" has no room, so only its word is shown. Use a shorter word, or two things that are further apart."
                                .formatted(name, where, each.phrase()));
            }
        }
        new UndrawnRecords(elements)
                .in(still.model().shownReferences())
                .forEach(missing ->
                        listener.crowded(
                                "In step %s %s, %s. Refer to their offsets, so that the log stays at them, or use fewer records."
                                        .formatted(name, where, missing)));
        ShownQuestion asked = still.model().questionProperty().get();
        if (asked != null && asked.waits()) {
            List<OutputValue> values =
                    still.model().references().outputsProperty().get().stream()
                            .flatMap(output -> output.values().stream())
                            .toList();
            for (ShownQuestion.Choice choice : asked.choices()) {
                OutputSpot spot = choice.output();
                if (spot != null && values.stream().noneMatch(spot::is)) {
                    problems.add(
                            "Step %s lets the student click %s, but %s no output has this value."
                                    .formatted(name, spot, where));
                }
            }
        }
        // A class votes, and does not click.
        if (asked != null && asked.waits() && asked.votes() == null) {
            asked.spots().values().stream()
                    .filter(spot ->
                            AnswerMarks.boxes(spot, elements).stream().noneMatch(visible::overlaps))
                    .map(spot ->
                            "Step %s lets the student click %s, but %s the stage does not show it."
                                    .formatted(name, AnswerMarks.nameOf(spot), where))
                    .forEach(problems::add);
        }
        return problems;
    }
}
