package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.presenter.BuildInfo;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.PrintWriter;
import java.io.StringWriter;

final class VersionTest {
    @Test
    void optionPrintsTheBuildOnOneLine() {
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();

        int exit =
                VitrineCommand.run(
                        new PrintWriter(out, true), new PrintWriter(err, true), "--version");

        assertThat(err.toString()).isEmpty();
        assertThat(out.toString().lines()).containsExactly("Vitrine " + BuildInfo.current().text());
        assertThat(exit).isZero();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    0.2.0 | 1a2b3c4d | 0.2.0 (commit 1a2b3c4d)
                    0.2.0 | ''       | 0.2.0 (built without Git, commit unknown)
                    ''    | ''       | (development build)
                    """)
    void textSaysWhatIsKnown(String version, String commit, String text) {
        assertThat(new BuildInfo(version, commit, "").text()).isEqualTo(text);
    }
}
