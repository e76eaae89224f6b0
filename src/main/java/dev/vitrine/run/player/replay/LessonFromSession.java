package dev.vitrine.run.player.replay;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.engine.config.BrokerSettings;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Clients;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.edit.StepOutcome;
import dev.vitrine.lesson.file.LessonSchema;
import dev.vitrine.model.projection.snapshot.RecordTotals;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.support.failure.UserFacingException;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/// Makes the steps of a lesson from what the user did in free play.
///
/// The [DraftSteps] are played twice. A step keeps only a sentence and facts that both runs
/// confirm, and a step that cannot be played is left out.
///
/// @param remarks a sentence for each difference from free play; the user must see them before
///   saving
public record LessonFromSession(Lesson lesson, List<String> remarks) {
    /// After this number of steps that failed, the lesson ends before the next such step.
    private static final int FAILED_STEPS_MAX = 4;

    /// A listener for each step that a trial run begins. All numbers count from 1.
    public interface Progress {
        Progress NONE = (_, _, _) -> {};

        void onStep(int run, int step, int steps);
    }

    /// Builds a new lesson from a session. The trial runs take some seconds.
    ///
    /// @param start the cluster with which the session began
    /// @throws UserFacingException if there is no step, or too many
    public static LessonFromSession of(
            String title,
            Topology start,
            TimingPreset timings,
            RecordedSession session,
            Progress progress)
            throws InterruptedException {
        DraftSteps draft = new DraftSteps(session, FirstSetUp.size(session.actions()));
        Lesson empty =
                new Lesson(
                        "",
                        title,
                        say("Recorded in free play."),
                        say("Watch what each step changes."),
                        "basics",
                        List.of(),
                        timings,
                        topology(start, draft.setUp()),
                        List.of(new Chapter(title, List.of(), List.of())),
                        0,
                        null,
                        null);
        return withTrialRuns(empty, draft, session, progress);
    }

    /// Appends the steps of a session to the last chapter of a lesson.
    ///
    /// @param session the user's actions after the lesson's last step
    public static LessonFromSession after(Lesson lesson, RecordedSession session, Progress progress)
            throws InterruptedException {
        DraftSteps draft = new DraftSteps(session, 0);
        return draft.steps().isEmpty()
                ? new LessonFromSession(lesson, session.leftOut())
                : withTrialRuns(lesson.repeatable(), draft, session, progress);
    }

    /// Builds the lesson's topology from the nodes and the set-up actions. Kafka's automatic leader
    /// election is off, so that leaders do not change while a student reads.
    private static Topology topology(Topology nodes, List<Action> setUp) {
        Map<String, String> settings = new TreeMap<>(nodes.settings());
        settings.put(BrokerSettings.AUTO_LEADER_REBALANCE_ENABLE.name(), "false");
        return new Topology(
                nodes.brokers(),
                nodes.controllers(),
                nodes.racks(),
                settings,
                nodes.users(),
                List.of(),
                only(Action.CreateTopic.class, setUp).stream()
                        .map(Action.CreateTopic::topic)
                        .toList(),
                new Clients(
                        only(Action.StartProducer.class, setUp),
                        only(Action.StartConsumer.class, setUp)),
                true);
    }

