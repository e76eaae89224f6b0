import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.lang.module.ModuleDescriptor;
import java.lang.module.ModuleFinder;
import java.lang.module.ModuleReference;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;

/// Makes a Java that contains Vitrine's modules and those of the JDK that they need. It needs no
/// module path, so its AOT cache is valid in any folder.
class LinkedJava {
    /// What no module requires: the log's output, German dates, and the names of files on systems
    /// that do not use UTF-8.
    private static final String MORE_MODULES = "org.slf4j.simple,jdk.localedata,jdk.charsets";

    private static final String STREAMS = "kafka.streams";

    /// jdeps cannot write this one. The exports go in place of `%s`.
    private static final String STREAMS_DESCRIPTOR =
            """
            open module kafka.streams {
                requires transitive kafka.clients;
                requires org.slf4j;
                requires com.fasterxml.jackson.databind;
                requires java.management;
            %s}
            """;

    private static final String RELEASE = String.valueOf(Runtime.version().feature());

    private final Path lib;
    private final Path work;
    private final Path modules;

    /// @param lib the jars of the packaged application
    /// @param work a new folder for what is needed on the way
    LinkedJava(Path lib, Path work) {
        this.lib = lib;
        this.work = work;
        this.modules = work.resolve("modules");
    }

    void link(Path target) throws IOException {
        Files.createDirectories(modules);
        List<ModuleReference> automatic = new ArrayList<>();
        for (ModuleReference module : ModuleFinder.of(lib).findAll()) {
            // These jars of JavaFX only name the jars of the systems.
            if (module.descriptor().packages().isEmpty()) {
                continue;
            }
            Path jar = Path.of(module.location().orElseThrow());
            Files.copy(
                    jar, modules.resolve(jar.getFileName()), StandardCopyOption.REPLACE_EXISTING);
            if (module.descriptor().isAutomatic()) {
                automatic.add(module);
            }
        }
        for (ModuleReference module : automatic) {
            if (module.descriptor().name().equals(STREAMS)) {
                removeSharedFolders(jarOf(module));
            }
        }
        describe(automatic);
        run(
                "jlink",
                List.of(
                        "--module-path=" + modules,
                        "--add-modules=dev.vitrine," + MORE_MODULES,
                        "--include-locales=en,de",
                        "--no-header-files",
                        "--no-man-pages",
                        "--output=" + target));
    }

    /// kafka-clients has resources in the same folders, which would become packages of two modules.
    /// Kafka Streams needs these files only to log its version.
    private static void removeSharedFolders(Path jar) throws IOException {
        try (FileSystem files = FileSystems.newFileSystem(jar)) {
            Files.deleteIfExists(files.getPath("common/message/SubscriptionInfoData.json"));
            Files.deleteIfExists(files.getPath("kafka/kafka-streams-version.properties"));
        }
    }

    /// Writes the descriptors that some jars lack. jlink accepts no others.
    private void describe(List<ModuleReference> automatic) throws IOException {
        Path sources = work.resolve("descriptors");
        List<String> jdeps =
                new ArrayList<>(
                        List.of(
                                "--multi-release=" + RELEASE,
                                "--ignore-missing-deps",
                                "--module-path=" + modules,
                                "--generate-open-module=" + sources));
        automatic.stream()
                .filter(module -> !module.descriptor().name().equals(STREAMS))
                .forEach(module -> jdeps.add(jarOf(module).toString()));
        run("jdeps", jdeps);
        for (ModuleReference module : automatic) {
            ModuleDescriptor descriptor = module.descriptor();
            Path source =
                    sources.resolve(descriptor.name())
                            .resolve("versions")
                            .resolve(RELEASE)
                            .resolve("module-info.java");
            if (descriptor.name().equals(STREAMS)) {
                describeStreams(descriptor, source);
            }
            Path classes = work.resolve("classes").resolve(descriptor.name());
            run(
                    "javac",
                    List.of(
                            "-proc:none",
                            "-d",
                            classes.toString(),
                            "--module-path=" + modules,
                            "--patch-module=" + descriptor.name() + "=" + jarOf(module),
                            source.toString()));
            run(
                    "jar",
                    List.of(
                            "--update",
                            "--file=" + jarOf(module),
                            "-C",
                            classes.toString(),
                            "module-info.class"));
        }
    }

    /// jdeps fails on Kafka Streams with "Dependence on self".
    private static void describeStreams(ModuleDescriptor streams, Path source) throws IOException {
        StringBuilder exports = new StringBuilder();
        streams.packages().forEach(name -> exports.append("    exports " + name + ";\n"));
        Files.createDirectories(source.getParent());
        Files.writeString(source, STREAMS_DESCRIPTOR.formatted(exports));
    }

    private Path jarOf(ModuleReference module) {
        return modules.resolve(Path.of(module.location().orElseThrow()).getFileName());
    }

    /// Runs a tool of the JDK, and prints what it says only if it fails.
    static void run(String tool, List<String> arguments) {
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said, true);
        ToolProvider provider =
                ToolProvider.findFirst(tool)
                        .orElseThrow(() ->
                                new IllegalStateException(
                                        "this Java has no " + tool + ": use a JDK"));
        if (provider.run(out, out, arguments.toArray(String[]::new)) != 0) {
            System.err.println(said);
            throw new IllegalStateException(tool + " failed: " + arguments);
        }
    }
}
