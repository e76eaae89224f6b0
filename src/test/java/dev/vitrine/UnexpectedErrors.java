package dev.vitrine;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.extension.AfterAllCallback;
import org.junit.jupiter.api.extension.AfterEachCallback;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.DynamicTestInvocationContext;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.InvocationInterceptor;
import org.testfx.util.WaitForAsyncUtils;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/// Fails the test during which an error is reported or uncaught, on any thread. An error between
/// two tests fails the second. JUnit finds this class as a service.
public final class UnexpectedErrors
        implements BeforeAllCallback, AfterEachCallback, AfterAllCallback, InvocationInterceptor {
    /// Further errors of one test are only counted.
    private static final int KEPT_MAX = 5;

    private static final Thread.UncaughtExceptionHandler HANDLER = UnexpectedErrors::add;
    private static final List<AssertionError> kept = new ArrayList<>();

    /// Whether each expected error has come.
    private static final Map<String, Boolean> expected = new LinkedHashMap<>();

    private static int count;

    /// The running test must have an error with this text in its class name or message.
    public static synchronized void expect(String text) {
        expected.put(text, false);
    }

    /// The first error of the running test, for a test that adds what led to it.
    public static synchronized Optional<AssertionError> first() {
        return kept.stream().findFirst();
    }

    @Override
    public void beforeAll(ExtensionContext context) {
        // TestFX installs its own handler when this class is loaded, so that must happen first.
        WaitForAsyncUtils.clearExceptions();
        Thread.setDefaultUncaughtExceptionHandler(HANDLER);
    }

    @Override
    public void afterEach(ExtensionContext context) {
        check();
    }

    @Override
    public void afterAll(ExtensionContext context) {
        check();
    }

    @Override
    public void interceptDynamicTest(
            Invocation<@Nullable Void> test,
            DynamicTestInvocationContext dynamic,
            ExtensionContext context)
            throws Throwable {
        try (AutoCloseable _ = UnexpectedErrors::check) {
            test.proceed();
        }
    }

    private static synchronized void add(Thread thread, Throwable error) {
        for (Map.Entry<String, Boolean> each : expected.entrySet()) {
            if (error.toString().contains(each.getKey())) {
                each.setValue(true);
                return;
            }
        }
        if (count++ < KEPT_MAX) {
            kept.add(new AssertionError(error + " on the thread " + thread.getName(), error));
        }
    }

    private static synchronized void check() {
        try {
            if (count > 0) {
                AssertionError failure =
                        new AssertionError(
                                "Unexpected errors: %d. The first is %s"
                                        .formatted(count, kept.getFirst().getMessage()));
                kept.forEach(failure::addSuppressed);
                throw failure;
            }
            if (expected.containsValue(false)) {
                throw new AssertionError("An expected error did not come: " + expected);
            }
            if (Thread.getDefaultUncaughtExceptionHandler() != HANDLER) {
                throw new AssertionError("The test replaced the handler for uncaught exceptions");
            }
        } finally {
            Thread.setDefaultUncaughtExceptionHandler(HANDLER);
            kept.clear();
            expected.clear();
            count = 0;
        }
    }
}
