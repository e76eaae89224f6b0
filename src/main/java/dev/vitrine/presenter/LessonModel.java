package dev.vitrine.presenter;

import dev.vitrine.lesson.CodePage;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.AnswerSheet;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.picture.playback.Sentence;
import dev.vitrine.picture.words.ShownQuestion;
import dev.vitrine.picture.words.Votes;
import dev.vitrine.run.player.Turn;
import dev.vitrine.support.text.Language;

import javafx.beans.property.BooleanProperty;
import javafx.beans.property.IntegerProperty;
import javafx.beans.property.ObjectProperty;
import javafx.beans.property.ReadOnlyBooleanProperty;
import javafx.beans.property.ReadOnlyIntegerProperty;
import javafx.beans.property.ReadOnlyObjectProperty;
import javafx.beans.property.SimpleBooleanProperty;
import javafx.beans.property.SimpleIntegerProperty;
import javafx.beans.property.SimpleObjectProperty;
import javafx.beans.property.SimpleStringProperty;
import javafx.beans.property.StringProperty;
import javafx.collections.FXCollections;
import javafx.collections.ObservableList;

import org.jspecify.annotations.Nullable;

import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// The view model of the current lesson. The events of the lesson's player update it.
///
/// ```text
/// IDLE ─start→ RUNNING ─→ FINISHED
///                 └─────→ FAILED          each may be started again
/// ```
public final class LessonModel {
    public enum Phase {
        /// No lesson: free play.
        IDLE,
        RUNNING,
        FINISHED,
        /// The lesson stopped with an error, which the narration shows.
        FAILED
    }

    /// The input that the lesson waits for. It determines the action of the main button.
    public enum Prompt {
        /// The lesson acts or waits for the cluster.
        NONE,
        /// The student reads; the button shows what happens.
        SHOW,
        /// The student acts on the stage; the button does it instead.
        TURN,
        /// A precondition of the next step is missing; the button restores it.
        REPAIR,
        /// The student has seen the result.
        CONTINUE
    }

    /// A chapter of the lesson.
    ///
    /// @param steps how many steps it has
    public record Chapter(String title, Progress progress, int steps) {}

    /// The content of the first screen, which shows a running cluster and leads to the lessons.
    ///
    /// @param isFirst whether the user is here for the first time
    /// @param next the title of the next lesson; empty while the list is being read
    /// @param minutes the duration of the next lesson; 0 if unknown
    public record Welcome(boolean isFirst, String next, int minutes) {}

    public enum Progress {
        TO_COME,
        NOW,
        DONE
    }

    /// A fact that the lesson checks.
    ///
    /// @param found the value that was found, or how long the fact took to hold; empty until it is
    ///   checked
    public record Check(String text, Verdict verdict, String found) {}

    public enum Verdict {
        OPEN,
        /// The fact holds now, but only the end of the step counts.
        SO_FAR,
        HOLDS,
        FAILS
    }

    private final ObjectProperty<Phase> phase =
            new SimpleObjectProperty<>(this, "phase", Phase.IDLE);
    private final ObjectProperty<Language> language =
            new SimpleObjectProperty<>(this, "language", Language.ENGLISH);
    private final ObjectProperty<Glossary> glossary =
            new SimpleObjectProperty<>(this, "glossary", Glossary.NONE);
    private final StringProperty title = new SimpleStringProperty(this, "title", "");
    private final StringProperty narration = new SimpleStringProperty(this, "narration", "");
    private final StringProperty explanation = new SimpleStringProperty(this, "explanation", "");
    private final StringProperty next = new SimpleStringProperty(this, "next", "");
    private final IntegerProperty chapter = new SimpleIntegerProperty(this, "chapter");
    private final IntegerProperty held = new SimpleIntegerProperty(this, "held");
    private final ObjectProperty<Prompt> prompt =
            new SimpleObjectProperty<>(this, "prompt", Prompt.NONE);
    private final ObjectProperty<@Nullable Turn> turn = new SimpleObjectProperty<>(this, "turn");
    private final ObjectProperty<@Nullable Welcome> welcome =
            new SimpleObjectProperty<>(this, "welcome");
    private final ObjectProperty<Sentence> spoken =
            new SimpleObjectProperty<>(this, "spoken", Sentence.NONE);
    private final StringProperty missing = new SimpleStringProperty(this, "missing", "");
    private final ObjectProperty<@Nullable Long> selected =
            new SimpleObjectProperty<>(this, "selected");
    private final IntegerProperty step = new SimpleIntegerProperty(this, "step");
    private final ObjectProperty<@Nullable Set<Term>> terms =
            new SimpleObjectProperty<>(this, "terms");

