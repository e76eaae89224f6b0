package dev.vitrine.player.replay;

import dev.vitrine.config.BrokerSettings;
import dev.vitrine.failure.UserFacingException;
import dev.vitrine.lesson.Action;
import dev.vitrine.lesson.Expectation;
import dev.vitrine.lesson.Expectation.When;
import dev.vitrine.lesson.FaultTemplate;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Chapter;
import dev.vitrine.lesson.Lesson.Clients;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.Lesson.Topology;
import dev.vitrine.lesson.TimingPreset;
import dev.vitrine.lesson.Wait;
import dev.vitrine.lesson.expression.ParsedExpression;
import dev.vitrine.lesson.file.LessonReader;
import dev.vitrine.lesson.file.LessonSchema;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.projection.snapshot.FaultText;
import dev.vitrine.projection.snapshot.Snapshot;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.action.ActionLog.Done;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.LongFunction;

/// Writes a session as a lesson that anybody can play, with a step for each action. The step names
/// the action, has the facts of its effect and waits until the cluster reaches the recorded state.
/// This is a [SessionReplay] with texts and [ActionFacts].
public final class LessonFromSession {
    private static final String WATCH =
            "Watch what each step does to leaders, in-sync replicas and logs.";

    private LessonFromSession() {}

    /// @param level as [Lesson#level]
    /// @param topology the cluster at the start of the run
    /// @param actionLog includes the actions of a lesson's steps
    /// @param timings the timings of the run
    /// @param untilMs later actions are left out
    /// @param past returns the state of the run at a time
    /// @throws UserFacingException with one sentence if there are no actions, or too many for a
    ///   file
    public static String write(
            String title,
            String level,
            Topology topology,
            TimingPreset timings,
            ActionLog actionLog,
            long untilMs,
            LongFunction<Snapshot> past) {
        List<Done> entries = actionLog.actionsUntil(untilMs);
        if (entries.isEmpty()) {
            throw new UserFacingException("you have not done anything yet at that point");
        }
        if (actionLog.fullAtMs() <= untilMs) {
            throw new UserFacingException("the action log was already full at that point");
        }
        Lesson replay = SessionReplay.of(bare(topology), actionLog, untilMs, past).lesson();
        Lesson again =
                new Lesson(
                        "",
                        title,
                        "Recorded in free play.",
                        WATCH,
                        level,
                        List.of(),
                        timings,
                        replay.topology(),
                        replay.chapters(),
                        0,
                        null,
                        null);
        String text = LessonWriter.write(describe(again, entries, untilMs, past));
        if (text.getBytes(StandardCharsets.UTF_8).length > LessonReader.FILE_BYTES_MAX) {
            throw new UserFacingException("these are too many actions for one lesson");
        }
        return text;
    }

    /// The same nodes without topics and clients. Kafka's automatic leader election is off, so that
    /// leaders do not change while a student reads.
    private static Topology bare(Topology with) {
        Map<String, String> settings = new TreeMap<>(with.settings());
        settings.putIfAbsent(BrokerSettings.AUTO_LEADER_REBALANCE_ENABLE.name(), "false");
        return new Topology(
                with.brokers(),
                with.controllers(),
                with.racks(),
                settings,
                with.users(),
                List.of(),
                List.of(),
                new Clients(List.of(), List.of()));
    }

    private static Lesson describe(
            Lesson again, List<Done> entries, long untilMs, LongFunction<Snapshot> past) {
        Snapshot then = past.apply(untilMs);
        ActionFacts facts = new ActionFacts();
        List<Step> steps = new ArrayList<>();
        List<Step> done = again.chapters().getFirst().steps();
        for (int i = 0; i < done.size(); i++) {
            Done entry = entries.get(i);
            long nextMs = i + 1 < entries.size() ? entries.get(i + 1).atMs() - 1 : untilMs;
            List<ActionFacts.Fact> effects =
                    facts.next(entry.action(), past.apply(entry.atMs() - 1), past.apply(nextMs));
            steps.addAll(withText(sentence(entry.action(), then), withFacts(done.get(i), effects)));
        }
        Step last = again.chapters().getLast().steps().getFirst();
        List<Action> resumed =
                last.actions().stream().filter(each -> !(each instanceof Action.Time)).toList();
        if (!resumed.isEmpty()) {
            steps.addAll(
                    withText(
                            "The producers continue at their own rate.",
                            with(last, "", resumed, List.of())));
        }
        List<Chapter> chapters = new ArrayList<>();
        for (int from = 0; from < steps.size(); from += LessonSchema.STEPS_MAX) {
            chapters.add(
                    new Chapter(
                            from == 0 ? "Recorded actions" : "More actions",
                            List.of(),
                            steps.subList(
                                    from, Math.min(steps.size(), from + LessonSchema.STEPS_MAX))));
        }
        return again.withChapters(chapters);
    }

    /// A step whose effect was not recorded has no facts, because the next action came at once.
    private static Step withFacts(Step step, List<ActionFacts.Fact> effects) {
        List<Expectation> facts = new ArrayList<>();
        step.expectations()
                .forEach(recorded -> facts.add(fact(recorded.text(), recorded.condition())));
        if (!facts.isEmpty()) {
            effects.stream()
                    .limit(Math.max(0, LessonSchema.ITEMS_MAX - facts.size()))
                    .map(each -> fact(each.text(), new ParsedExpression(each.condition())))
                    .toList()
                    .reversed()
                    .forEach(facts::addFirst);
        }
        return with(step, "", step.actions(), facts);
    }

    /// Another machine may be slower, so the usual time limit applies.
    private static Expectation fact(String text, ParsedExpression condition) {
        return new Expectation("", text, When.EVENTUALLY, condition, Wait.WITHIN_MS);
    }

    /// A step with its text. It becomes several steps if it has more actions than one step can
    /// have.
    private static List<Step> withText(String sentence, Step step) {
        List<Step> steps = new ArrayList<>();
        List<Action> left = step.actions();
        while (left.size() > LessonSchema.ITEMS_MAX) {
            steps.add(with(step, sentence, left.subList(0, LessonSchema.ITEMS_MAX), List.of()));
            left = left.subList(LessonSchema.ITEMS_MAX, left.size());
        }
        steps.add(with(step, sentence, left, step.expectations()));
        return steps;
    }

    private static Step with(
            Step step, String sentence, List<Action> actions, List<Expectation> facts) {
        return new Step(
                sentence,
                step.directive(),
                step.lets(),
                step.question(),
                actions,
                step.waits(),
                facts,
                step.explanation(),
                step.variation(),
                step.guidance());
    }

    // ---- words ---------------------------------------------------------------------------------

    private static String sentence(Action action, Snapshot then) {
        String sentence =
                switch (action) {
                    case Action.Break(FaultTemplate template) ->
                            FaultText.in(then).of(template.fault()).toString();
                    case Action.Time _ -> "some time passes";
                    default -> action.text();
                };
        return Character.toUpperCase(sentence.charAt(0)) + sentence.substring(1) + ".";
    }
}
