package dev.vitrine.classroom.compare;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.FactResult;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.Measure;
import dev.vitrine.lesson.expression.Value;
import dev.vitrine.run.player.Audience;
import dev.vitrine.run.player.LessonFailedException;
import dev.vitrine.run.player.Player;

import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/// What one run of a lesson has measured.
///
/// @param values without the measures that have no value
/// @param troubles what went differently than the lesson says, as clauses
public record MeasuredRun(Map<Measure, Long> values, Set<String> troubles) {
    static MeasuredRun empty() {
        return new MeasuredRun(new LinkedHashMap<>(), new LinkedHashSet<>());
    }

    /// The audience that fills this run.
    Audience audience(Player player, List<Measure> measures) {
        player.startMeasuring();
        return new Audience() {
            // A topic or client that is gone at the end keeps its last value.
            @Override
            public void awaitContinue() {
                measures.stream()
                        .filter(each -> !each.value().expression().needsAudit())
                        .forEach(each -> take(player, each));
            }

            @Override
            public void onWaitMissed(String words) {
                troubles.add(say("the lesson waited in vain for %s", words));
            }

            @Override
            public void onEnd(LessonOutcome outcome) {
                try {
                    measures.forEach(each -> take(player, each));
                } catch (LessonFailedException e) {
                    values.clear();
                }
                for (FactResult each : outcome.wrong()) {
                    if (each.reached()) {
                        troubles.add(say("\"%s\" does not hold", each.fact().text()));
                    }
                }
                if (!outcome.broken().isEmpty()) {
                    troubles.add(say("the lesson stopped early: %s", outcome.broken()));
                }
            }
        };
    }

    private void take(Player player, Measure measure) {
        if (player.valueOf(measure) instanceof Value.Number(long value)) {
            values.put(measure, value);
        }
    }
}