    private final ObjectProperty<@Nullable Ending> ending =
            new SimpleObjectProperty<>(this, "ending");
    private final StringProperty waitsFor = new SimpleStringProperty(this, "waitsFor", "");
    private final ObjectProperty<@Nullable ShownQuestion> question =
            new SimpleObjectProperty<>(this, "question");
    private final ReferenceModel references = new ReferenceModel();
    private final ReviewModel review = new ReviewModel();
    private final TrialModel trial = new TrialModel(phase, references);
    private final CodeModel code = new CodeModel(phase, trial);
    private final ChallengeModel challenge = new ChallengeModel();
    private final PuzzleModel puzzle = new PuzzleModel(challenge);
    private final AutoModel auto = new AutoModel();
    private final BooleanProperty lecture = new SimpleBooleanProperty(this, "lecture");
    private final ObjectProperty<@Nullable Lesson> lesson =
            new SimpleObjectProperty<>(this, "lesson");
    private final ObjectProperty<@Nullable Lesson> talk = new SimpleObjectProperty<>(this, "talk");
    private final TitlePages titles = new TitlePages(talk, lecture, chapter, step);
    private final DiagnosisModel diagnosis = new DiagnosisModel(lesson);
    private final StringProperty notes = new SimpleStringProperty(this, "notes", "");
    private final ObservableList<Chapter> chapters = FXCollections.observableArrayList();
    private final ObservableList<Check> checks = FXCollections.observableArrayList();

    /// The votes in this lesson by chapter and step. They stay when the speaker goes back.
    private final Map<List<Integer>, Votes> votesByStep = new HashMap<>();

    /// The id of the lesson that [#votesByStep] belongs to.
    private String votedLesson = "";

    private List<AnswerSheet.Entry> earlierAnswers = List.of();

    /// Resets everything for a new lesson.
    public void begin(String lesson, List<String> chapterTitles) {
        reset(
                lesson,
                chapterTitles.stream()
                        .map(chapter -> new Chapter(chapter, Progress.TO_COME, 1))
                        .toList(),
                null);
        phase.set(Phase.RUNNING);
        this.lesson.set(null);
    }

    /// Resets everything for a new lesson. A challenge shows no chapters.
    public void begin(Lesson lesson) {
        if (!lecture.get() || !lesson.id().equals(votedLesson)) {
            forgetVotes();
        }
        votedLesson = lesson.id();
        reset(
                lesson.title(),
                (lesson.isChallenge() ? List.<Lesson.Chapter>of() : lesson.chapters())
                        .stream()
                                .map(each ->
                                        new Chapter(
                                                each.title(),
                                                Progress.TO_COME,
                                                each.steps().size()))
                                .toList(),
                lesson.knows() == null ? null : new LinkedHashSet<>(lesson.knows()));
        phase.set(Phase.RUNNING);
        this.lesson.set(lesson);
    }

    /// @param known the terms that are explained already; null if the stage shows all labels
    private void reset(String lesson, List<Chapter> toCome, @Nullable Set<Term> known) {
        title.set(lesson);
        next.set("");
        held.set(0);
        chapter.set(0);
        step.set(0);
        terms.set(known);
        ending.set(null);
        trial.clear();
        code.offer(CodePage.NONE);
        enterStep("", List.of());
        chapters.setAll(toCome);
    }

