package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// What the build's first phase finds out about the computer. Maven runs on the JDK of the tests.
/// To make that JDK too old, a test asks for Java 99, which only its fake JDKs have.
@Tag("slow")
@EnabledOnOs(OS.LINUX)
@EnabledIfSystemProperty(named = "maven.home", matches = ".+")
final class BuildTest {
    private static final String NEEDS_99 = "-Dmaven.compiler.release=99";
    private static final boolean IS_ARM = System.getProperty("os.arch").equals("aarch64");
    private static final int JAVAFX_MODULES = 4;
    private static final Pattern JAVAFX_JAR =
            Pattern.compile("- org\\.openjfx:[\\w-]+:jar:([^:\\s]+):[\\d.]+ \\[compile]");

    /// What Maven's script uses. Git is not among them.
    private static final List<String> TOOLS =
            List.of("dirname", "expr", "ls", "sed", "tr", "uname");

    @TempDir Path root;
    private Path project;
    private Path repository = Path.of(System.getProperty("localRepository"));
    private final Map<String, String> environment = new TreeMap<>();

    @BeforeEach
    void copyTheBuild() throws IOException {
        project = Files.createDirectories(root.resolve("my project"));
        for (String part : List.of("pom.xml", ".mvn", "src/build")) {
            Files.createDirectories(project.resolve(part).getParent());
            try (Stream<Path> files = Files.walk(Path.of(part))) {
                for (Path file : files.toList()) {
                    Files.copy(file, project.resolve(file));
                }
            }
        }
        Path tools = Files.createDirectories(root.resolve("tools"));
        for (String tool : TOOLS) {
            Files.writeString(
                    tools.resolve(tool),
                    "#!/bin/sh\nPATH=/bin:/usr/bin exec " + tool + " \"$@\"\n");
            assertThat(tools.resolve(tool).toFile().setExecutable(true)).isTrue();
        }
        environment.put("PATH", tools.toString());
        environment.put("JAVA_HOME", System.getProperty("java.home"));
        environment.put("MAVEN_OPTS", "-Duser.home=" + root.resolve("home"));
    }

    @Test
    void mavensOwnJdkComesFirst() throws Exception {
        environment.put("JAVA99_HOME", jdk("named", 99, "x86_64").toString());

        assertThat(maven(0, "validate"))
                .contains(toolchain(Path.of(System.getProperty("java.home"))));
    }

    @Test
    void aJdkOnThePathIsFoundBehindALink() throws Exception {
        Path jdk = jdk("unusual", 99, "x86_64");
        Files.createSymbolicLink(root.resolve("tools/javac"), jdk.resolve("bin/javac"));

        assertThat(maven(0, "validate", NEEDS_99)).contains(toolchain(jdk));
    }

    @Test
    void aJdkOfMavensToolchainsIsFound() throws Exception {
        Path jdk = jdk("unusual", 99, "x86_64");
        Files.writeString(
                Files.createDirectories(root.resolve("home/.m2")).resolve("toolchains.xml"),
                """
                <toolchains><toolchain>
                  <type>jdk</type><configuration><jdkHome>%s</jdkHome></configuration>
                </toolchain></toolchains>
                """
                        .formatted(jdk));

        assertThat(maven(0, "validate", NEEDS_99)).contains(toolchain(jdk));
    }

    @Test
    void javaFxIsForTheProcessorOfMavensOwnJdk() throws Exception {
        assertThat(platformsOfJavaFx()).containsOnly(IS_ARM ? "linux-aarch64" : "linux");
    }

    @Test
    void javaFxIsForTheProcessorOfAnotherChosenJdk() throws Exception {
        jdk("home/.jdks/other", 99, IS_ARM ? "x86_64" : "aarch64");

        assertThat(platformsOfJavaFx(NEEDS_99)).containsOnly(IS_ARM ? "linux" : "linux-aarch64");
    }

    @Test
    void onWindowsForArmTheBuildTakesAJdkForX64() throws Exception {
        for (String processor : List.of("aarch64", "x86_64")) {
            Path jdk = jdk("home/.jdks/" + processor, 99, processor);
            Files.move(jdk.resolve("bin/javac"), jdk.resolve("bin/javac.exe"));
        }
        // As on Windows for ARM64, JavaFX's POMs have no jars for this processor.
        environment.merge("MAVEN_OPTS", " -Dos.arch=riscv64", String::concat);

        // Maven itself must not run as on Windows, so only the scripts see that name.
        assertThat(platformsOfJavaFx("-Dos.name=Windows", "-Pwindows-on-arm")).containsOnly("win");
    }

