package dev.vitrine.paint;

import dev.vitrine.support.failure.Failures;
import dev.vitrine.support.failure.UnloadedLibrary;
import dev.vitrine.support.failure.UserFacingException;

import org.jspecify.annotations.Nullable;

import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/// Replaces standard error while JavaFX starts or the window is open. JavaFX catches the errors of
/// its renderer and only prints them, so this stream forwards them to the error log.
///
/// After a signal, JavaFX ends its renderer in the middle of a frame. That frame fails, which is no
/// bug, so JavaFX errors are dropped during shutdown.
public final class JavaFxErrors extends PrintStream {
    private static final String THROWABLE = Throwable.class.getName();
    private static final Pattern JAVAFX =
            Pattern.compile("(javafx|com\\.sun\\.(javafx|prism|glass|scenario))\\..*");

    /// Enough to get past the methods of [Throwable], which call themselves for each cause.
    private static final int FRAMES_MAX = 32;

    /// Matches the only messages that JavaFX throws when no renderer could load its library.
    private static final Pattern NO_RENDERER =
            Pattern.compile("no suitable pipeline found|No toolkit found");

    /// The last library that JavaFX could not load. It can do without some of them.
    private volatile @Nullable UnloadedLibrary unloaded;

    private JavaFxErrors(PrintStream standardError) {
        super(standardError, true, StandardCharsets.UTF_8);
    }

    /// Replaces standard error, and starts JavaFX.
    ///
    /// @throws UserFacingException if the start fails for lack of a native library
    public static void installAndRun(Runnable start) {
        JavaFxErrors errors = new JavaFxErrors(System.err);
        System.setErr(errors);
        try {
            start.run();
        } catch (RuntimeException | LinkageError e) {
            Optional<UnloadedLibrary> library = errors.libraryBehind(e);
            if (library.isPresent()) {
                throw new UserFacingException(library.get().sentence(), e);
            }
            throw e;
        }
    }

    /// Returns the missing native library that caused an error. Prefers the library that JavaFX
    /// printed, because the later exception only concerns fallback locations.
    private Optional<UnloadedLibrary> libraryBehind(Throwable error) {
        Optional<UnloadedLibrary> thrown = UnloadedLibrary.behind(error);
        return thrown.isPresent() || NO_RENDERER.matcher(error.toString()).find()
                ? Optional.ofNullable(unloaded).or(() -> thrown)
                : Optional.empty();
    }

    /// The handler for the uncaught exceptions of a thread of JavaFX.
    public static void report(Throwable error) {
        if (!isExiting()) {
            Failures.report(error);
        }
    }

    /// Intercepts the stack traces that JavaFX prints. A stack trace arrives as the exception
    /// object, followed by a string for each further line.
    @Override
    public void println(@Nullable Object line) {
        if (!isStackTraceOfJavaFx()) {
            super.println(line);
        } else if (line instanceof Throwable error) {
            UnloadedLibrary.behind(error).ifPresent(library -> unloaded = library);
            if (libraryBehind(error).isEmpty()) {
                report(error);
            }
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

    /// Whether the JVM is shutting down. Java reveals that only by refusing to remove a shutdown
    /// hook. Our own hook could run later than the hook of JavaFX.
    private static boolean isExiting() {
        try {
            Runtime.getRuntime().removeShutdownHook(Thread.currentThread());
            return false;
        } catch (IllegalStateException e) {
            return true;
        }
    }
}
