package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.model.projection.snapshot.Episode;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/// The arrows of all stored runs, also of those that released versions have written.
final class StoredArrowsTest {
    static Stream<Path> runs() throws IOException {
        try (Stream<Path> files = Files.walk(Path.of("src/test/resources"))) {
            return files
                    .filter(each ->
                            each.toString()
                                    .replace('\\', '/')
                                    .matches(".*/(played|truth|released[^/]*)/.*\\.vitrine"))
                    .sorted()
                    .toList()
                    .stream();
        }
    }

    @ParameterizedTest
    @MethodSource("runs")
    void eachArrowIsARecordedMessageAndEachPhaseHasASentence(Path file) {
        try (Recording run = RecordingFile.open(file)) {
            List<Event> events = new ArrayList<>();
            run.events(0, run.size(), events::add);
            Snapshot end = run.at(run.size());

            for (Episode episode : end.diagnostics().episodes()) {
                assertThat(new ArrowWitness(events).objections(episode)).isEmpty();
                assertThat(episode.phases())
                        .noneMatch(each ->
                                PhaseText.of(episode, each, end)
                                        .text()
                                        .toString()
                                        .matches(" .*|.*  .*|.* -1\\b.*|.* \\."));
            }
        }
    }
}
