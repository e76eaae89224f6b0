package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/// Which Java the packaged application runs on, and with which JavaFX. The fake Javas print their
/// name and arguments. The folders in which systems keep their Javas are in a temporary folder.
@DisabledOnOs(OS.WINDOWS)
class LauncherFindsJavaTest {
    private static final List<String> TOOLS =
            List.of("dirname", "readlink", "sed", "uname", "locale", "env", "cksum", "date");

    @TempDir Path root;
    private Path vitrine;
    private final Map<String, String> environment = new TreeMap<>();

    @BeforeEach
    void unpackedDownloadAndNoJava() throws IOException {
        vitrine = unpack("vitrine");
        Path tools = Files.createDirectories(root.resolve("tools"));
        for (String tool : TOOLS) {
            String run = "#!/bin/sh\nPATH=/bin:/usr/bin exec " + tool + " \"$@\"\n";
            script(tools.resolve(tool), run);
        }
        environment.put("PATH", tools.toString());
        environment.put("HOME", root.resolve("home").toString());
        environment.put("LANG", "C.UTF-8");
    }

    private Path unpack(String folder) throws IOException {
        Path home = root.resolve(folder);
        Files.createDirectories(home.resolve("lib"));
        String script = Files.readString(Path.of("src/main/dist/bin/vitrine"));
        // /usr/libexec, /usr/lib/jvm, /opt/java and so on
        String moved = script.replaceAll("(?<=[ \\[]) ?(/usr/|/opt/)", " " + root + "$1");
        return script(home.resolve("bin/vitrine"), moved);
    }

    private static Path script(Path file, String text) throws IOException {
        Files.createDirectories(file.getParent());
        Files.writeString(file, text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }

    /// @param folder below the temporary folder
    private Path java(String folder, int version) throws IOException {
        return java(folder, version, "x86_64");
    }

    private Path java(String folder, int version, String processor) throws IOException {
        Path home = root.resolve(folder);
        script(home.resolve("bin/java"), "#!/bin/sh\nprintf '%s\\n' '" + folder + "' \"$@\"\n");
        Files.writeString(
                home.resolve("release"),
                "JAVA_VERSION=\"%d.0.1\"\nOS_ARCH=\"%s\"\n".formatted(version, processor));
        return home;
    }

    private void onPath(Path java) throws IOException {
        Files.createSymbolicLink(root.resolve("tools/java"), java.resolve("bin/java"));
    }

    /// What the Java printed: the folder of its home, then its arguments.
    private List<String> start(String... arguments) throws IOException {
        List<String> command = new ArrayList<>(List.of(vitrine.toString()));
        command.addAll(List.of(arguments));
        ProcessBuilder process = new ProcessBuilder(command).redirectErrorStream(true);
        process.environment().clear();
        process.environment().putAll(environment);
        byte[] output = process.start().getInputStream().readAllBytes();
        return new String(output, StandardCharsets.UTF_8).lines().toList();
    }

    @Test
    void theJavaOfJavaHomeComesFirst() throws IOException {
        environment.put("JAVA_HOME", java("chosen", 26).toString());
        onPath(java("other", 25));

        assertThat(start()).startsWith("chosen");
    }

    @Test
    void anOldJavaHomeIsPassedOver() throws IOException {
        environment.put("JAVA_HOME", java("old", 17).toString());
        onPath(java("new", 25));

        assertThat(start()).startsWith("new");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "usr/lib/jvm/java-25-openjdk-amd64",
                "usr/lib/jvm/temurin-25-jdk-amd64",
                "usr/java/jdk-25",
                "opt/jdk-25.0.1",
                "home/.sdkman/candidates/java/25.0.1-zulu",
                "home/.jdks/corretto-25.0.1"
            })
    void aJavaIsFoundBesideAnOldOne(String folder) throws IOException {
        onPath(java("usr/lib/jvm/java-17-openjdk-amd64", 17));
        java(folder, 25);

        assertThat(start()).startsWith(folder);
    }

