package dev.vitrine.lesson;

import dev.vitrine.engine.event.AclRule;
import dev.vitrine.lesson.expression.ExpressionValues;
import dev.vitrine.lesson.expression.TextWithValues;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.NodeView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import org.jspecify.annotations.Nullable;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/// A lesson from a file: parsed, checked and ready for a `Player`.
///
/// @param id the file's name without `.json`; empty for a lesson that has no file
/// @param level `first steps`, `basics` or `advanced`
/// @param tags words for the search
/// @param watchFor what the student should look at, as a sentence; may be empty
/// @param timings the default timings
/// @param minutes how long a student needs; 0 if the lesson does not say
/// @param knows the terms that earlier lessons have explained; null if the stage shows all labels
/// @param challenge what the student may change before the only chapter, which is a test; null for
///   a lesson of steps
/// @param puzzle the goal of the student's moves; null for other lessons. The challenge after a win
///   has it, too
/// @param exercise the task for a program that the chapters test; null for other lessons
/// @param measures what a comparison measures; empty if the lesson does not say
/// @param sideBySide null for a lesson with one cluster
public record Lesson(
        String id,
        String title,
        String summary,
        String watchFor,
        String level,
        List<String> tags,
        TimingPreset timings,
        Topology topology,
        List<Chapter> chapters,
        int minutes,
        @Nullable List<Term> knows,
        @Nullable Challenge challenge,
        @Nullable Puzzle puzzle,
        @Nullable Exercise exercise,
        List<Measure> measures,
        @Nullable SideBySide sideBySide,
        Wording wording) {

    /// A lesson that is no exercise, and lists nothing to measure.
    public Lesson(
            String id,
            String title,
            String summary,
            String watchFor,
            String level,
            List<String> tags,
            TimingPreset timings,
            Topology topology,
            List<Chapter> chapters,
            int minutes,
            @Nullable List<Term> knows,
            @Nullable Challenge challenge) {
        this(
                id,
                title,
                summary,
                watchFor,
                level,
                tags,
                timings,
                topology,
                chapters,
                minutes,
                knows,
                challenge,
                null,
                null,
                List.of(),
                null,
                Wording.NONE);
    }

    /// The cluster and the clients at the start of the lesson.
    ///
    /// @param brokers the number of brokers; their ids start at 1
    /// @param controllers the number of nodes that are only controllers, with the next ids; if 0,
    ///   each broker is a controller, too
    /// @param racks the racks of the brokers, in order; brokers beyond the end have none
    /// @param settings settings of the brokers; they override those of the timings
    /// @param users with any, the cluster has ports for logins, and checks ACLs
    /// @param isRepeatable whether the same brokers lead in every run
    public record Topology(
            int brokers,
            int controllers,
            List<String> racks,
            Map<String, String> settings,
            List<String> users,
            List<AclRule> acls,
            List<TopicPlan> topics,
            Clients clients,
            boolean isRepeatable) {
        /// With leaders by chance, as in Kafka.
        public Topology(
                int brokers,
                int controllers,
                List<String> racks,
                Map<String, String> settings,
                List<String> users,
                List<AclRule> acls,
                List<TopicPlan> topics,
                Clients clients) {
            this(brokers, controllers, racks, settings, users, acls, topics, clients, false);
        }

        private Topology repeatable() {
            return new Topology(
                    brokers, controllers, racks, settings, users, acls, topics, clients, true);
        }

        /// What creates the users, ACLs and topics, and starts the clients.
        public List<Action> actions() {
            List<Action> all = new ArrayList<>();
            users.forEach(user -> all.add(new Action.SetUser(user, true)));
            acls.forEach(acl -> all.add(new Action.SetAcl(acl, true)));
            topics.forEach(topic -> all.add(new Action.CreateTopic(topic)));
            all.addAll(clients.consumers);
            all.addAll(clients.producers);
            return all;
        }

        /// Brokers that are controllers too, without topics and clients.
        public static Topology ofBrokers(int brokers, Map<String, String> settings) {
            return new Topology(
                    brokers,
                    0,
                    List.of(),
                    settings,
                    List.of(),
                    List.of(),
                    List.of(),
                    new Clients(List.of(), List.of()));
        }
    }

    /// @param replicas the brokers that hold each partition, the preferred leader first; empty if
    ///   the controller chooses
    public record TopicPlan(
            String name,
            int partitions,
            int replicationFactor,
            List<List<Integer>> replicas,
            Map<String, String> settings) {
        /// Whether each partition has a leader, and all replicas on running brokers are in sync
        /// with an open log.
        public boolean isReadyIn(Snapshot snapshot) {
            for (int number = 0; number < partitions; number++) {
                PartitionView view = snapshot.partition(name, number);
                if (view == null || view.isOffline()) {
                    return false;
                }
                for (int replica : view.replicas()) {
                    NodeView node = snapshot.node(replica);
                    boolean isDown = node != null && !node.isUp();
                    if (!isDown && (!view.isr().contains(replica) || view.log(replica) == null)) {
                        return false;
                    }
                }
            }
            return true;
        }

        /// A plan for a topic like this one.
        public static TopicPlan of(TopicView made) {
            List<List<Integer>> replicas = replicas(made);
            return new TopicPlan(
                    made.name(),
                    replicas.size(),
                    replicas.getFirst().size(),
                    replicas,
                    made.configs());
        }

        /// This plan with its replicas on the same brokers as in a cluster that has the topic. The
        /// topic may have more partitions by now.
        public TopicPlan placedAsIn(Snapshot snapshot) {
            TopicView made = snapshot.topic(name);
            return made == null || made.partitions().size() < partitions
                    ? this
                    : new TopicPlan(
                            name,
                            partitions,
                            replicationFactor,
                            replicas(made).subList(0, partitions),
                            settings);
        }

        private static List<List<Integer>> replicas(TopicView made) {
            return made.partitions().stream().map(PartitionView::replicas).toList();
        }
    }

    public record Clients(
            List<Action.StartProducer> producers, List<Action.StartConsumer> consumers) {}

    /// The arrangement of the stage that a chapter asks for.
    public enum Picture {
        /// The one that fits.
        AUTO,
        /// A row for each partition, and a column for each broker and group.
        GRID,
        /// The brokers one below the other, with all signs.
        CARDS,
        /// Topics and programs, without brokers.
        TOPICS;

        /// As a lesson file has it; empty for [#AUTO].
        public String word() {
            return this == AUTO ? "" : name().toLowerCase(Locale.ROOT);
        }

        public static Picture of(String word) {
            return word.isEmpty() ? AUTO : valueOf(word.toUpperCase(Locale.ROOT));
        }
    }

    /// @param throughout facts that are checked from the first step to the last
    /// @param diagnosis all cases, if the steps are those of one; otherwise null
    public record Chapter(
            String title,
            List<Expectation> throughout,
            List<Step> steps,
            @Nullable Diagnosis diagnosis,
            Picture picture) {
        public Chapter(String title, List<Expectation> throughout, List<Step> steps) {
            this(title, throughout, steps, null, Picture.AUTO);
        }
    }

    /// One step. Its parts are in the order in which they are played.
    ///
    /// @param narration one or two sentences; may be empty
    /// @param question asked before the step acts; the state at the end gives the answer; may be
    ///   null
    /// @param directive what the window shows during the step
    /// @param lets names for values, taken before the step acts
    /// @param explanation one or two sentences after the facts; may be empty
    /// @param variation one thing to change and try again; may be empty
    public record Step(
            String narration,
            ViewDirective directive,
            List<Binding> lets,
            @Nullable Question question,
            List<Action> actions,
            List<Wait> waits,
            List<Expectation> expectations,
            String explanation,
            String variation,
            Guidance guidance) {
        /// A step that only says something, and acts.
        public static Step of(String narration, List<Action> actions) {
            return new Step(
                    narration,
                    ViewDirective.UNCHANGED,
                    List.of(),
                    null,
                    actions,
                    List.of(),
                    List.of(),
                    "",
                    "",
                    Guidance.NONE);
        }

        /// Whether the output of the step before stays, because the question may be about it.
        public boolean keepsOutput() {
            return (question != null && actions.isEmpty())
                    || (question instanceof Question.OfChoice asked
                            && asked.choices().stream().anyMatch(each -> each.output() != null));
        }

        /// This step with other actions.
        public Step withActions(List<Action> others) {
            return new Step(
                    narration,
                    directive,
                    lets,
                    question,
                    others,
                    waits,
                    expectations,
                    explanation,
                    variation,
                    guidance);
        }

        /// This step with another question.
        public Step withQuestion(Question other) {
            return new Step(
                    narration,
                    directive,
                    lets,
                    other,
                    actions,
                    waits,
                    expectations,
                    explanation,
                    variation,
                    guidance);
        }

        /// This step with the present values in its texts.
        public Step withValues(ExpressionValues facts) {
            UnaryOperator<String> filled =
                    text -> TextWithValues.of(text, guidance.values(), facts);
            return new Step(
                    filled.apply(narration),
                    directive,
                    lets,
                    question == null ? null : question.withValues(filled, facts),
                    actions,
                    waits,
                    expectations,
                    filled.apply(explanation),
                    filled.apply(variation),
                    guidance.withValues(filled, facts));
        }

        private Step placedAsIn(Snapshot snapshot) {
            List<Action> placed = new ArrayList<>();
            for (Action action : actions) {
                placed.add(
                        action instanceof Action.CreateTopic(TopicPlan topic)
                                ? new Action.CreateTopic(topic.placedAsIn(snapshot))
                                : action);
            }
            return withActions(placed);
        }
    }

    /// This lesson with other chapters.
    public Lesson withChapters(List<Chapter> others) {
        return new Lesson(
                id,
                title,
                summary,
                watchFor,
                level,
                tags,
                timings,
                topology,
                others,
                minutes,
                knows,
                challenge,
                puzzle,
                exercise,
                measures,
                sideBySide,
                wording);
    }

    /// Only this number of its first steps, without the facts for whole chapters.
    public Lesson upTo(int steps) {
        List<Chapter> first = new ArrayList<>();
        int left = steps;
        for (Chapter chapter : chapters) {
            if (left > 0) {
                first.add(
                        new Chapter(
                                chapter.title,
                                List.of(),
                                chapter.steps.stream().limit(left).toList()));
            }
            left -= chapter.steps.size();
        }
        return withChapters(first);
    }

    /// This lesson on two clusters. Its topology and its steps have the left value.
    public Lesson onTwoClusters(SideBySide sides) {
        return sides.left()
                .applyTo(
                        new Lesson(
                                id, title, summary, watchFor, level, tags, timings, topology,
                                chapters, minutes, knows, challenge, puzzle, exercise, measures,
                                sides, wording));
    }

    /// @param task replaces the summary
    Lesson withChallenge(Challenge other, String task) {
        return new Lesson(
                id,
                title,
                task,
                watchFor,
                level,
                tags,
                timings,
                topology,
                chapters,
                minutes,
                knows,
                other,
                puzzle,
                exercise,
                measures,
                sideBySide,
                wording);
    }

    /// This lesson with the same replicas and leaders in every run.
    public Lesson repeatable() {
        return withTopology(topology.repeatable());
    }

    Lesson withTopology(Topology other) {
        return new Lesson(
                id,
                title,
                summary,
                watchFor,
                level,
                tags,
                timings,
                other,
                chapters,
                minutes,
                knows,
                challenge,
                puzzle,
                exercise,
                measures,
                sideBySide,
                wording);
    }

    /// This lesson with the replicas of its topics on the same brokers as in a cluster that has
    /// played it. So the same brokers lead.
    public Lesson placedAsIn(Snapshot snapshot) {
        List<Chapter> placed = new ArrayList<>();
        for (Chapter chapter : chapters) {
            placed.add(
                    new Chapter(
                            chapter.title,
                            chapter.throughout,
                            chapter.steps.stream().map(step -> step.placedAsIn(snapshot)).toList(),
                            chapter.diagnosis,
                            chapter.picture));
        }
        Topology placedTopology =
                new Topology(
                        topology.brokers,
                        topology.controllers,
                        topology.racks,
                        topology.settings,
                        topology.users,
                        topology.acls,
                        topology.topics.stream().map(each -> each.placedAsIn(snapshot)).toList(),
                        topology.clients,
                        topology.isRepeatable);
        return withTopology(placedTopology).withChapters(placed);
    }

    /// Null unless the student must find a hidden fault.
    public @Nullable Diagnosis diagnosis() {
        return chapters.isEmpty() ? null : chapters.getFirst().diagnosis;
    }

    /// This diagnosis in the case with a number. Any other lesson stays as it is.
    public Lesson inCase(int number) {
        Diagnosis all = diagnosis();
        return all == null ? this : withChapters(List.of(all.withNumber(number).chapter(title)));
    }

    /// This diagnosis with only the steps that all cases share. Any other lesson stays as it is.
    public Lesson beforeFault() {
        Diagnosis all = diagnosis();
        return all == null
                ? this
                : withChapters(
                        List.of(new Chapter(title, List.of(), all.shared(), all, Picture.AUTO)));
    }

    public String subtitle() {
        return wording.subtitle();
    }

    public List<String> learnt() {
        return wording.learnt();
    }

    public CodePage code() {
        return wording.code();
    }

    public ShownNames names() {
        return wording.names();
    }

    /// The ids of the clients and groups that it starts, in all its cases and controls.
    public Set<String> clientsAndGroups() {
        List<Action> all = actions();
        trial().controls().forEach(control -> all.addAll(control.actions()));
        Stream.ofNullable(diagnosis())
                .flatMap(it -> it.cases().stream())
                .flatMap(each -> each.steps().stream())
                .forEach(step -> all.addAll(step.actions));
        Set<String> ids = new TreeSet<>();
        for (Action action : all) {
            if (action instanceof Action.StartProducer(var plan)) {
                ids.add(plan.name());
            } else if (action instanceof Action.StartConsumer(var plan)) {
                ids.addAll(List.of(plan.name(), plan.group()));
            }
        }
        ids.remove("");
        return ids;
    }

    /// The numbers of its steps in order, such as `2.1`.
    public List<String> stepNumbers() {
        List<String> numbers = new ArrayList<>();
        for (int chapter = 1; chapter <= chapters.size(); chapter++) {
            for (int step = 1; step <= chapters.get(chapter - 1).steps.size(); step++) {
                numbers.add(chapter + "." + step);
            }
        }
        return numbers;
    }

    public boolean isExercise() {
        return exercise != null;
    }

    /// False for the challenge that follows a puzzle.
    public boolean isPuzzle() {
        return puzzle != null && challenge == null;
    }

    public boolean isChallenge() {
        return challenge != null;
    }

    /// All facts of the lesson, in order.
    public List<Expectation> facts() {
        List<Expectation> all = new ArrayList<>();
        for (Chapter chapter : chapters) {
            all.addAll(chapter.throughout);
            for (Step step : chapter.steps) {
                all.addAll(step.expectations);
            }
        }
        return all;
    }

    /// What creates the topics and starts the clients of the topology, and then the actions of all
    /// steps.
    public List<Action> actions() {
        List<Action> all = new ArrayList<>(topology.actions());
        chapters.forEach(chapter -> chapter.steps.forEach(step -> all.addAll(step.actions)));
        return all;
    }

    /// The terms that its steps explain, in order.
    public List<GlossaryTerm> explains() {
        return chapters.stream()
                .flatMap(chapter -> chapter.steps.stream())
                .flatMap(step -> step.guidance.explains().stream())
                .distinct()
                .toList();
    }

    /// The explained terms that the stage has labels for, in order.
    public List<Term> introduces() {
        return chapters.stream()
                .flatMap(chapter -> chapter.steps.stream())
                .flatMap(step -> step.guidance.introduces().stream())
                .distinct()
                .toList();
    }

    /// Whether one of its texts refers to the stage.
    public boolean hasReferences() {
        return !referencesOfResults().isEmpty()
                || chapters.stream()
                        .flatMap(chapter -> chapter.steps.stream())
                        .anyMatch(step -> !step.guidance.references().isEmpty());
    }

    /// Those of the texts that explain why a challenge is passed or failed; none for a lesson of
    /// steps.
    public List<Reference> referencesOfResults() {
        List<Reference> all = new ArrayList<>();
        if (challenge != null) {
            facts().forEach(fact -> all.addAll(fact.references()));
            all.addAll(challenge.references());
        }
        return all;
    }

    /// What the student can try after the last step.
    public Trial trial() {
        return chapters.stream()
                .flatMap(chapter -> chapter.steps.stream())
                .map(step -> step.guidance.trial())
                .reduce(Trial.NONE, (_, later) -> later);
    }

    /// The steps of all chapters.
    public List<Step> allSteps() {
        return chapters.stream().flatMap(chapter -> chapter.steps.stream()).toList();
    }

    public int steps() {
        return chapters.stream().mapToInt(chapter -> chapter.steps.size()).sum();
    }
}
