package dev.vitrine.engine.broker;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.engine.broker.api.ApiSupport;
import dev.vitrine.engine.broker.api.ControllerEndpoint;
import dev.vitrine.engine.config.Settings;
import dev.vitrine.engine.env.Environment;
import dev.vitrine.engine.env.Listener;
import dev.vitrine.engine.log.MemoryStorage;
import dev.vitrine.model.fault.Fault;
import dev.vitrine.model.fault.IdleFaults;

import org.apache.kafka.common.protocol.ApiKeys;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The page about the protocol says what a node's handlers say. `mvn -q test -Dwrite` writes it
/// anew.
@Tag(Generated.WRITES)
class ProtocolPageTest {
    private static final Path PAGE = Path.of("src/docs/PROTOCOL.md");

    private final Broker node =
            new Broker(
                    new NodeConfig(
                            1,
                            true,
                            true,
                            1,
                            List.of(new ControllerEndpoint(1, 9093)),
                            "vitrine-cluster-000001",
                            9092,
                            9093,
                            "",
                            Settings.ofBroker(Map.of()),
                            false),
                    new Environment(
                            () -> 0,
                            new LonelyTransport(),
                            new MemoryStorage(),
                            new SplittableRandom(1),
                            null),
                    event -> {});

    @Test
    void thePageSaysWhatTheHandlersSay() throws IOException {
        String page =
                new ProtocolPage(
                                node.supportedApis(Listener.BROKER),
                                node.supportedApis(Listener.CONTROLLER))
                        .text();
        Generated.check(PAGE, page);
    }

    @Test
    void faultsKnowWhatEachListenerServes() {
        for (Listener listener : Listener.values()) {
            assertThat(Fault.apiNames())
                    .filteredOn(api -> IdleFaults.isServed(api, listener == Listener.CONTROLLER))
                    .containsExactlyInAnyOrderElementsOf(
                            node.supportedApis(listener).stream()
                                    .map(it -> it.api().name())
                                    .toList());
        }
    }

    @Test
    void everyHandlerIsServed() throws IOException {
        Set<String> served =
                Stream.of(Listener.values())
                        .flatMap(listener -> node.supportedApis(listener).stream())
                        .map(support -> support.api().name)
                        .collect(Collectors.toSet());
        try (Stream<Path> files =
                Files.list(Path.of("src/main/java/dev/vitrine/engine/broker/api"))) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .filteredOn(
                            name -> name.endsWith("Api.java") && !name.equals("ForwardApi.java"))
                    .isNotEmpty()
                    .allSatisfy(name -> assertThat(served).contains(name.replace("Api.java", "")));
        }
    }

    @Test
    void noHandlerClaimsAVersionThatKafkaDoesNotHave() {
        for (Listener listener : Listener.values()) {
            assertThat(node.supportedApis(listener))
                    .allSatisfy(support -> {
                        ApiKeys api = support.api();
                        assertThat(support.min()).isGreaterThanOrEqualTo(api.oldestVersion());
                        assertThat(support.max()).isLessThanOrEqualTo(api.latestVersion(false));
                    });
        }
    }

    @Test
    void whatIsSimplifiedSaysHow() {
        for (Listener listener : Listener.values()) {
            assertThat(node.supportedApis(listener))
                    .filteredOn(support -> support.level() == ApiSupport.SupportLevel.SIMPLIFIED)
                    .allSatisfy(support -> assertThat(support.notes()).isNotEmpty());
        }
    }
}
