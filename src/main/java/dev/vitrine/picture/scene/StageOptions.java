package dev.vitrine.picture.scene;

import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Puzzle;
import dev.vitrine.lesson.PuzzleLessons;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot.Range;
import dev.vitrine.model.projection.snapshot.Subject;
import dev.vitrine.picture.shapes.SignMeaning;

import org.jspecify.annotations.Nullable;

import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/// The options of the stage that do not come from the cluster: explained terms, references and the
/// student's turn.
///
/// @param isLesson whether the stage shows a lesson: in plain words, with few controls, and with
///   subjects dimmed that the lesson does not point at
/// @param terms the terms that are explained; labels of others are left out
/// @param turn the actions of the student's turn that are still to be done; their controls pulse
/// @param actions all actions of the step; a client that they start has an outline until then
/// @param references the references in the step's texts. With references nothing is dimmed
/// @param lit the reference that the mouse is on; null for none
/// @param answers the spots that answer the question of the step
/// @param names the display names of clients and groups in a translated lesson
public record StageOptions(
        boolean isLesson,
        Set<Term> terms,
        List<Action> turn,
        List<Action> actions,
        List<Reference> references,
        @Nullable Reference lit,
        StageAnswers answers,
        ShownNames names) {
    /// For exploring freely: all labels.
    public static final StageOptions EXPLORE =
            new StageOptions(false, EnumSet.allOf(Term.class), List.of());

    /// The terms that stay unexplained even in a lesson that shows all labels.
    private static final Set<Term> OMITTED_IN_LESSONS = EnumSet.of(Term.PORT, Term.INTERNAL_TOPIC);

    public StageOptions {
        EnumSet<Term> inOrder = EnumSet.noneOf(Term.class);
        inOrder.addAll(terms);
        terms = Collections.unmodifiableSet(inOrder);
        turn = List.copyOf(turn);
        references = references.stream().filter(each -> !answers.isGivenAwayBy(each)).toList();
    }

    /// Without a question.
    public StageOptions(
            boolean isLesson,
            Set<Term> terms,
            List<Action> turn,
            List<Action> actions,
            List<Reference> references,
            @Nullable Reference lit) {
        this(isLesson, terms, turn, actions, references, lit, StageAnswers.NONE);
    }

    /// Without the actions of a step.
    public StageOptions(
            boolean isLesson,
            Set<Term> terms,
            List<Action> turn,
            List<Reference> references,
            @Nullable Reference lit) {
        this(isLesson, terms, turn, List.of(), references, lit);
    }

    /// Without references.
    public StageOptions(boolean isLesson, Set<Term> terms, List<Action> turn) {
        this(isLesson, terms, turn, List.of(), null);
    }

    /// With the ids of clients and groups as their names.
    public StageOptions(
            boolean isLesson,
            Set<Term> terms,
            List<Action> turn,
            List<Action> actions,
            List<Reference> references,
            @Nullable Reference lit,
            StageAnswers answers) {
        this(isLesson, terms, turn, actions, references, lit, answers, ShownNames.NONE);
    }

    /// The terms whose labels both halves of a puzzle have.
    public static Set<Term> termsOfPuzzle(Lesson lesson) {
        Puzzle puzzle = new PuzzleLessons(lesson).puzzle();
        Set<Term> terms = EnumSet.allOf(Term.class);
        if (lesson.knows() != null) {
            terms.retainAll(lesson.knows());
        }
        // The student must see the settings that the puzzle is about.
        puzzle.prevention()
                .mayChange()
                .forEach(each -> Term.called(each.setting()).ifPresent(terms::add));
        terms.removeAll(OMITTED_IN_LESSONS);
        // The high watermark's label would take the line of the marks for read records.
        terms.remove(Term.HIGH_WATERMARK);
        // A student can open a puzzle before the lesson on rebalances, which explains generations.
        if (puzzle.references().stream().noneMatch(each -> each.sign() == Sign.GENERATION)) {
            terms.remove(Term.GENERATION);
        }
        return terms;
    }

    /// The display name of a client or a group.
    public String nameOf(String id) {
        return names.of(id);
    }

    /// Whether no label is left out.
    public boolean showsAll() {
        return terms.size() == Term.values().length;
    }

    /// Whether every term is explained, also those that lessons leave out. Then clients also show
    /// details that have no term: their settings and requests, their protocol, and outdated
    /// metadata.
    public boolean showsInternals() {
        return showsAll() && explains(Term.INTERNAL_TOPIC);
    }

    /// Whether a text of the step refers to this sign of the subject, or to all signs of this kind.
    boolean refersTo(Sign sign, Subject thing) {
        return references.stream()
                .filter(each -> each.sign() == sign)
                .anyMatch(each -> each.things().isEmpty() || each.subjects().contains(thing));
    }

    /// Whether a text of the step refers to a sign with this meaning.
    boolean refersTo(SignMeaning meaning) {
        return !meaning.isWords()
                && references.stream()
                        .filter(each -> each.sign() == meaning.sign())
                        .filter(each -> each.subjects().stream().allMatch(meaning::isAbout))
                        .anyMatch(each ->
                                each.offsets() == null
                                        || meaning.offsets() == null
                                        || each.offsets().overlaps(meaning.offsets()));
    }

    /// Whether a text of the step refers to this sign at an offset of a partition.
    boolean refersTo(Sign sign, TopicPartition id, long offset) {
        Subject own = new Subject.OfPartition(id.topic(), id.partition());
        for (Reference each : references) {
            Range offsets = each.offsets();
            if (each.sign() == sign
                    && (offsets == null
                            || (each.subjects().contains(own)
                                    && offsets.from() <= offset
                                    && offset < offsets.to()))) {
                return true;
            }
        }
        return false;
    }

    public boolean explains(Term term) {
        return terms.contains(term)
                && !(isLesson && showsAll() && OMITTED_IN_LESSONS.contains(term));
    }
}
