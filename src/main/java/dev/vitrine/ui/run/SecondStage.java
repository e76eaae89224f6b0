package dev.vitrine.ui.run;

import dev.vitrine.lesson.Action;
import dev.vitrine.picture.scene.ReceivedRecords;
import dev.vitrine.picture.sides.SideHistory;
import dev.vitrine.picture.sides.SidesLayout;
import dev.vitrine.run.action.ActionLog;
import dev.vitrine.run.player.RightSide;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/// Compares the two clusters of free play, for the table below their stages. On the JavaFX thread.
final class SecondStage {
    /// How often the present states are compared, in the pulse's time.
    private static final long COMPARE_MS = 100;

    private final RunView left;
    private final SecondCluster right;
    private final Session session;
    private final SideHistory history;
    private final SidesLayout layout;

    /// The highest rate that each producer has had. A rate is kept after its producer stops,
    /// because its counts in the two clusters still differ.
    private final Map<String, Double> rates = new HashMap<>();

    private long compareAtMs = Long.MIN_VALUE;

    SecondStage(RunView left, SecondCluster right, Session session, RightSide side) {
        this.left = left;
        this.right = right;
        this.session = session;
        history =
                new SideHistory(
                        side.sides(),
                        this::actionsOfUser,
                        () -> rates.values().stream().mapToDouble(Double::doubleValue).sum());
        layout = new SidesLayout(left.layout(), history, right.records(), ReceivedRecords.NONE);
        session.player().orElseThrow().lesson().actions().forEach(this::takeRate);
    }

    SidesLayout layout() {
        return layout;
    }

    private List<ActionLog.Done> actionsOfUser() {
        return session.run().executor().actionLog().newest().stream()
                .filter(each -> !each.scripted() && !(each.action() instanceof Action.Time))
                .toList();
    }

    private void takeRate(Action action) {
        if (action instanceof Action.StartProducer(var plan)) {
            rates.merge(plan.name(), plan.recordsPerSecond(), Math::max);
        }
    }

    /// @param frameMs the pulse's time
    void frame(long frameMs) {
        // A replay skips time, so there a short difference would seem to last.
        if (frameMs >= compareAtMs && !session.isReplaying()) {
            compareAtMs = frameMs + COMPARE_MS;
            actionsOfUser().forEach(each -> takeRate(each.action()));
            history.observe(left.newest(), right.now());
        }
    }
}
