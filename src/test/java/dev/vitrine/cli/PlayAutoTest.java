package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.ui.course.AutoPlay;

import org.junit.jupiter.api.Test;

import picocli.CommandLine;

import java.util.ArrayList;
import java.util.List;

/// What `play --auto` asks of the window.
final class PlayAutoTest {
    private static AutoPlay.Programme programmeOf(String... arguments) {
        List<AutoPlay.Programme> played = new ArrayList<>();
        Play play = new Play((_, _, programme) -> played.add(programme));

        assertThat(new CommandLine(play).execute(arguments)).isZero();
        assertThat(played).hasSize(1);
        return played.getFirst();
    }

    @Test
    void withLoopTheLessonsStartAgain() {
        AutoPlay.Programme programme =
                programmeOf(
                        "kill-the-leader", "four-cooks", "--auto", "--loop", "--language", "en");

        assertThat(programme.loops()).isTrue();
        assertThat(programme.lessons())
                .extracting(each -> each.getFileName().toString())
                .containsExactly("kill-the-leader.json", "four-cooks.json");
    }

    @Test
    void withoutLoopTheyPlayOnce() {
        assertThat(programmeOf("kill-the-leader", "--auto", "--language", "en").loops()).isFalse();
    }
}
