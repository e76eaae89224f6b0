package dev.vitrine.ui.run;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/// Each press undoes one action, the newest first. An action stays until it has been undone.
final class UndoTest {
    private final Undo undo = new Undo();

    private CompletableFuture<Session> push(String text) {
        CompletableFuture<Session> done = new CompletableFuture<>();
        undo.push(text, done, new Undo.Step(text, _ -> {}));
        return done;
    }

    private static Optional<String> text(Undo.Press press) {
        return press.step().map(Undo.Step::text);
    }

    private String newest() {
        return undo.newestProperty().get().name();
    }

    @Test
    void quickPressesTakeOneActionEach() {
        push("first");
        push("second");
        Undo.Press one = undo.press().orElseThrow();
        Undo.Press two = undo.press().orElseThrow();

        assertThat(undo.press()).isEmpty();
        assertThat(text(one)).contains("second");
        assertThat(newest()).isEqualTo("second");
        one.succeed();
        assertThat(text(two)).contains("first");
        two.succeed();
        assertThat(undo.newestProperty().get()).isEqualTo(Undo.Newest.NONE);
    }

    @Test
    void aRefusedUndoStaysAndStopsThePressesAfterIt() {
        push("first");
        push("second");
        Undo.Press one = undo.press().orElseThrow();
        Undo.Press two = undo.press().orElseThrow();

        one.refuse();

        assertThat(text(two)).isEmpty();
        assertThat(newest()).isEqualTo("second");
        assertThat(undo.press().flatMap(UndoTest::text)).contains("second");
    }

    @Test
    void whatFailedIsNotTakenBack() {
        push("first").complete(null);
        push("second").completeExceptionally(new IllegalStateException("It did not work."));

        assertThat(undo.press().flatMap(UndoTest::text)).contains("first");
    }

    @Test
    void aPressForAnActionThatFailsLaterTakesNoOtherBack() {
        push("first").complete(null);
        CompletableFuture<Session> second = push("second");
        Undo.Press press = undo.press().orElseThrow();

        second.completeExceptionally(new IllegalStateException("It did not work."));

        assertThat(text(press)).isEmpty();
        assertThat(newest()).isEqualTo("first");
    }

    @Test
    void anUndoThatFailsAgainAndAgainDoesNotHideTheEarlierActions() {
        push("first");
        push("second");
        for (int i = 0; i < Undo.FAILURES_MAX; i++) {
            assertThat(undo.newestProperty().get()).isEqualTo(new Undo.Newest("second", true));
            undo.press().orElseThrow().fail("There is no such topic.");
        }

        assertThat(undo.newestProperty().get()).isEqualTo(new Undo.Newest("second", false));
        assertThat(undo.press().flatMap(UndoTest::text)).contains("There is no such topic.");
        assertThat(undo.press().flatMap(UndoTest::text)).contains("first");
    }

    @Test
    void anActionThatStaysIsNotOfferedAsUndoable() {
        undo.push("Delete topic", new CompletableFuture<>(), Undo.Step.never("It is gone."));
        assertThat(undo.newestProperty().get()).isEqualTo(new Undo.Newest("Delete topic", false));
    }
}