    @Test
    void aVersionManagersScriptSaysWhichJavaItStarts() throws IOException {
        Path java = java("home/.asdf/installs/java/25", 25);
        script(root.resolve("tools/java"), "#!/bin/sh\necho '    java.home = " + java + "' >&2\n");

        assertThat(start()).startsWith("home/.asdf/installs/java/25");
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 8, 17, 24})
    void withoutANewJavaOneSentenceSaysWhatToInstall(int version) throws IOException {
        if (version > 0) {
            onPath(java("usr/lib/jvm/old", version));
        }

        assertThat(start())
                .singleElement()
                .asString()
                .startsWith("Vitrine needs Java 25 or newer and found none: install a JDK 25");
    }

    @ParameterizedTest
    @ValueSource(strings = {"My lessons", "Übungen", "Neu!", "a 'b' $c & d"})
    void theFolderMayHaveAnyName(String folder) throws IOException {
        onPath(java("java", 25));
        vitrine = unpack(folder);

        assertThat(start("my lesson.json"))
                .contains("-Dvitrine.home=" + root.resolve(folder))
                .endsWith(
                        "--module-path",
                        root.resolve(folder).resolve("lib").toString(),
                        "--module",
                        "dev.vitrine",
                        "my lesson.json");
    }

    @Test
    void eachBuildAndJavaHasItsOwnCache() throws IOException {
        onPath(java("java", 25));
        Path jar = Files.writeString(root.resolve("vitrine/lib/vitrine.jar"), "one build");
        Path cache = script(missingCache(), "");
        assertThat(cache).hasParentRaw(root.resolve("home/.cache/vitrine"));
        assertThat(start())
                .contains("-XX:AOTCache=" + cache)
                .noneMatch(word -> word.contains("missing"));

        Files.writeString(jar, "another build");
        Path ofBuild = missingCache();
        java("java", 26);
        assertThat(List.of(cache, ofBuild, missingCache())).doesNotHaveDuplicates();
    }

    private Path missingCache() throws IOException {
        String option = "-Dvitrine.cache.missing=";
        return start().stream()
                .filter(word -> word.startsWith(option))
                .map(word -> Path.of(word.substring(option.length())))
                .findAny()
                .orElseThrow();
    }

    @Test
    void theWindowGetsALightJvmUnlessTheUserChoosesACollector() throws IOException {
        onPath(java("java", 25));
        String light = "@" + root.resolve("vitrine/lib/light.options");
        assertThat(start()).contains(light);
        assertThat(start("serve")).containsSubsequence(light, "-XX:TieredStopAtLevel=4");
        assertThat(start("simulate")).doesNotContain(light);

        environment.put("VITRINE_OPTS", "-Xmx1g -XX:+UseZGC");
        assertThat(start()).doesNotContain(light);
    }

    @Test
    void aLinkStartsIt() throws IOException {
        onPath(java("java", 25));
        Path home = vitrine.getParent().getParent();
        vitrine = Files.createSymbolicLink(root.resolve("link"), vitrine);

        assertThat(start()).contains("-Dvitrine.home=" + home);
    }

    @ParameterizedTest
    @CsvSource({
        "Linux, x86_64, linux",
        "Linux, aarch64, linux-aarch64",
        "Darwin, x86_64, mac",
        "Darwin, aarch64, mac-aarch64"
    })
    void theJavaDecidesWhichJavaFxFits(String system, String processor, String folder)
            throws IOException {
        script(root.resolve("tools/uname"), "#!/bin/sh\necho " + system + "\n");
        onPath(java("java", 25, processor));
        Path lib = vitrine.resolveSibling("../lib").normalize();
        Path modules = Files.createDirectories(lib.resolve("javafx").resolve(folder));

        assertThat(start()).contains(lib + ":" + modules);
    }

    @Test
    void aProcessorWithoutJavaFxIsNamed() throws IOException {
        onPath(java("java", 25, "riscv64"));
        Files.createDirectories(vitrine.resolveSibling("../lib/javafx/linux"));

        assertThat(start()).singleElement().asString().contains("x86-64 or ARM64", "riscv64");
    }

    @Test
    void anInstalledVitrineUsesItsOwnJava() throws IOException {
        environment.put("JAVA_HOME", java("other", 25).toString());
        java("vitrine/lib/runtime", 25);

        assertThat(start("serve"))
                .startsWith("vitrine/lib/runtime")
                .contains("-Dvitrine.home=" + root.resolve("vitrine/lib/app"))
                .doesNotContain("--module-path")
                .endsWith("--module", "dev.vitrine", "serve");
    }
}