    /// Chapter `index`, from 0, starts; the previous ones are done.
    public void enterChapter(int index) {
        for (int i = 0; i < chapters.size(); i++) {
            Progress progress =
                    i < index ? Progress.DONE : i == index ? Progress.NOW : Progress.TO_COME;
            Chapter each = chapters.get(i);
            chapters.set(i, new Chapter(each.title(), progress, each.steps()));
        }
        chapter.set(index < chapters.size() ? index + 1 : 0);
    }

    /// Resets the state of the step for a new step.
    ///
    /// @param words the step's narration
    /// @param facts the facts that this step checks
    public void enterStep(String words, List<String> facts) {
        references.clear();
        narration.set(words);
        explanation.set("");
        waitsFor.set("");
        prompt.set(Prompt.NONE);
        turn.set(null);
        missing.set("");

        selected.set(null);
        question.set(null);
        notes.set("");
        setFacts(facts);
    }

    public ReferenceModel references() {
        return references;
    }

    public ReviewModel review() {
        return review;
    }

    public DiagnosisModel diagnosis() {
        return diagnosis;
    }

    public TrialModel trial() {
        return trial;
    }

    public CodeModel code() {
        return code;
    }

    /// The references that the stage draws: the step's, those of the shown code, and the evidence
    /// for a puzzle's verdict.
    public List<Reference> stageReferences() {
        return Stream.of(
                        references.allProperty().get(),
                        code.references(),
                        puzzle.verdictProperty().get().evidence())
                .flatMap(List::stream)
                .toList();
    }

    /// The display names of the clients and groups.
    public ShownNames names() {
        Lesson now = lesson.get();
        return now == null ? ShownNames.NONE : now.names();
    }

    public boolean isAtFirstStep() {
        return chapter.get() == 1 && step.get() == 1;
    }

    /// Whether the student has a goal, and no steps: in a challenge or a puzzle.
    public boolean isTask() {
        return challenge().challenge() != null || puzzle().isShown();
    }

    /// Whether there is a step or a vote before the shown one.
    public boolean hasStepBefore() {
        return !diagnosis.isHidden() && (!isAtFirstStep() || isAfterVote());
    }

    public boolean canReplayStep() {
        return review().replayableProperty().get() && !diagnosis.isHidden();
    }

    /// Whether the lesson is at its first step, or has not reached a step yet.
    public boolean isAtStart() {
        return phase.get() == Phase.RUNNING && chapter.get() <= 1 && step.get() <= 1;
    }

    /// The turn that the student is asked to do; null for none, and while *Auto* does it.
    public @Nullable Turn studentsTurn() {
        return auto.isPlaying() ? null : turn.get();
    }

    /// The references whose text the student reads now.
    public List<Reference> shownReferences() {
        if (challenge.challenge() != null) {
            return challenge.hasVerdict()
                    ? references.allProperty().get()
                    : references.in(challenge.eventProperty().get());
        }
        if (code.isShown()) {
            return code.references();
        }
        String result = trial.isShown() ? trial.offerProperty().get().text() : explanation.get();
        if (!result.isEmpty()) {
            return references.in(result);
        }
        ShownQuestion asked = question.get();
        Turn due = studentsTurn();
        String first = asked == null || asked.right() == null ? narration.get() : "";
        String second =
                due != null ? due.text() : asked != null && asked.waits() ? asked.text() : "";
        return Stream.of(first, second).flatMap(text -> references.in(text).stream()).toList();
    }

    /// Shows a question to the student. In a lecture, the question gets the votes that the class
    /// has already given in this step.
    public void ask(ShownQuestion asked) {
        question.set(lecture.get() ? asked.with(votesSoFar()) : asked);
    }

    private Votes votesSoFar() {
        return votesByStep.getOrDefault(stepKey(), Votes.NONE);
    }

    private List<Integer> stepKey() {
        return List.of(chapter.get(), step.get());
    }

    /// Clears all votes, so that even a repeated question begins without votes.
    public void forgetVotes() {
        votesByStep.clear();
    }

    /// Selects an answer. In a lecture, adds a vote for the answer instead, unless the question
    /// asks for a number.
    public void choose(long answer) {
        ShownQuestion asked = question.get();
        if (lecture.get() && (asked == null || !asked.choices().isEmpty())) {
            changeVotes(votes -> votes.add(answer));
        } else {
            selected.set(answer);
        }
    }

