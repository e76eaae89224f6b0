package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;
import dev.vitrine.export.web.Browser;
import dev.vitrine.ui.Fx;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;

/// A picture on a page or on paper is of a moment at which the facts of its step hold.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class PictureMomentTest {
    /// The batch leaves before the cluster has come to rest.
    private static final String LESSON =
            """
            { "title": "T", "summary": "S", "watchFor": "W",
              "topology": { "brokers": 1, "topics": [{ "name": "orders" }],
                "producers": [{ "name": "shop", "topic": "orders", "settings": { "linger.ms": 3000 } }] },
              "chapters": [{ "title": "C", "steps": [{
                "act": [{ "send": { "producer": "shop", "records": 3 } }],
                "wait": [{ "until": "sent(shop) == 3" }],
                "expect": [{ "fact": "They wait.", "now": "logEnd(orders-0) == 0" } MORE]
              }] }] }
            """;

    private final StringWriter err = new StringWriter();

    @TempDir private Path folder;

    @BeforeAll
    static void startJavaFx() {
        Fx.on(() -> true);
    }

    @Test
    void pageAndItsHandoutShowTheRecordsThatStillWait() throws IOException {
        assertThat(export("")).as(err.toString()).isZero();

        assertThat(Browser.unpacked(folder.resolve("page.html")))
                .contains("orders-0 on broker 1: no records")
                .doesNotContain("offsets 0 to 2", "3 stored");
    }

    @Test
    void factThatIsOverAtTheEndOfItsStepGivesNoPage() throws IOException {
        int exitCode =
                export(
                        ", { \"fact\": \"They leave.\", \"eventually\": \"logEnd(orders-0) == 3\""
                                + " }");

        assertThat(exitCode).isEqualTo(ExitCodes.FAILED);
        assertThat(err.toString()).contains("\"They wait.\", no longer holds in the picture");
        assertThat(folder.resolve("page.html")).doesNotExist();
    }

    private int export(String moreFacts) throws IOException {
        Path lesson =
                Files.writeString(folder.resolve("mine.json"), LESSON.replace("MORE", moreFacts));
        return VitrineCommand.run(
                new PrintWriter(new StringWriter()),
                new PrintWriter(err, true),
                "export",
                lesson.toString(),
                "--language",
                "en",
                "--html",
                folder.resolve("page.html").toString());
    }
}
