package dev.vitrine.ui.edit;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.export.slide.PlayedSteps;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.LessonOutcome;
import dev.vitrine.lesson.edit.LessonDocument;
import dev.vitrine.support.failure.Failures;

import javafx.application.Platform;

import org.jspecify.annotations.Nullable;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/// Checks one version of a lesson by playing it on a background thread. All methods are for the
/// JavaFX thread.
final class BackgroundCheck implements AutoCloseable {
    /// How long a stopped check may need to end its cluster.
    private static final long END_MS_MAX = 10_000;

    private final LessonDocument document;
    private final PlayedSteps played;
    private final Thread thread;
    private final CompletableFuture<Void> ended = new CompletableFuture<>();
    private volatile @Nullable LessonOutcome outcome;
    private boolean isClosed;

    /// @param before an earlier check, whose cluster ends first; null for none
    /// @param onChange runs after each step and at the end
    BackgroundCheck(LessonDocument document, @Nullable BackgroundCheck before, Runnable onChange) {
        this.document = document;
        this.played = new PlayedSteps(document.lesson());
        CompletableFuture<Void> earlier =
                before == null ? CompletableFuture.completedFuture(null) : before.ended;
        this.thread =
                Thread.ofPlatform()
                        .name("lesson-check")
                        .daemon()
                        .unstarted(() ->
                                run(
                                        earlier,
                                        () ->
                                                Platform.runLater(() -> {
                                                    if (!isClosed) {
                                                        onChange.run();
                                                    }
                                                })));
        thread.start();
    }

    private void run(CompletableFuture<Void> earlier, Runnable onChange) {
        try {
            earlier.join();
            if (!Thread.interrupted()) {
                outcome = played.play(onChange);
            }
        } catch (InterruptedException e) {
            // The check was stopped, usually for a newer version.
        } catch (RuntimeException e) {
            if (!Thread.interrupted()) {
                Failures.reportIfBug(e);
            }
            outcome =
                    new LessonOutcome(
                            "",
                            document.lesson().timings(),
                            List.of(),
                            Map.of(),
                            String.valueOf(e.getMessage()),
                            List.of(),
                            0);
        } finally {
            ended.complete(null);
        }
        onChange.run();
    }

    LessonDocument document() {
        return document;
    }

    PlayedSteps played() {
        return played;
    }

    /// Empty while the check runs, and if it was stopped early.
    Optional<LessonOutcome> outcome() {
        return Optional.ofNullable(outcome);
    }

    /// Returns why a step fails; empty if it does not. A failed fact of a whole chapter is reported
    /// at the chapter's last step.
    String failure(int step) {
        LessonOutcome known = outcome;
        if (known == null) {
            return "";
        }
        if (!known.broken().isEmpty() && step == played.results().size()) {
            return say("The run stopped early: %s.", known.broken());
        }
        Step own = document.lesson().allSteps().get(step);
        return known.wrong().stream()
                .filter(each ->
                        each.reached()
                                && (own.expectations().contains(each.fact())
                                        || document.lesson().chapters().stream()
                                                .anyMatch(chapter ->
                                                        chapter.steps().getLast().equals(own)
                                                                && chapter.throughout()
                                                                        .contains(each.fact()))))
                .map(each ->
                        say("This fact does not hold: %s", each.fact().text())
                                + " ("
                                + each.found()
                                + ")")
                .findFirst()
                .orElse("");
    }

    /// Interrupts the check. The steps played so far can still be drawn.
    void stop() {
        thread.interrupt();
    }

    /// Blocks until the cluster of a stopped check has ended.
    void awaitEnd() {
        ended.copy().completeOnTimeout(null, END_MS_MAX, TimeUnit.MILLISECONDS).join();
    }

    @Override
    public void close() {
        isClosed = true;
        stop();
        var _ = ended.thenRun(played::close);
    }
}
