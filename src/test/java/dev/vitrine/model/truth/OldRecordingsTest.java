package dev.vitrine.model.truth;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.cluster.recording.Recording;
import dev.vitrine.cluster.recording.RecordingFile;
import dev.vitrine.engine.event.Event;
import dev.vitrine.model.projection.Projector;
import dev.vitrine.model.projection.finding.Finding;
import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.snapshot.Snapshot;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.nio.file.Path;
import java.util.EnumSet;
import java.util.HashSet;
import java.util.Set;

/// Released recordings lack fetch offsets and keys. A finding must not take that for a mistake of a
/// client.
final class OldRecordingsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {"run", "run-5", "run-6", "run-7", "run-11", "4dede6e0/run", "fd9cc765/run"})
    @Tag("slow")
    void noClientIsBlamedAndNoPositionIsInvented(String name) {
        Set<Finding.Kind> kinds = EnumSet.noneOf(Finding.Kind.class);
        Set<String> clients = new HashSet<>();
        Projector projector = new Projector();
        try (Recording run =
                RecordingFile.open(
                        Path.of("src/test/resources/released", name + RecordingFile.SUFFIX))) {
            run.events(
                    0,
                    run.size(),
                    event -> {
                        projector.apply(event);
                        if (!Event.isBetweenNodes(event)) {
                            Snapshot now = projector.snapshot();
                            Findings.of(now).all().forEach(each -> kinds.add(each.kind()));
                            clients.addAll(now.usage().clients().keySet());
                            assertThat(now.usage().clients().values())
                                    .allMatch(each -> each.readings().isEmpty());
                        }
                    });
        }
        assertThat(clients).isNotEmpty();
        assertThat(kinds)
                .doesNotContain(
                        Finding.Kind.OF_ACCOUNT,
                        Finding.Kind.NO_PROGRESS,
                        Finding.Kind.HELD_BACK,
                        Finding.Kind.KEY_SPLIT);
    }
}
