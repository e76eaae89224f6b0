package dev.vitrine.ui;

import dev.vitrine.failure.Failures;

import org.jspecify.annotations.Nullable;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.regex.Pattern;

/// Standard error while the window is open. JavaFX catches the errors of its renderer and only
/// prints them, so this stream takes them to the error log.
///
/// After a signal, JavaFX ends its renderer while a frame is under way. That frame fails, which is
/// no bug, so errors of JavaFX are dropped then.
final class JavaFxErrors extends PrintStream {
    private static final String THROWABLE = Throwable.class.getName();
    private static final Pattern JAVAFX =
            Pattern.compile("(javafx|com\\.sun\\.(javafx|prism|glass|scenario))\\..*");

    /// Enough to get past the methods of [Throwable], which call themselves for each cause.
    private static final int FRAMES_MAX = 32;

    private JavaFxErrors(PrintStream standardError) {
        super(standardError, true, StandardCharsets.UTF_8);
    }

    /// Call it before JavaFX starts.
    static void install() {
        System.setErr(new JavaFxErrors(System.err));
    }

    /// The handler for the uncaught exceptions of a thread of JavaFX.
    static void report(Throwable error) {
        if (!isExiting()) {
            Failures.report(error);
        }
    }

    /// A stack trace is printed as its exception, and then a text for each further line.
    @Override
    public void println(@Nullable Object line) {
        if (!isStackTraceOfJavaFx()) {
            super.println(line);
        } else if (line instanceof Throwable error) {
            report(error);
        }
    }

    private static boolean isStackTraceOfJavaFx() {
        List<String> callers =
                StackWalker.getInstance()
                        .walk(frames ->
                                frames.skip(2)
                                        .limit(FRAMES_MAX)
                                        .map(StackWalker.StackFrame::getClassName)
                                        .toList());
        return callers.getFirst().startsWith(THROWABLE)
                && callers.stream()
                        .dropWhile(name -> name.startsWith(THROWABLE))
                        .limit(1)
                        .anyMatch(JAVAFX.asMatchPredicate());
    }

    /// Java has no other way to ask. A hook of our own could run later than that of JavaFX.
    private static boolean isExiting() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }
}
