package dev.vitrine.run.player.replay;

import dev.vitrine.cluster.workload.LessonProducer;
import dev.vitrine.cluster.workload.ProducerPlan;
import dev.vitrine.engine.event.TopicPartition;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.model.projection.snapshot.RequestApi;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.model.projection.snapshot.Snapshot.ClientView;
import dev.vitrine.model.projection.snapshot.Snapshot.PartitionView;
import dev.vitrine.model.projection.snapshot.Snapshot.ReplicaView;
import dev.vitrine.model.projection.snapshot.Snapshot.TopicView;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/// The producers of a replayed run. They send nothing by themselves. After each action they send as
/// many records as in the first run, to the same partitions, but at most [LessonProducer#SEND_MAX]
/// for each producer.
final class ProducerReplay {
    private static final String MIN_IN_SYNC = "min.insync.replicas";

    /// The running producers, with their plans of the first run.
    private final Map<String, ProducerPlan> running = new LinkedHashMap<>();

    /// The names of paused producers.
    private final Set<String> paused = new HashSet<>();

    /// The number of records that each producer has been asked to send.
    private final Map<String, Long> requested = new TreeMap<>();

    /// The expected log end offsets once the requested records are stored.
    private final Map<TopicPartition, Long> endOffsets = new LinkedHashMap<>();

    /// The number of records of each topic that were requested before their partition was known.
    private final Map<String, Long> unplaced = new TreeMap<>();

    /// Adapts a replay to other values of a setting. If the setting decides the partitions of
    /// records, the sends lose their fixed partitions, and the producers choose again.
    static Lesson withOtherValues(ChangeableSetting varied, Lesson replay) {
        if (!varied.decidesPartitions()) {
            return replay;
        }
        return replay.withChapters(
                replay.chapters().stream()
                        .map(each ->
                                new Chapter(
                                        each.title(),
                                        each.throughout(),
                                        each.steps().stream()
                                                .map(ProducerReplay::withoutPartitions)
                                                .toList()))
                        .toList());
    }

    private static Step withoutPartitions(Step step) {
        return step.withActions(
                step.actions().stream()
                        .map(each ->
                                each instanceof Action.Send send && send.isAsPlanned()
                                        ? new Action.Send(
                                                send.producer(),
                                                send.records(),
                                                LessonProducer.AS_PLANNED)
                                        : each)
                        .toList());
    }

    boolean has(String client) {
        return running.containsKey(client);
    }

    List<Action> start(ProducerPlan plan) {
        running.put(plan.name(), plan);
        Action start = new Action.StartProducer(plan);
        return plan.recordsPerSecond() > 0
                ? List.of(start, new Action.PauseClient(plan.name()))
                : List.of(start);
    }

    /// Returns the actions that repeat an action on a running producer. Before it stops or crashes,
    /// the producer sends the remaining records of the first run.
    List<Action> follow(Action.OfClient action, Snapshot after) {
        String producer = action.client();
        return switch (action.effect()) {
            case PAUSES -> {
                paused.add(producer);
                yield List.of();
            }
            case RESUMES -> {
                paused.remove(producer);
                yield List.of();
            }
            case STOPS, CRASHES -> {
                List<Action> actions = new ArrayList<>(sends(after));
                running.remove(producer);
                paused.remove(producer);
                actions.add(action);
                yield actions;
            }
            case STARTS, NONE -> List.of(action);
        };
    }

    List<Action> delete(Action.DeleteKey deletion) {
        return repeat(deletion, deletion.producer(), 1, "");
    }

    /// Repeats a send that has its own key or content, and counts its records as requested.
    List<Action> send(Action.Send send) {
        return repeat(send, send.producer(), send.records(), send.topic());
    }

    private List<Action> repeat(Action action, String producer, long records, String topic) {
        ProducerPlan plan = running.get(producer);
        if (plan != null) {
            requested.merge(plan.name(), records, Long::sum);
            unplaced.merge(topic.isEmpty() ? plan.topic() : topic, records, Long::sum);
        }
        return List.of(action);
    }