    /// Takes back the last vote of the class.
    public void takeBackVote() {
        changeVotes(Votes::withoutLast);
    }

    /// Lets the speaker type how many students chose the first answer, or the next one.
    public void typeNextCount() {
        ShownQuestion asked = question.get();
        if (asked != null) {
            changeVotes(votes ->
                    votes.typeNext(
                            asked.choices().stream().map(ShownQuestion.Choice::value).toList()));
        }
    }

    public boolean isTypingCount() {
        ShownQuestion asked = question.get();
        return asked != null && asked.votes() != null && asked.votes().typing() != null;
    }

    /// Whether the lecture is past the question of this step.
    public boolean isAfterVote() {
        ShownQuestion asked = question.get();
        return lecture.get() && asked != null && asked.votes() != null && !asked.waits();
    }

    /// Applies a change to the votes on the waiting question. Does nothing unless a class is
    /// voting.
    public void changeVotes(UnaryOperator<Votes> change) {
        ShownQuestion asked = question.get();
        if (asked != null && asked.waits() && asked.votes() != null) {
            Votes changed = change.apply(asked.votes());
            votesByStep.put(stepKey(), changed.endTyping());
            question.set(asked.with(changed));
        }
    }

    /// Starts or ends a lecture. A waiting question switches between the votes of a class and the
    /// answer of one student.
    public void setLecture(boolean isLecture) {
        lecture.set(isLecture);
        ShownQuestion asked = question.get();
        if (asked == null || !asked.choices().isEmpty()) {
            selected.set(null);
        }
        if (asked != null && asked.waits()) {
            question.set(asked.with(isLecture ? votesSoFar() : null));
        }
    }

    /// Lists the facts of this step.
    public void setFacts(List<String> facts) {
        checks.setAll(facts.stream().map(fact -> new Check(fact, Verdict.OPEN, "")).toList());
    }

    /// Shows the result of a fact. Adds the fact if it is not listed.
    public void showResult(Check check) {
        if (check.verdict() == Verdict.HOLDS) {
            held.set(held.get() + 1);
        }
        for (int i = 0; i < checks.size(); i++) {
            if (checks.get(i).text().equals(check.text())) {
                checks.set(i, check);
                return;
            }
        }
        checks.add(check);
    }

    /// Shows the provisional result of a fact that is still open.
    public void preview(String fact, boolean holds) {
        for (int i = 0; i < checks.size(); i++) {
            Check check = checks.get(i);
            boolean isOpen = check.verdict() == Verdict.OPEN || check.verdict() == Verdict.SO_FAR;
            if (isOpen && check.text().equals(fact)) {
                checks.set(i, new Check(fact, holds ? Verdict.SO_FAR : Verdict.OPEN, ""));
            }
        }
    }

    /// Shows the end of a finished lesson, with the controls to try and the code examples.
    ///
    /// @param words the closing narration
    /// @param last null if the student has seen no step
    public void enterEnd(String words, Lesson.@Nullable Step last, CodePage programs) {
        List<Reference> signs =
                references.allProperty().get().stream()
                        .filter(each -> each.sign() != Sign.PIN)
                        .toList();
        enterStep(words, List.of());
        // The last page keeps the signs of the last step. Pins are dropped, because their facts are
        // no longer checked.
        references.allProperty().set(signs);
        if (last != null) {
            trial.offer(last);
        }
        code.offer(programs);
    }

    public void finish() {
        enterChapter(chapters.size());
        prompt.set(Prompt.NONE);
        waitsFor.set("");
        phase.set(Phase.FINISHED);
    }

    /// Ends the lesson with an error.
    ///
    /// @param why the reason in one sentence, which replaces the narration
    public void fail(String why) {
        narration.set(why);
        explanation.set("");
        prompt.set(Prompt.NONE);
        turn.set(null);
        waitsFor.set("");
        question.set(null);
        diagnosis.hiddenProperty().set(false);
        phase.set(Phase.FAILED);
    }

