import com.sun.source.util.JavacTask;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.ToolProvider;

/// Runs Error Prone on sources that are compiled already. The compiler has one thread, and Error
/// Prone takes five times as long as compiling. So each core checks a part of the files, against
/// the classes of all.
///
/// The arguments are `SOURCES STAMP CLASS_PATH FLAGS`. Error Prone is on the class path of this
/// program. Any finding is printed, and the exit code is 1. After a check without findings, STAMP
/// has its time, and nothing is checked until a source or `lint.xml` changes.
final class Lint {
    /// Each part needs its own memory for the classes.
    private static final int PARTS_MAX = 4;

    private Lint() {}

    public static void main(String[] args) throws IOException {
        Path stamp = Path.of(args[1]);
        FileTime started = FileTime.from(Instant.now());
        List<Path> files = sources(Path.of(args[0]));
        if (isChecked(files, stamp)) {
            return;
        }
        List<String> options =
                List.of(
                        "-proc:none",
                        "-implicit:none",
                        "-XDcompilePolicy=simple",
                        "--should-stop=ifError=FLOW",
                        "-XDaddTypeAnnotationsToSymbol=true",
                        "-processorpath",
                        System.getProperty("java.class.path"),
                        "-classpath",
                        args[2],
                        "-Xplugin:ErrorProne " + String.join(" ", args[3].strip().split("\\s+")));
        int cores = Math.min(PARTS_MAX, Runtime.getRuntime().availableProcessors());
        int parts = Math.min(cores, files.size());
        List<String> findings =
                IntStream.range(0, parts)
                        .parallel()
                        .mapToObj(part -> check(part(files, part, parts), options))
                        .filter(text -> !text.isEmpty())
                        .toList();
        if (!findings.isEmpty()) {
            findings.forEach(System.err::print);
            System.exit(1);
        }
        Files.write(stamp, new byte[0]);
        Files.setLastModifiedTime(stamp, started);
    }

    private static List<Path> sources(Path folder) throws IOException {
        try (Stream<Path> files = Files.walk(folder)) {
            return files.filter(file -> file.toString().endsWith(".java"))
                    .filter(file -> !file.endsWith("module-info.java"))
                    .sorted()
                    .toList();
        }
    }

    private static boolean isChecked(List<Path> files, Path stamp) {
        long checkedMs = stamp.toFile().lastModified();
        return Stream.concat(files.stream(), Stream.of(Path.of("src/build/maven/lint.xml")))
                .allMatch(file -> file.toFile().lastModified() < checkedMs);
    }

    private static List<Path> part(List<Path> files, int part, int parts) {
        return IntStream.range(0, files.size())
                .filter(index -> index % parts == part)
                .mapToObj(files::get)
                .toList();
    }

    /// @return the warnings and errors; empty for none
    private static String check(List<Path> files, List<String> options) {
        JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
        DiagnosticCollector<JavaFileObject> findings = new DiagnosticCollector<>();
        try (StandardJavaFileManager manager =
                compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            JavaCompiler.CompilationTask task =
                    compiler.getTask(
                            null,
                            manager,
                            findings,
                            options,
                            null,
                            manager.getJavaFileObjectsFromPaths(files));
            ((JavacTask) task).analyze();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return findings.getDiagnostics().stream()
                .filter(each -> each.getKind() != Diagnostic.Kind.NOTE)
                .map(each -> each + System.lineSeparator())
                .collect(Collectors.joining());
    }
}
