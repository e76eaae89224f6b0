package dev.vitrine.classroom.compare;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.ClusterException;
import dev.vitrine.cluster.workload.WorkloadException;
import dev.vitrine.lesson.ChangeableSetting;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Measure;
import dev.vitrine.lesson.SettingChange;
import dev.vitrine.lesson.SideBySide;
import dev.vitrine.run.player.Rehearsal;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import java.util.function.IntConsumer;

/// A lesson with several values of one setting.
///
/// @param times how often it is played with each value
public record Comparison(Lesson lesson, ChangeableSetting varied, int times) {
    public static final int VALUES_MAX = 12;
    public static final int TIMES_MAX = 100;

    /// @throws WorkloadException with one sentence if the values cannot be compared
    public Comparison {
        SideBySide sides = lesson.sideBySide();
        if (sides != null && sides.left().setting().key().equals(varied.key())) {
            throw new WorkloadException(
                    say("the lesson itself has two values of %s, side by side", varied.key()));
        }
        List<String> values = varied.values();
        if (values.size() > VALUES_MAX) {
            throw new WorkloadException("at most " + VALUES_MAX + " values can be compared");
        }
        if (values.stream().distinct().count() < values.size()) {
            throw new WorkloadException("a value is in the list twice");
        }
    }

    /// Those of the lesson, or else the defaults. Empty for a lesson without measures and clients.
    public List<Measure> measures() {
        return lesson.measures().isEmpty() ? DefaultMeasures.of(lesson, varied) : lesson.measures();
    }

    public int runs() {
        return times * varied.values().size();
    }

    /// Plays all runs. The values take turns, so a computer that is busy for a while affects all.
    ///
    /// @param atOnce see [Rehearsal]
    /// @param progress gets the number of finished runs, on the caller's thread
    /// @throws ClusterException with one sentence if a cluster cannot start
    /// @throws InterruptedException when the thread is interrupted, which stops all runs
    public ComparisonTable play(int atOnce, IntConsumer progress) throws InterruptedException {
        List<Measure> measures = measures();
        Map<String, List<MeasuredRun>> byValue = new LinkedHashMap<>();
        try (Rehearsal rehearsal = new Rehearsal(atOnce)) {
            List<Future<LessonOutcome>> started = new ArrayList<>();
            for (int round = 0; round < times; round++) {
                for (String value : varied.values()) {
                    MeasuredRun run = MeasuredRun.empty();
                    byValue.computeIfAbsent(value, _ -> new ArrayList<>()).add(run);
                    started.add(
                            rehearsal.play(
                                    new SettingChange(varied, value).applyTo(lesson),
                                    lesson.timings(),
                                    player -> run.audience(player, measures)));
                }
            }
            int done = 0;
            for (Future<LessonOutcome> each : started) {
                Rehearsal.outcome(each);
                progress.accept(++done);
            }
        }
        return new ComparisonTable(varied.key(), measures, byValue);
    }
}