    /// Returns the actions that let the producers with a rate send by themselves again.
    List<Action> resumeAll() {
        List<Action> actions = new ArrayList<>();
        for (ProducerPlan plan : running.values()) {
            if (plan.recordsPerSecond() > 0 && !paused.contains(plan.name())) {
                actions.add(new Action.ResumeClient(plan.name()));
            }
        }
        return actions;
    }

    /// Returns the sends that repeat the records since the last step, both those in the logs and
    /// those that still wait.
    List<Action> sends(Snapshot after) {
        List<Action> sends = new ArrayList<>();
        for (TopicView topic : after.topics()) {
            List<ProducerPlan> plans =
                    running.values().stream()
                            .filter(plan -> plan.topic().equals(topic.name()))
                            .toList();
            if (!plans.isEmpty()) {
                addSends(sends, topic, plans, after);
            }
        }
        return sends;
    }

    private void addSends(
            List<Action> sends, TopicView topic, List<ProducerPlan> plans, Snapshot after) {
        boolean anywhere =
                plans.stream()
                        .allMatch(plan ->
                                plan.keys().isEmpty()
                                        && plan.partition() == LessonProducer.AS_PLANNED);
        Map<String, Long> missing = new LinkedHashMap<>();
        plans.forEach(plan -> missing.put(plan.name(), missing(plan.name(), after)));
        if (!topic.isFedFromOutside()) {
            // Producers report their progress only now and then. Records that nobody has reported
            // are probably from the busiest producer.
            String busiest =
                    Collections.max(missing.entrySet(), Map.Entry.comparingByValue()).getKey();
            missing.put(busiest, (long) LessonProducer.SEND_MAX);
        }
        for (PartitionView view : topic.partitions()) {
            long end = view.logEnd();
            long from = endOffsets.getOrDefault(view.id(), 0L);
            long space = end - from - markers(view, from);
            endOffsets.put(view.id(), end);
            long known = Math.clamp(unplaced.getOrDefault(topic.name(), 0L), 0, Math.max(0, space));
            unplaced.merge(topic.name(), -known, Long::sum);
            space -= known;
            for (ProducerPlan plan : plans) {
                long records = Math.min(space, missing.getOrDefault(plan.name(), 0L));
                if (records > 0) {
                    int partition = anywhere ? view.id().partition() : LessonProducer.AS_PLANNED;
                    sends.add(new Action.Send(plan.name(), (int) records, partition));
                    missing.merge(plan.name(), -records, Long::sum);
                    requested.merge(plan.name(), records, Long::sum);
                    space -= records;
                }
            }
        }
        if (mayWait(topic, after)) {
            plans.forEach(plan -> addWaiting(sends, plan, after));
        }
    }

    /// Counts the transaction markers in the leader's log from an offset on. They are not records
    /// of a producer.
    private static long markers(PartitionView view, long from) {
        ReplicaView log = view.log(view.leader());
        return log == null ? 0 : log.markersFrom(from);
    }

    /// Adds a send for the producer's records that are in no log yet.
    private void addWaiting(List<Action> sends, ProducerPlan plan, Snapshot after) {
        long records = missing(plan.name(), after);
        if (records > 0) {
            sends.add(new Action.Send(plan.name(), (int) records, LessonProducer.AS_PLANNED));
            requested.merge(plan.name(), records, Long::sum);
            unplaced.merge(plan.topic(), records, Long::sum);
        }
    }

    /// Whether records may wait at their producers or on their way until the next action.
    private static boolean mayWait(TopicView topic, Snapshot after) {
        boolean isHeld =
                after.traffic().waiting().stream()
                        .anyMatch(frame ->
                                frame.isHeld()
                                        && !frame.isAnswer()
                                        && RequestApi.of(frame.apiKey()) == RequestApi.PRODUCE);
        int inSync = Integer.parseInt(topic.configs().getOrDefault(MIN_IN_SYNC, "1"));
        return isHeld
                || topic.partitions().stream()
                        .anyMatch(view -> view.isOffline() || view.isr().size() < inSync);
    }

    private long missing(String producer, Snapshot after) {
        ClientView view = after.client(producer);
        long sent = view == null || view.produced() == null ? 0 : view.produced().sent();
        return Math.clamp(
                sent - requested.getOrDefault(producer, 0L), 0, (long) LessonProducer.SEND_MAX);
    }
}