    private static <T> List<T> only(Class<T> kind, List<Action> actions) {
        return actions.stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private static LessonFromSession withTrialRuns(
            Lesson base, DraftSteps draft, RecordedSession session, Progress progress)
            throws InterruptedException {
        List<String> remarks = new ArrayList<>(session.leftOut());
        List<DraftStep> steps = new ArrayList<>(draft.steps());
        if (steps.size() + base.chapters().getLast().steps().size() > LessonSchema.STEPS_MAX) {
            throw new UserFacingException(say("These are too many actions for one lesson."));
        }
        List<DraftRun> runs = new ArrayList<>();
        int failures = 0;
        while (runs.size() < 2) {
            if (steps.isEmpty()) {
                throw new UserFacingException(
                        say("You have not done anything yet that a lesson can repeat."));
            }
            DraftRun run =
                    DraftRun.of(
                            with(
                                    base,
                                    steps.stream().map(each -> each.with(List.of(), "")).toList()),
                            step ->
                                    progress.onStep(
                                            runs.size() + 1, step, base.steps() + steps.size()));
            int failed = run.endedSteps() - base.steps();
            if (run.broken().isEmpty()) {
                runs.add(run);
            } else if (failed < 0) {
                throw new UserFacingException(say("The run stopped early: %s.", run.broken()));
            } else if (++failures > FAILED_STEPS_MAX) {
                remarks.add(
                        say(
                                "The lesson ends before “%s” The reason: %s.",
                                steps.get(failed).narration(), run.broken()));
                steps.subList(failed, steps.size()).clear();
                runs.add(run);
            } else {
                remarks.add(
                        say(
                                "This step is left out: “%s” The reason: %s.",
                                steps.remove(failed).narration(), run.broken()));
                runs.clear();
            }
        }
        remarks.addAll(unreached(steps, base.steps(), runs));
        remarks.addAll(otherLags(steps, base.steps(), runs.getFirst()));
        remarks.addAll(
                otherLeaders(
                        steps.getLast().recorded(),
                        runs.getFirst().after(base.steps() + steps.size() - 1)));
        return new LessonFromSession(
                with(base, confirmed(steps, base.steps(), runs.getFirst(), runs.getLast())),
                remarks);
    }

    private static List<Step> confirmed(
            List<DraftStep> drafts, int skipped, DraftRun one, DraftRun other) {
        List<Step> steps = new ArrayList<>();
        boolean agree = true;
        for (DraftStep draft : drafts) {
            int at = skipped + steps.size();
            agree &=
                    one.facts(at).equals(other.facts(at))
                            && one.isOrderly(at)
                            && other.isOrderly(at);
            List<StepOutcome> wanted =
                    around(steps.size(), drafts.size())
                            .mapToObj(drafts::get)
                            .flatMap(each -> each.outcomes().stream())
                            .toList();
            steps.add(new ConfirmedStep(draft, at, one, other, wanted, agree).step());
        }
        return steps;
    }

    private static IntStream around(int step, int steps) {
        return IntStream.range(Math.max(0, step - 1), Math.min(steps, step + 2));
    }

    /// A sentence for each harm to records in free play that the lesson does not reach in both
    /// runs.
    private static List<String> unreached(
            List<DraftStep> drafts, int skipped, List<DraftRun> runs) {
        List<String> sentences = new ArrayList<>();
        for (int i = 0; i < drafts.size(); i++) {
            for (StepOutcome wanted : drafts.get(i).outcomes()) {
                IntPredicate reaches =
                        step ->
                                runs.stream()
                                        .allMatch(run ->
                                                run
                                                        .outcomes(skipped + step, drafts.get(step))
                                                        .stream()
                                                        .anyMatch(wanted::isLike));
                if (wanted.isEssential() && around(i, drafts.size()).noneMatch(reaches)) {
                    sentences.add(
                            say(
                                    "The step “%s” does not always end as it did for you: “%s”",
                                    drafts.get(i).narration(), say(wanted.trouble().sentence())));
                }
            }
        }
        return sentences.stream().distinct().toList();
    }

    /// A sentence for each lag that grows in free play but not in the lesson, or the reverse.
    private static List<String> otherLags(List<DraftStep> drafts, int skipped, DraftRun run) {
        List<String> sentences = new ArrayList<>();
        for (int i = 1; i < drafts.size(); i++) {
            for (Snapshot.GroupView group : drafts.get(i).recorded().groups()) {
                String name = group.name();
                long recorded = lagOf(name, drafts.get(i).recorded());
                long played = lagOf(name, run.after(skipped + i));
                long recordedGrowth = recorded - lagOf(name, drafts.get(i - 1).recorded());
                long playedGrowth = played - lagOf(name, run.before(skipped + i));
                if ((recordedGrowth >= RecordTotals.BEHIND_MIN && (playedGrowth < 0 || played == 0))
                        || (playedGrowth >= RecordTotals.BEHIND_MIN
                                && (recordedGrowth < 0 || recorded == 0))) {
                    sentences.add(
                            say(
                                    "The step “%s” ends with another lag of %s: %s for you, and %s"
                                            + " in the lesson.",
                                    drafts.get(i).narration(), name, recorded, played));
                }
            }
        }
        return sentences;
    }

    private static long lagOf(String group, Snapshot state) {
        return Stream.ofNullable(state.group(group))
                .mapToLong(each -> Math.max(0, each.totalLag()))
                .sum();
    }

    /// A remark that names the partitions with other leaders than in free play; empty if there are
    /// none. It ignores leaders that were down in free play, because they were about to be
    /// replaced.
    private static List<String> otherLeaders(Snapshot recorded, Snapshot played) {
        String others =
                recorded.partitionsOfUsers().stream()
                        .filter(was ->
                                recorded.isUp(was.leader())
                                        && Stream.ofNullable(played.partition(was.id()))
                                                .anyMatch(is -> is.leader() != was.leader()))
                        .map(each -> each.id().toString())
                        .collect(Collectors.joining(", "));
        return others.isEmpty()
                ? List.of()
                : List.of(
                        say(
                                "The lesson waits for the result of each action. It ends with other"
                                        + " leaders for: %s.",
                                others));
    }

    private static Lesson with(Lesson base, List<Step> more) {
        List<Chapter> chapters = new ArrayList<>(base.chapters());
        Chapter last = chapters.removeLast();
        chapters.add(
                new Chapter(
                        last.title(),
                        last.throughout(),
                        Stream.concat(last.steps().stream(), more.stream()).toList(),
                        null,
                        last.picture()));
        return base.withChapters(chapters);
    }
}
