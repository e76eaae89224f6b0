package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Sweep;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;

/// What the pictures and the check say about lessons that nobody has tuned.
@Tag("slow")
@Tag(Sweep.ONLY_WHOLE)
final class TrueLessonsTest {
    private static final String SEND = "{'send':{'producer':'shop','records':3}}";

    @TempDir Path folder;
    private final StringWriter out = new StringWriter();

    private int run(String... args) {
        PrintWriter both = new PrintWriter(out, true);
        return VitrineCommand.run(both, both, args);
    }

    /// The shop writes only to orders-0. Single quotes stand for double ones.
    private String lesson(String... steps) throws IOException {
        String json =
                """
                {'title':'Case','summary':'A case.','watchFor':'The stage.',
                 'topology':{'brokers':3,'controllers':1,
                  'topics':[{'name':'orders','replicas':[[1,2],[2,1],[3,1]]}],
                  'producers':[{'name':'shop','topic':'orders','partition':0,'keys':['Ann','Ben','Gil']}]},
                 'chapters':[{'title':'One','steps':[%s]}]}
                """
                        .formatted(String.join(",", steps));
        return Files.writeString(folder.resolve("case.json"), json.replace('\'', '"')).toString();
    }

    private static String step(String actions, String until, String more) {
        return "{'narrate':'Watch.','act':[%s],'wait':[{'until':'%s'}]%s}"
                .formatted(actions, until, more);
    }

    @Test
    void readRecordsDoNotWaitAndANamedPartitionHasNoRemainder() throws IOException {
        Path page = folder.resolve("page.html");
        String file =
                lesson(
                        step(
                                "{'setOffsets':{'group':'kitchen','topic':'orders','to':'beginning'}},"
                                        + SEND
                                        + ",{'startConsumer':{'name':'cook','topics':['orders'],'group':'kitchen','commit':'never'}}",
                                "consumed(cook) == 3",
                                ",'explain':'The [commit](committed: kitchen) and the"
                                        + " [choice](remainder).'"));

        assertThat(run("handout", file, "--language", "en", "-o", page.toString()))
                .as("%s", out)
                .isZero();
        assertThat(
                        Pattern.compile(">(lag 3|3 waiting|→ [12])<")
                                .matcher(Files.readString(page))
                                .results()
                                .map(each -> each.group(1)))
                .containsOnly("lag 3");
    }

    @ParameterizedTest
    @ValueSource(strings = {"lost(orders) == 3", "logEnd(orders-0) == 3"})
    void lostRecordsAreShownWhileAnEmptyPartitionHasNoLeader(String fact) throws IOException {
        String file =
                lesson(
                        step(SEND, "acknowledged(shop) == 3", ""),
                        step("{'fault':'kill 2'}," + SEND, "acknowledged(shop) == 6", ""),
                        step(
                                "{'fault':'kill 1'},{'fault':'restart 2'}",
                                "fenced(1) and up(2) and not fenced(2)",
                                ""),
                        step(
                                "{'elect':{'partition':'orders-0','unclean':true}}",
                                "leader(orders-0) == 2",
                                ",'expect':[{'fact':'Lost.','eventually':'%s'}],'explain':'Three are [lost](lost).'"
                                        .formatted(fact)));

        assertThat(run("play", file, "--check", "--language", "en")).as("%s", out).isZero();
    }

    @Test
    void aFailedFactAndAFailedWaitPrintTheirFalsePartAndItsFindings() throws IOException {
        String condition = "acknowledged(shop) == 3 and consumed(cook) == 3";
        String file =
                lesson(
                        step(SEND, "acknowledged(shop) == 3", ""),
                        step(
                                "{'startConsumer':{'name':'cook','topics':['orders'],'settings':{'auto.offset.reset':'latest'}}}",
                                "requests(cook, FETCH) > 8",
                                ",'expect':[{'fact':'Read.','now':'%s'}]".formatted(condition)),
                        step("{'fault':'heal'}", condition, ""));

        assertThat(run("play", file, "--check", "--language", "en", "--patience", "10"))
                .as("%s", out)
                .isEqualTo(1);
        assertThat(out.toString().replaceAll("\\s+", " "))
                .containsSubsequence(
                        "now consumed(cook) == 3, but consumed(cook) is 0",
                        "cook began at the end, and passed over 3 records",
                        "cook began at the end",
                        "for consumed(cook) == 3, but consumed(cook) is 0")
                .doesNotContain("acknowledged(shop) is");
    }

    @Test
    void aCardCountsTheDeadLettersOfEarlierRunsToo() throws IOException {
        Path page = folder.resolve("page.html");

        assertThat(run("handout", "try-again-later", "--language", "en", "-o", page.toString()))
                .as("%s", out)
                .isZero();

        assertThat(Files.readString(page).replaceAll("(<[^>]*>\\s*)+", "|"))
                .contains("has done 2|4 sent, 4 stored")
                .doesNotContain("has read 2");
    }
}
