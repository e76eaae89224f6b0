package dev.vitrine.picture.messages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.model.projection.snapshot.Arrow;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.messages.Sequence.Sent;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;

/// The sequence of each episode of stored runs has its recorded messages, and no others.
final class EpisodeSequenceTest {
    private static Snapshot endOf(String lesson) {
        try (Recording recording =
                RecordingFile.open(Path.of("src/test/resources/played", lesson + ".vitrine"))) {
            return recording.at(recording.size());
        }
    }

    private static List<Arrow> arrowsOf(Sequence sequence) {
        return sequence.rows().stream()
                .flatMap(row -> row instanceof Sent sent ? sent.legs().stream() : Stream.empty())
                .map(leg -> ((Sequence.OfEpisode) leg.origin()).arrow())
                .toList();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "kill-the-leader",
                "kill-the-coordinator",
                "rebalance",
                "quorum",
                "moving-partitions"
            })
    void eachRecordedMessageIsInOneRowAndEachAskerKeepsItsOrder(String lesson) {
        Snapshot end = endOf(lesson);
        assertThat(end.diagnostics().episodes()).isNotEmpty();
        for (Episode episode : end.diagnostics().episodes()) {
            Sequence sequence = new EpisodeSequence(episode, end, ShownNames.NONE).whole();
            List<Arrow> recorded =
                    episode.phases().stream().flatMap(each -> each.arrows().stream()).toList();

            assertThat(arrowsOf(sequence)).containsExactlyInAnyOrderElementsOf(recorded);
            for (Sequence.Actor actor : sequence.actors()) {
                Predicate<Arrow> isItsStep =
                        each -> each.kind().isStep() && each.asker().equals(actor.subject());
                assertThat(arrowsOf(sequence).stream().filter(isItsStep))
                        .containsExactlyElementsOf(recorded.stream().filter(isItsStep).toList());
            }
            assertThat(sequence.rows())
                    .filteredOn(Sequence.Heading.class::isInstance)
                    .hasSameSizeAs(episode.phases());
        }
    }

    @Test
    void aFailoverReadsAsItsStory() {
        Snapshot end = endOf("kill-the-leader");
        Episode failover =
                end.diagnostics().episodes().stream()
                        .filter(each -> each.kind() == Episode.Kind.FAILOVER)
                        .findFirst()
                        .orElseThrow();
        EpisodeSequence list = new EpisodeSequence(failover, end, ShownNames.NONE);

        assertThat(new SequenceText(list.whole()).plain())
                .startsWith("Failover of broker " + failover.broker())
                .containsSubsequence(
                        "1  The leader dies", "sends no heartbeat", "A new leader", "decides");
        assertThat(new SequenceText(list.upTo(1)).plain()).doesNotContain("decides");
    }
}
