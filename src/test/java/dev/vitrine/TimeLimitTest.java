package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.platform.engine.discovery.DiscoverySelectors.selectClass;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.platform.launcher.core.LauncherConfig;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

final class TimeLimitTest {
    /// Complete except while the test below runs.
    private static volatile CompletableFuture<Void> end = CompletableFuture.completedFuture(null);

    /// Its tests ignore interrupts.
    static final class Hanging {
        @Test
        void plain() {
            end.join();
        }

        @TestFactory
        Stream<DynamicTest> factory() {
            return Stream.of(DynamicTest.dynamicTest("dynamic", () -> end.join()));
        }
    }

    @Test
    void everyTestThatHangsFails() {
        SummaryGeneratingListener results = new SummaryGeneratingListener();
        end = new CompletableFuture<>();
        try {
            LauncherFactory.create(
                            LauncherConfig.builder()
                                    .enableTestExecutionListenerAutoRegistration(false)
                                    .build())
                    .execute(
                            LauncherDiscoveryRequestBuilder.request()
                                    .selectors(selectClass(Hanging.class))
                                    .configurationParameter(DynamicTestLimit.LIMIT, "1 s")
                                    .build(),
                            results);
        } finally {
            end.complete(null);
        }

        assertThat(results.getSummary().getFailures())
                .hasSize(2)
                .allSatisfy(
                        each -> assertThat(each.getException()).hasMessageContaining("timed out"));
    }
}
