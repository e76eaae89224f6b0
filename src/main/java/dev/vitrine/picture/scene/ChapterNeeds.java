package dev.vitrine.picture.scene;

import dev.vitrine.cluster.workload.ConsumerPlan;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.SignTrait;
import dev.vitrine.lesson.Spot;
import dev.vitrine.lesson.Term;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;
import dev.vitrine.model.projection.snapshot.Subject;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The content that a chapter will show by its end. The stage reserves space for it from the first
/// step on, so that nothing moves later. The values come from the lesson file, and not from the
/// cluster.
///
/// @param references the references of all its steps
/// @param terms the terms that the lesson has introduced by the chapter's end
/// @param producers the producers that run at some time of the chapter; likewise `consumers`
/// @param needsBrokers whether it matters which broker has a log. In a diagnosis each broker may be
///   the cause
/// @param movesReplicas whether a broker may get a replica that it has not had
/// @param hasRights whether the lesson has users or ACLs
/// @param isAboutAcks whether the lesson introduces `acks` or lets the student change it, or the
///   chapter refers to it, to a loss, or to an answer and the ISR
public record ChapterNeeds(
        Lesson.Picture picture,
        List<Reference> references,
        Set<Term> terms,
        ExpectedLogs logs,
        List<ProducerPlan> producers,
        List<ConsumerPlan> consumers,
        ExpectedClients clients,
        CardNeeds cards,
        boolean needsBrokers,
        boolean movesReplicas,
        boolean hasRights,
        boolean isAboutAcks,
        long stepsWithControllers) {
    /// Reserves nothing, so only the present state decides the layout.
    public static final ChapterNeeds NONE = of(Lesson.Picture.AUTO);

    public static ChapterNeeds of(Lesson.Picture picture) {
        return new ChapterNeeds(
                picture,
                List.of(),
                Set.of(),
                ExpectedLogs.NONE,
                List.of(),
                List.of(),
                ExpectedClients.NONE,
                CardNeeds.NONE,
                true,
                false,
                false,
                false,
                0);
    }

    /// @param index of the chapter, from 0
    static ChapterNeeds of(Lesson lesson, int index) {
        Lesson.Chapter chapter = lesson.chapters().get(index);
        Lesson soFar = lesson.withChapters(lesson.chapters().subList(0, index + 1));
        List<Action> actions = new ArrayList<>(soFar.actions());
        // Reserve no cells for records that the student sends after the last step. The logs may
        // scroll then.
        int ofSteps = actions.size();
        List<Reference> references = new ArrayList<>(lesson.referencesOfResults());
        chapter.steps().forEach(step -> references.addAll(step.guidance().references()));
        if (index == lesson.chapters().size() - 1) {
            references.addAll(lesson.trial().references());
            lesson.trial().controls().forEach(control -> actions.addAll(control.actions()));
        }
        Map<String, ProducerPlan> producers = new LinkedHashMap<>();
        Map<String, ConsumerPlan> consumers = new LinkedHashMap<>();
        int before = lesson.withChapters(lesson.chapters().subList(0, index)).actions().size();
        Set<String> ended = new HashSet<>();
        ExpectedRecords expected = new ExpectedRecords();
        for (int i = 0; i < actions.size(); i++) {
            boolean isEarlier = i < before;
            if (i < ofSteps) {
                expected.add(actions.get(i), !isEarlier);
            }
            Action action = actions.get(i);
            ended.remove(action.startedClient());
            if (action instanceof Action.StartProducer(var plan)) {
                producers.put(plan.name(), plan);
            } else if (action instanceof Action.StartConsumer(var plan)) {
                consumers.put(plan.name(), plan);
            } else if (isEarlier && !action.endedClient().isEmpty()) {
                ended.add(action.endedClient());
            }
        }
        ended.removeIf(client -> refersTo(references, new Subject.OfClient(client)));
        producers.keySet().removeAll(ended);
        consumers.keySet().removeAll(ended);
        consumers.values().forEach(expected::addResults);
        List<Spot> offsets =
                chapter.steps().stream().flatMap(StepNeeds::spots).filter(Spot::isOffset).toList();
        offsets.forEach(expected::add);
        List<Sign> signs =
                references.stream().flatMap(each -> Stream.ofNullable(each.sign())).toList();
        return new ChapterNeeds(
                chapter.picture(),
                references,
                new LinkedHashSet<>(soFar.introduces()),
                expected.logs(),
                List.copyOf(producers.values()),
                List.copyOf(consumers.values()),
                ExpectedClients.of(actions.subList(0, before), chapter),
                CardNeeds.of(
                        actions.subList(0, before), chapter.steps(), lesson.referencesOfResults()),
                chapter.diagnosis() != null
                        || BrokerNeeds.needsBrokers(chapter.steps(), references, actions),
                actions.subList(before, ofSteps).stream()
                        .anyMatch(Action.Reassign.class::isInstance),
                actions.stream()
                        .anyMatch(each ->
                                each instanceof Action.SetAcl || each instanceof Action.SetUser),
                soFar.introduces().contains(Term.ACKS)
                        || signs.contains(Sign.ACKS)
                        || signs.containsAll(List.of(Sign.ANSWER, Sign.ISR))
                        || signs.contains(Sign.LOST)
                        || Stream.ofNullable(lesson.challenge())
                                .flatMap(it -> it.mayChange().stream())
                                .anyMatch(it -> it.setting().equals("acks")),
                chapter.steps().stream()
                        .filter(step ->
                                step.guidance().references().stream()
                                        .anyMatch(each -> each.has(SignTrait.BRINGS_CONTROLLERS)))
                        .count());
    }

    /// How many more partitions some topics will have by the end of the chapter.
    int rowsAhead(Snapshot now, Predicate<String> topics) {
        int more = 0;
        for (Map.Entry<String, Integer> each : logs.partitions().entrySet()) {
            TopicView topic = now.topic(each.getKey());
            if (topics.test(each.getKey())) {
                more += each.getValue() - (topic == null ? 0 : topic.partitions().size());
            }
        }
        return Math.max(0, more);
    }

    /// The names of the matching topics' producers or consumers, in the step that has the most of
    /// them. A consumer counts only if a text refers to it.
    public List<String> clientsAtOnce(boolean produce, Predicate<String> topics) {
        Stream<String> names =
                produce
                        ? producers.stream()
                                .filter(plan -> topics.test(plan.topic()))
                                .map(ProducerPlan::name)
                        : consumers.stream()
                                .filter(plan ->
                                        refersTo(plan) && plan.topics().stream().anyMatch(topics))
                                .map(ConsumerPlan::name);
        return clients.fullest(names.toList());
    }

    private static boolean refersTo(List<Reference> references, Subject thing) {
        return references.stream().anyMatch(each -> each.subjects().contains(thing));
    }

    /// Whether a text refers to the subject, or to one of its signs.
    boolean refersTo(Subject thing) {
        return refersTo(references, thing);
    }

    /// Whether the chapter is about transactions, and has two groups. A sentence then often
    /// compares the records that they get, with a reference to only one of them.
    public boolean comparesGroups() {
        return references.stream().anyMatch(each -> each.has(SignTrait.BRINGS_BOTH_GROUPS))
                && consumers.stream().map(ConsumerPlan::group).distinct().count() == 2;
    }

    /// Whether a text refers to a consumer or to its group.
    public boolean refersTo(ConsumerPlan plan) {
        return refersTo(new Subject.OfClient(plan.name()))
                || refersTo(new Subject.OfGroup(plan.group()));
    }
}
