package dev.vitrine.ui;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.run.player.replay.PuzzleAttempt;

import javafx.scene.control.Menu;
import javafx.scene.control.MenuItem;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class PuzzleMenuTest {
    @Test
    void freePlayOffersThePuzzlesAndMarksOneAfterBothHalves() {
        try (OpenWindow open =
                OpenWindow.ofThreeBrokers(
                        0, new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH))) {
            Await.until("eight puzzles", () -> items(open).size() == 8);
            assertThat(Fx.on(() -> items(open))).noneMatch(each -> each.startsWith("✓"));

            open.choose("puzzles-break-two-leaders");
            Await.until(
                    "the puzzle",
                    () ->
                            open.window().lessons().puzzle().stateProperty().get().phase()
                                    == PuzzleAttempt.Phase.SOLVING);
            open.click("#move-cut-off");
            open.click("#choose-broker-1");
            open.click("#puzzle #main-button");
            Await.until("the second half", () -> open.window().lesson().puzzle().isPreventing());
            assertThat(Fx.on(() -> items(open))).noneMatch(each -> each.startsWith("✓"));
            new PuzzleStudent(open).test(Map.of("shop acks", "all"));

            Await.until(
                    "its mark",
                    () ->
                            items(open).stream()
                                    .anyMatch(each -> each.startsWith("✓ Make two brokers")));
        }
    }

    private static List<String> items(OpenWindow open) {
        return Menus.find(open.window().scene(), "puzzles").stream()
                .flatMap(menu -> ((Menu) menu).getItems().stream())
                .map(MenuItem::getText)
                .toList();
    }
}
