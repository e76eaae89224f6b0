package dev.vitrine.presenter;

import static dev.vitrine.support.text.Texts.say;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Properties;

/// The version and the commit from which Vitrine was built.
///
/// @param version empty if Maven did not make this build
/// @param commit empty for a build without Git
/// @param address the URL of the project's repository; empty if the build was given none
public record BuildInfo(String version, String commit, String address) {
    /// `src/build/version.bsh` writes this resource.
    private static final String FILE = "/dev/vitrine/build.properties";

    public static BuildInfo current() {
        Properties written = new Properties();
        try (InputStream in = BuildInfo.class.getResourceAsStream(FILE)) {
            if (in != null) {
                written.load(in);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return new BuildInfo(
                written.getProperty("version", ""),
                written.getProperty("commit", ""),
                written.getProperty("address", ""));
    }

    /// The version text that follows the name Vitrine, such as `0.2.0 (commit 1a2b3c4d)`.
    public String text() {
        if (version.isEmpty()) {
            return say("(development build)");
        }
        return commit.isEmpty()
                ? say("%s (built without Git, commit unknown)", version)
                : say("%s (commit %s)", version, commit);
    }
}
