package dev.vitrine.model.projection.episode;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cli.MessageList;
import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.run.RunEpisodes;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;

/// The sentences of phases say what has happened in stored runs, and nothing else.
final class PhaseSentencesTest {
    private static List<String> sentences(String run) {
        try (Recording recording =
                RecordingFile.open(Path.of("src/test/resources", run + RecordingFile.SUFFIX))) {
            return new MessageList(recording, RunEpisodes.of(recording)).text().lines().toList();
        }
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "played/kill-the-coordinator | The controller finds no new coordinator for kitchen"
                        + " | It is no leader",
                "played/kill-the-coordinator | A new coordinator: The controller makes broker 3 the"
                        + " coordinator | Out of sync",
                "played/members-that-stay | rebalances only if it stays away | will rebalance",
                "played/unclean-election | It was the last leader of orders-0 | no leader has to"
                        + " change",
                "played/kill-the-leader | The controller waits at most 1.5 s. Kafka's default is 9"
                        + " s. | can act at once",
                "played/quorum | you have my vote | handover"
            })
    void aRunSays(String run, String right, String wrong) {
        assertThat(sentences(run))
                .anyMatch(each -> each.contains(right))
                .noneMatch(each -> each.contains(wrong));
    }

    @Test
    void nothingIsSentToACrashedMember() {
        List<String> lines = sentences("episodes/shop-and-kitchen");

        assertThat(lines.stream().dropWhile(each -> !each.contains("cook2 sends no heartbeat")))
                .isNotEmpty()
                .anyMatch(each -> each.contains("--> cook1: join again"))
                .noneMatch(each -> each.contains("> cook2:") || each.contains("cook2 gives up"));
    }

    @Test
    void anEpisodeWithMissingRequestsHasNoArrowsAndSaysWhy() {
        Projector projector = new Projector();
        try (Recording run =
                RecordingFile.open(
                        Path.of("src/test/resources/episodes/shop-and-kitchen.vitrine"))) {
            run.events(
                    0,
                    run.size(),
                    event -> {
                        projector.inOrder(!(event instanceof Event.NodeEnded));
                        projector.apply(event);
                    });
        }
        Snapshot end = projector.snapshot();
        Episode failover =
                end.diagnostics().episodes().stream()
                        .filter(each -> each.kind() == Episode.Kind.FAILOVER)
                        .findFirst()
                        .orElseThrow();

        assertThat(failover.phases())
                .hasSize(4)
                .allMatch(each ->
                        each.arrows().isEmpty()
                                && PhaseText.of(failover, each, end)
                                        .more()
                                        .toString()
                                        .endsWith("so no message is drawn."));
        assertThat(end.diagnostics().episodes().getLast().phases())
                .anyMatch(each -> !each.arrows().isEmpty());
    }
}