    /// Leaves the current lesson, puzzle, challenge or first screen.
    public void leave() {
        phase.set(Phase.IDLE);
        reset("", List.of(), null);
        lesson.set(null);
        challenge.leave();
        puzzle.leave();
        welcome.set(null);
    }

    public PuzzleModel puzzle() {
        return puzzle;
    }

    public ChallengeModel challenge() {
        return challenge;
    }

    /// Changes when the texts are to be shown in another language.
    public ObjectProperty<Language> languageProperty() {
        return language;
    }

    /// The glossary in the lesson's language.
    public ObjectProperty<Glossary> glossaryProperty() {
        return glossary;
    }

    public ObjectProperty<Phase> phaseProperty() {
        return phase;
    }

    public StringProperty titleProperty() {
        return title;
    }

    /// The text of the current step: one or two sentences.
    public StringProperty narrationProperty() {
        return narration;
    }

    /// The explanation that is shown after the step's facts are checked.
    public StringProperty explanationProperty() {
        return explanation;
    }

    /// The title of the next lesson at the end of this one; empty for none.
    public StringProperty nextProperty() {
        return next;
    }

    /// The current chapter, from 1; 0 for none.
    public ReadOnlyIntegerProperty chapterProperty() {
        return chapter;
    }

    /// How many facts have held so far.
    public IntegerProperty heldProperty() {
        return held;
    }

    /// The input that the lesson waits for, which determines the action of the main button.
    public ObjectProperty<Prompt> promptProperty() {
        return prompt;
    }

    /// The task that the student should do on the stage; null when it is not the student's turn.
    public ObjectProperty<@Nullable Turn> turnProperty() {
        return turn;
    }

    /// Set while the first screen is shown; null in lessons.
    public ObjectProperty<@Nullable Welcome> welcomeProperty() {
        return welcome;
    }

    /// What the narrator says. While it speaks, it replaces the author's sentence.
    public ObjectProperty<Sentence> spokenProperty() {
        return spoken;
    }

    /// The sentence on the missing precondition of the next step; empty for none.
    public StringProperty missingProperty() {
        return missing;
    }

    /// The answer that the student has selected and not given yet; null for none.
    public ObjectProperty<@Nullable Long> selectedProperty() {
        return selected;
    }

    /// The current step of the chapter, from 1; 0 before the first.
    public IntegerProperty stepProperty() {
        return step;
    }

    /// The terms that are explained; null if the stage shows all labels.
    public ObjectProperty<@Nullable Set<Term>> termsProperty() {
        return terms;
    }

    /// The student's earlier answers in the steps that this run skips.
    public List<AnswerSheet.Entry> earlierAnswers() {
        return earlierAnswers;
    }

    public void setEarlierAnswers(List<AnswerSheet.Entry> answers) {
        earlierAnswers = List.copyOf(answers);
    }

    /// The student's results; null before the end of the lesson.
    public ObjectProperty<@Nullable Ending> endingProperty() {
        return ending;
    }

    /// The event that the lesson waits for, as text; empty for none.
    public StringProperty waitsForProperty() {
        return waitsFor;
    }

    public ObjectProperty<@Nullable ShownQuestion> questionProperty() {
        return question;
    }

    public AutoModel auto() {
        return auto;
    }

    /// Whether a speaker shows the lesson to a class.
    public ReadOnlyBooleanProperty lectureProperty() {
        return lecture;
    }

    /// The lesson that is played; null while it is loaded, and for none.
    public ReadOnlyObjectProperty<@Nullable Lesson> lessonProperty() {
        return lesson;
    }

    /// The current lesson if it is a talk: the user's own file, which belongs to no course.
    /// Otherwise null.
    public ObjectProperty<@Nullable Lesson> talkProperty() {
        return talk;
    }

    public boolean isTalk() {
        return talk.get() != null;
    }

    public TitlePages titles() {
        return titles;
    }

    /// The speaker's notes for this step in a lecture; may be empty.
    public StringProperty notesProperty() {
        return notes;
    }

    public ObservableList<Chapter> chapters() {
        return chapters;
    }

    public ObservableList<Check> checks() {
        return checks;
    }
}
