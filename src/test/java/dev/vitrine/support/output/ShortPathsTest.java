package dev.vitrine.support.output;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.io.File;
import java.util.List;

final class ShortPathsTest {
    private static final File ROOT = new File("/").getAbsoluteFile();

    /// `@` stands for the root of the file system.
    private static String local(String text) {
        return text.replace("/", File.separator).replace("@", ROOT.getPath());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            textBlock =
                    """
                    File "@home/ann/lab/billing.py", line 3 | File "./billing.py", line 3
                    @home/ann/lab/kept/a.txt is missing.    | ./kept/a.txt is missing.
                    cannot write to @home/ann/lab.          | cannot write to ..
                    @home/ann/venv/kafka.py                 | ~/venv/kafka.py
                    @home/ann/lab2/a.py                     | ~/lab2/a.py
                    @mnt/A & B/pictures/a.txt               | …/pictures/a.txt
                    <p>@mnt/A &amp; B/pictures</p>          | <p>…/pictures</p>
                    "Failed:\\n@home/ann/a.py"              | "Failed:\\n~/a.py"
                    @home/anna/a.py                         | @home/anna/a.py
                    iVBOR@home/ann/AAAA                     | iVBOR@home/ann/AAAA
                    @top and lessons/a.json                 | @top and lessons/a.json
                    """)
    void shortensOnlyTheFoldersOfThisComputer(String text, String expected) {
        ShortPaths paths =
                new ShortPaths(
                        new File(local("@home/ann/lab")),
                        new File(local("@home/ann")),
                        List.of(
                                local("--compare=@mnt/A & B/pictures"),
                                local("@home/ann/lab/kept/a.txt"),
                                local("lessons/a.json"),
                                local("@top")));

        assertThat(paths.in(local(text))).isEqualTo(local(expected));
    }
}