    /// On Windows, a program writes redirected output in the system's code page. Up to Java 17,
    /// that is also the encoding of the files that Maven writes for the compiler.
    @Test
    void aModuleCompilesInAPathWithAnUmlautAndTheEncodingOfWindows() throws Exception {
        assumeTrue("UTF-8".equals(System.getProperty("sun.jnu.encoding")), "no umlaut in paths");
        project = Files.move(project, root.resolve("Meine Übungen"));
        repository = Files.createSymbolicLink(project.resolve("repository"), repository);
        Path sources = Files.createDirectories(project.resolve("src/main/java/small"));
        Files.writeString(
                sources.resolveSibling("module-info.java"),
                "module small { requires javafx.controls; requires kafka.clients; }");
        Files.writeString(sources.resolve("Small.java"), "package small; class Small {}");
        environment.put("LC_ALL", "C.UTF-8");
        environment.put("JAVA_TOOL_OPTIONS", "-Dstderr.encoding=windows-1252");
        environment.merge("MAVEN_OPTS", " -Dfile.encoding=windows-1252", String::concat);

        maven(0, "-q", "compile");

        assertThat(project.resolve("target/classes/small/Small.class")).exists();
    }

    @Test
    void withoutAJdkThatFitsTheBuildSaysOneSentence() throws Exception {
        jdk("home/.jdks/old", 98, "x86_64");
        jdk("home/.jdks/without-javafx", 99, "riscv64");
        Path jre = jdk("jre", 99, "x86_64");
        Files.delete(jre.resolve("bin/javac"));
        environment.put("JAVA99_HOME", jre.toString());

        assertThat(maven(1, "-q", "validate", NEEDS_99).lines())
                .singleElement()
                .asString()
                .contains("Vitrine needs a JDK 99 or newer and none was found");
    }

    @Test
    void withoutGitACloneBuildsQuietly() throws Exception {
        Files.createDirectory(project.resolve(".git"));

        assertThat(maven(0, "-q", "validate", "-Drevision=1.2.3")).isEmpty();
        assertThat(project.resolve("target/classes/dev/vitrine/build.properties"))
                .hasContent("version=1.2.3\ncommit=\naddress=\n");
    }

    @Test
    void coresAndMemoryLimitTheJvmsOfTheTests() throws Exception {
        environment.merge("MAVEN_OPTS", " -XX:ActiveProcessorCount=6", String::concat);

        assertThat(maven(0, "validate", "-Dtests.megabytesPerFork=1"))
                .contains("JVMs for tests: 8, for those that compute: 6");
        assertThat(maven(0, "validate", "-Dtests.megabytesPerFork=100000000"))
                .contains("JVMs for tests: 1, for those that compute: 1");
    }

    private Path jdk(String folder, int version, String processor) throws IOException {
        Path home = root.resolve(folder);
        Files.createFile(Files.createDirectories(home.resolve("bin")).resolve("javac"));
        Files.writeString(
                home.resolve("release"),
                "JAVA_VERSION=\"%d.0.1\"\nOS_ARCH=\"%s\"\n".formatted(version, processor));
        return home;
    }

    /// The classifier of each module's jar. The debug output has the tree of the dependencies each
    /// time that Maven resolves them, whether their jars are present or not.
    private List<String> platformsOfJavaFx(String... options) throws Exception {
        List<String> arguments = new ArrayList<>(List.of("-X", "process-resources"));
        arguments.addAll(List.of(options));
        String said = run(arguments.toArray(String[]::new)).said();
        String lastTree = said.substring(said.lastIndexOf("[DEBUG] dev.vitrine:vitrine:jar:"));
        List<String> platforms =
                JAVAFX_JAR.matcher(lastTree).results().map(jar -> jar.group(1)).toList();
        assertThat(platforms).as(lastTree).hasSize(JAVAFX_MODULES);
        return platforms;
    }

    private static String toolchain(Path jdk) throws IOException {
        return "JDK[" + jdk.toRealPath() + "]";
    }

    private String maven(int exitCode, String... arguments) throws Exception {
        Result result = run(arguments);
        assertThat(result.exitCode()).as(result.said()).isEqualTo(exitCode);
        return result.said();
    }

    private record Result(int exitCode, String said) {}

    private Result run(String... arguments) throws Exception {
        List<String> command = new ArrayList<>();
        command.add(System.getProperty("maven.home") + "/bin/mvn");
        command.addAll(List.of("--batch-mode", "--offline"));
        command.add("-Dmaven.repo.local=" + repository);
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).directory(project.toFile());
        builder.environment().keySet().removeIf(name -> name.startsWith("JAVA"));
        builder.environment().putAll(environment);
        Process process = builder.redirectErrorStream(true).start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        // Some versions of Maven reset the terminal's colours even in batch mode.
        return new Result(process.waitFor(), said.replace("\u001b[0m", ""));
    }
}
