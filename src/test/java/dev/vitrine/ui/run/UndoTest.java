package dev.vitrine.ui.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/// Steps are taken back in the order in which they were asked for, whatever is done first.
final class UndoTest {
    private final Undo undo = new Undo();
    private final List<String> takenBack = new ArrayList<>();

    private CompletableFuture<Session> push(String text) {
        CompletableFuture<Session> done = new CompletableFuture<>();
        undo.push(text, done, new Undo.Step(text, _ -> {}));
        return done;
    }

    private boolean takesBack() {
        return undo.take((_, step) -> takenBack.add(step.text()));
    }

    @Test
    void whatIsUnderWayIsTakenBackWhenItIsDone() {
        CompletableFuture<Session> first = push("first");
        CompletableFuture<Session> second = push("second");
        first.complete(null);
        assertThat(takesBack()).isTrue();
        assertThat(takenBack).isEmpty();
        second.complete(null);
        assertThat(takenBack).containsExactly("second");
        assertThat(takesBack()).isTrue();
        assertThat(takenBack).containsExactly("second", "first");
        assertThat(takesBack()).isFalse();
    }

    @Test
    void whatFailedIsNotTakenBack() {
        push("first").complete(null);
        push("second").completeExceptionally(new IllegalStateException("It did not work."));
        assertThat(takesBack()).isTrue();
        assertThat(takenBack).containsExactly("first");
    }

    @Test
    void anActionThatStaysIsNotOfferedAsUndoable() {
        undo.push("Delete topic", new CompletableFuture<>(), Undo.Step.never("It is gone."));
        assertThat(undo.newestProperty().get()).isEqualTo(new Undo.Newest("Delete topic", false));
    }
}
