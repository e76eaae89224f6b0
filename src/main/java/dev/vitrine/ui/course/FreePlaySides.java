package dev.vitrine.ui.course;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.lesson.SideBySide;
import dev.vitrine.run.RunSpan;
import dev.vitrine.ui.panel.AddPopovers;
import dev.vitrine.ui.run.Branch;
import dev.vitrine.ui.run.Branch.Origin;
import dev.vitrine.ui.run.Branch.Script;
import dev.vitrine.ui.run.RunView;

import javafx.scene.Node;

import org.jspecify.annotations.Nullable;

import java.util.OptionalLong;
import java.util.function.BiConsumer;

/// Continues free play on two clusters that differ in one setting, or on one again. Each change is
/// a fork at the shown moment. On the JavaFX thread.
public record FreePlaySides(Forks forks, RunView view, Modes modes, AddPopovers popovers) {

    /// Asks for the setting and its two values.
    ///
    /// @param button the form opens beside it
    public void choose(Node button) {
        atShownMoment((origin, script) ->
                forks.sessions()
                        .ask(
                                () -> Forks.replay(origin, script).lesson(script.sides(), null),
                                replay ->
                                        popovers.sides(
                                                replay, script.sides(), button, this::continueOn)));
    }

    public boolean canCompare() {
        return !isInLesson()
                && view.travel().branches().shown().script() != null
                && (view.travel().pastMs().isPresent() || forks.current().isReady());
    }

    private boolean isInLesson() {
        return modes.current() instanceof Mode.InLesson
                || modes.current() instanceof Mode.Challenge;
    }

    /// Continues with the value of the left cluster.
    public void keepLeft() {
        continueOn(null);
    }

    private void continueOn(@Nullable SideBySide sides) {
        atShownMoment((origin, script) ->
                forks.forkFreePlay(
                        origin,
                        script,
                        sides,
                        () -> {
                            // If the run began as the first screen, it counts as free play from now
                            // on.
                            origin.branch().setScript(script);
                            modes.enterNow(new Mode.FreePlay(), () -> {});
                        }));
    }

    /// Passes the shown moment and the run's script to the callback. If the run cannot be replayed
    /// up to that moment, tells the user why instead.
    private void atShownMoment(BiConsumer<Origin, Script> then) {
        OptionalLong past = view.travel().pastMs();
        if (isInLesson()) {
            forks.notifications()
                    .info(say("Leave the lesson to compare two clusters in free play."));
        } else if (past.isPresent()) {
            at(past.getAsLong(), then);
        } else {
            // A full recording has no mark.
            forks.current()
                    .whenReady(_ ->
                            at(view.mark().map(RunSpan.Mark::ms).orElse(Long.MAX_VALUE), then));
        }
    }

    private void at(long ms, BiConsumer<Origin, Script> then) {
        Branch from = view.travel().branches().shown();
        Script script = from.script();
        if (script == null) {
            forks.notifications()
                    .error(
                            say(
                                    "You can only compare a run that started with a new cluster in"
                                            + " this window."));
        } else if (script.actionLog().fullAtMs() <= ms) {
            forks.notifications()
                    .error(say("This run is too long to repeat. Go to an earlier moment first."));
        } else {
            then.accept(new Origin(from, ms), script.asFreePlay());
        }
    }
}
