package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;

/// `src/build/Recompile.java` leaves the classes that a whole compilation would.
@Tag("slow")
final class RecompileTest {
    @TempDir Path folder;

    private void write(String name, String code) throws IOException {
        Path file = folder.resolve("sources/p/" + name + ".java");
        Files.createDirectories(file.getParent());
        Files.writeString(file, "package p; " + code);
    }

    private Path classOf(String name) {
        return folder.resolve("classes/p/" + name + ".class");
    }

    /// @return what the compiler says; empty if all went well
    private String recompile() throws Exception {
        Path classes = folder.resolve("classes");
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "src/build/Recompile.java",
                                classes.toString(),
                                folder.resolve("sources") + "=" + classes)
                        .redirectErrorStream(true)
                        .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(said).isEqualTo(said.isEmpty() ? 0 : 1);
        return said;
    }

    @Test
    void newConstantReachesItsUsersAndNoOtherClass() throws Exception {
        write("Limit", "class Limit { static final int MAX = 1; }");
        write("Twice", "class Twice { static final int MAX = 2 * Limit.MAX; }");
        write("User", "public class User { public static int max = Twice.MAX; }");
        write("Body", "class Body { int one() { return 1; } }");
        write("Caller", "class Caller { int one = new Body().one(); }");
        assertThat(recompile()).isEmpty();
        FileTime compiled = Files.getLastModifiedTime(classOf("Caller"));

        write("Limit", "class Limit { static final int MAX = 5; }");
        write(
                "Body",
                "class Body { int one() { return two() - 1; } private int two() { return 2; } }");
        assertThat(recompile()).isEmpty();

        URL classes = folder.resolve("classes").toUri().toURL();
        try (URLClassLoader loader = new URLClassLoader(new URL[] {classes})) {
            assertThat(loader.loadClass("p.User").getField("max").get(null)).isEqualTo(10);
        }
        assertThat(Files.getLastModifiedTime(classOf("Caller"))).isEqualTo(compiled);
    }

    @Test
    void userThatNoLongerCompilesFailsUntilItIsMended() throws Exception {
        write("Base", "class Base { void run() {} }");
        write("Sub", "class Sub extends Base {}");
        write("Maker", "class Maker { static Sub make() { return new Sub(); } }");
        write("User", "class User { void use() { Maker.make().run(); } }");
        write("Gone", "class Gone { class Inner {} }");
        assertThat(recompile()).isEmpty();

        write("Base", "class Base {}");
        Files.delete(folder.resolve("sources/p/Gone.java"));

        assertThat(recompile()).contains("User.java");
        assertThat(recompile()).contains("User.java");
        assertThat(classOf("Gone$Inner")).doesNotExist();
    }
}
