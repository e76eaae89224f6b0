package dev.vitrine.run.player.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Action;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.action.ActionLog;

import org.junit.jupiter.api.Test;

import java.util.List;

/// An action and its undo leave no step.
final class RecordedSessionTest {
    private final ActionLog log = new ActionLog();
    private long nowMs;

    private void done(String client, long number) {
        log.add(new ActionLog.Done(++nowMs, new Action.PauseClient(client), false, false, number));
    }

    private List<String> kept() {
        return RecordedSession.of(log, 0, nowMs, _ -> Snapshot.EMPTY).actions().stream()
                .map(each -> ((Action.PauseClient) each.action()).client())
                .toList();
    }

    @Test
    void undoneCommandsAreLeftOutWithAllTheirActions() {
        done("first", 1);
        done("second", 2);
        done("third", 3);
        done("third too", 3);
        done("undo third", -3);
        done("undo third too", -3);
        done("undo second", -2);
        done("fourth", 4);

        assertThat(kept()).containsExactly("first", "fourth");
    }

    @Test
    void bothStayAroundAnActionThatStays() {
        done("first", 1);
        done("final", 2);
        done("undo first", -1);

        assertThat(kept()).containsExactly("first", "final", "undo first");
    }
}
