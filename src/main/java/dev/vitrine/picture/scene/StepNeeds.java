package dev.vitrine.picture.scene;

import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Diagnosis;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Question;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.lesson.Spot;
import dev.vitrine.lesson.Trial;
import dev.vitrine.lesson.ViewDirective.Target;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.Route;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The subjects that a step names or acts on, and so needs on the stage. They come from the lesson
/// file and not from the cluster, so they do not change during the step. [LeftOut] finds the
/// subjects that the step does not need.
///
/// @param earlier the subjects of each earlier step of the chapter
/// @param later the subjects of all later steps of the chapter
/// @param showsClosed whether the step refers to a sign that any closed client may have
/// @param hasLanes whether the chapter shows responses or stopped requests between the producers
///   and the brokers
/// @param isPuzzle whether the student's moves decide what happens. Then the stage shows troubles,
///   and leaves out nothing
public record StepNeeds(
        List<Set<Subject>> earlier,
        Set<Subject> now,
        Set<Subject> later,
        boolean showsClosed,
        boolean hasLanes,
        ChapterNeeds chapterNeeds,
        boolean isPuzzle) {
    /// Creates the needs of a step that is not a puzzle.
    public StepNeeds(
            List<Set<Subject>> earlier,
            Set<Subject> now,
            Set<Subject> later,
            boolean showsClosed,
            boolean hasLanes,
            ChapterNeeds chapterNeeds) {
        this(earlier, now, later, showsClosed, hasLanes, chapterNeeds, false);
    }

    /// Both halves of a puzzle have the same stage. The stage reserves no space for a solution,
    /// because that would give a hint.
    public static StepNeeds ofPuzzle(Lesson lesson) {
        boolean isGrid =
                lesson.topology().topics().stream().mapToInt(Lesson.TopicPlan::partitions).sum()
                        > 1;
        Lesson.Chapter empty =
                new Lesson.Chapter(
                        "",
                        List.of(),
                        List.of(),
                        null,
                        isGrid ? Lesson.Picture.GRID : Lesson.Picture.AUTO);
        return new StepNeeds(
                List.of(),
                Set.of(),
                Set.of(),
                true,
                true,
                ChapterNeeds.of(lesson.withChapters(List.of(empty)), 0),
                true);
    }

    /// The shared steps of a diagnosis reserve no space for its case, because that would give a
    /// hint.
    ///
    /// @param chapter counted from 0
    /// @param index of the step in the chapter, counted from 0
    public static StepNeeds of(Lesson lesson, int chapter, int index) {
        Diagnosis diagnosis = lesson.diagnosis();
        boolean isShared = diagnosis != null && index < diagnosis.shared().size();
        return inChapter(isShared ? lesson.beforeFault() : lesson, chapter, index);
    }

    private static StepNeeds inChapter(Lesson lesson, int chapter, int index) {
        List<Step> steps = lesson.chapters().get(chapter).steps();
        Step step = steps.get(index);
        ChapterNeeds chapterNeeds = ChapterNeeds.of(lesson, chapter);
        // A chapter without references keeps all topics and clients.
        boolean keepsAll = chapterNeeds.references().isEmpty();
        List<Set<Subject>> things =
                steps.stream().map(each -> keepsAll ? Set.<Subject>of() : things(each)).toList();
        return new StepNeeds(
                things.subList(0, index),
                things.get(index),
                things.stream().skip(index + 1L).flatMap(Set::stream).collect(Collectors.toSet()),
                keepsAll
                        || step.guidance().references().stream().anyMatch(StepNeeds::isOfAnyClient),
                steps.stream().anyMatch(StepNeeds::hasLanes),
                chapterNeeds);
    }

    /// A challenge keeps all topics and clients, because each of them may explain its result.
    public static StepNeeds ofChallenge(Lesson lesson) {
        boolean hasLanes =
                lesson.chapters().getFirst().steps().stream().anyMatch(StepNeeds::hasLanes)
                        || lesson.referencesOfResults().stream()
                                .anyMatch(each -> each.sign() == Sign.ANSWER);
        return new StepNeeds(
                List.of(), Set.of(), Set.of(), true, hasLanes, ChapterNeeds.of(lesson, 0));
    }

    /// The needs of the last step, plus the subjects of the trial that follows it.
    public static StepNeeds ofTrial(Lesson lesson) {
        StepNeeds last =
                of(
                        lesson,
                        lesson.chapters().size() - 1,
                        lesson.chapters().getLast().steps().size() - 1);
        Trial trial = lesson.trial();
        Set<Subject> more = new HashSet<>(last.now);
        trial.references().forEach(each -> more.addAll(each.subjects()));
        trial.controls().stream()
                .flatMap(control -> control.actions().stream())
                .forEach(action -> more.addAll(things(action)));
        return new StepNeeds(
                last.earlier, more, last.later, last.showsClosed, last.hasLanes, last.chapterNeeds);
    }

    /// A copy that also needs the subjects of the given references.
    public StepNeeds with(List<Reference> references) {
        Set<Subject> more = new HashSet<>(now);
        references.forEach(each -> more.addAll(each.subjects()));
        return new StepNeeds(earlier, more, later, showsClosed, hasLanes, chapterNeeds);
    }

    /// The subjects of all steps of the chapter.
    public Set<Subject> ofChapter() {
        return Stream.concat(earlier.stream(), Stream.of(now, later))
                .flatMap(Set::stream)
                .collect(Collectors.toSet());
    }

    private static boolean isOfAnyClient(Reference reference) {
        boolean isNarrow =
                reference.sign() != null
                        && !reference.things().isEmpty()
                        && reference.subjects().stream()
                                .noneMatch(Subject.OfGroup.class::isInstance);
        return reference.has(SignTrait.NEEDS_CLOSED_CLIENTS) && !isNarrow;
    }

    private static Set<Subject> things(Step step) {
        Set<Subject> things = new HashSet<>();
        step.guidance().references().forEach(each -> things.addAll(each.subjects()));
        Stream.concat(
                        Stream.ofNullable(step.directive().selected()),
                        step.directive().highlighted().stream())
                .forEach(target -> {
                    if (target instanceof Target.OfThing(Subject thing)) {
                        things.add(thing);
                    }
                });
        spots(step).forEach(spot -> things.add(spot.thing()));
        // A step may stop a client or delete a topic only to free space. If the step needs that
        // subject, its text names it.
        step.actions().stream()
                .filter(each ->
                        !(each instanceof Action.StopClient || each instanceof Action.DeleteTopic))
                .forEach(action -> things.addAll(things(action)));
        return things;
    }

    /// The clients and topics that an action works on. A group counts only if its offsets are set,
    /// because it brings all its members to the stage.
    static List<Subject> things(Action action) {
        if (action instanceof Action.Unawaited(var request)) {
            return things(request);
        }
        return action.subjects().stream()
                .map(each ->
                        each instanceof Subject.OfPartition it
                                ? new Subject.OfTopic(it.topic())
                                : each)
                .filter(each ->
                        each instanceof Subject.OfClient
                                || each instanceof Subject.OfTopic
                                || (each instanceof Subject.OfGroup
                                        && action instanceof Action.SetOffsets))
                .toList();
    }

    /// The spots on the stage that are answers to the step's question.
    static Stream<Spot> spots(Step step) {
        return switch (step.question()) {
            case Question.OfNumber question -> question.offsets().stream();
            case Question.OfChoice question ->
                    question.choices().stream()
                            .flatMap(choice -> Stream.ofNullable(choice.place()))
                            .flatMap(place -> Stream.ofNullable(place.spot()));
            case null, default -> Stream.empty();
        };
    }

    private static boolean hasLanes(Step step) {
        return step.guidance().references().stream()
                        .anyMatch(each -> each.has(SignTrait.NEEDS_LANE))
                || step.actions().stream()
                        .anyMatch(action ->
                                action instanceof Action.Break(var template)
                                        && stopsProducer(template.sample()));
    }

    private static boolean stopsProducer(Fault fault) {
        return switch (fault) {
            case Fault.Hold hold -> isOfProducer(hold.route());
            case Fault.Drop drop -> isOfProducer(drop.route());
            case Fault.Fail fail -> isOfProducer(fail.route());
            case Fault.Swallow swallow -> isOfProducer(swallow.route());
            case Fault.Cut cut -> cut.from().isClient() || cut.to().isClient();
            default -> false;
        };
    }

    private static boolean isOfProducer(Route route) {
        return route.api().isEmpty()
                ? route.from().isClient() || route.to().isClient()
                : RequestApi.of(route.api()) == RequestApi.PRODUCE;
    }

    /// @param number the chapter and the step: `2.3`
    public static StepNeeds ofStep(Lesson lesson, String number) {
        String[] parts = number.split("\\.", -1);
        return lesson.isChallenge()
                ? ofChallenge(lesson)
                : of(lesson, Integer.parseInt(parts[0]) - 1, Integer.parseInt(parts[1]) - 1);
    }
}
