package dev.vitrine;

import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;

import java.time.Duration;
import java.util.Locale;

/// Gives each test of a `@TestFactory` the time limit of `junit-platform.properties`. JUnit limits
/// only the factory itself. It finds this class as a service.
public final class DynamicTestLimit implements InvocationInterceptor {
    /// In minutes or seconds, such as `5 m`.
    static final String LIMIT = "junit.jupiter.execution.timeout.default";

    private static final String MODE = "junit.jupiter.execution.timeout.mode";

    @Override
    public void interceptDynamicTest(
            Invocation<@Nullable Void> test,
            DynamicTestInvocationContext dynamic,
            ExtensionContext context)
            throws Throwable {
        if (context.getConfigurationParameter(MODE).orElse("").equals("disabled")) {
            test.proceed();
            return;
        }
        String limit = context.getConfigurationParameter(LIMIT).orElseThrow();
        assertTimeoutPreemptively(
                Duration.parse("PT" + limit.replace(" ", "").toUpperCase(Locale.ROOT)),
                () -> {
                    test.proceed();
                });
    }
}
