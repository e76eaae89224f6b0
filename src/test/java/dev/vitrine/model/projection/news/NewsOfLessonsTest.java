package dev.vitrine.model.projection.news;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.model.projection.Projector;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.Set;

/// What students read in recorded runs of lessons. The sentences are patterns, because another run
/// has other leaders.
@Tag("slow")
final class NewsOfLessonsTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    kill-the-leader     | Broker . was silent for 1.5 s, so broker . now leads orders-0.
                    test-first-steps    | Broker . was silent for 1.5 s, so it is no longer in sync.
                    min-insync          | Broker . copied everything, so it is in sync again.
                    truncated-logs      | Broker . had records that the leader of orders-0 does not have, so it deleted them.
                    unclean-election    | Broker . now leads orders-0 although it was not in sync, because no other could.
                    unclean-election    | orders-0 lost records, because its leader does not have them.
                    rebalance           | .* joined the group modern, so its partitions were shared out again.
                    members-that-stay   | dora left the group removers, so its partitions were shared out again.
                    members-that-stay   | ann was silent for 10 s and left the group kitchen, so its partitions were shared out again.
                    retention           | Kafka deleted the records of photos-0 before offset 6, because there were too many.
                    compaction          | Compaction removed 3 older records of prices-0, because newer ones have the same key.
                    """)
    void isSaid(String lesson, String sentence) {
        Set<String> said = new LinkedHashSet<>();
        NewsFeed feed = new NewsFeed();
        Projector projector = new Projector();
        Path file = Path.of("src/test/resources/lessons", lesson + RecordingFile.SUFFIX);
        try (Recording run = RecordingFile.open(file)) {
            run.events(
                    0,
                    run.size(),
                    event -> {
                        projector.apply(event);
                        feed.of(projector.snapshot())
                                .forEach(last -> said.add(last.text().toString()));
                    });
        }
        assertThat(said).anyMatch(text -> text.matches(sentence));
    }
}
