package dev.vitrine.ui.record;

import static dev.vitrine.run.RecordedLogs.bytes;
import static dev.vitrine.run.RecordedLogs.record;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.picture.details.logs.LogPort;
import dev.vitrine.picture.details.logs.RecordFateText;
import dev.vitrine.picture.words.TransactionPart;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordQuery;
import dev.vitrine.run.RecordedLogs;

import org.apache.kafka.common.header.Header;
import org.apache.kafka.common.header.internals.RecordHeader;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;

final class WholeRecordTest {
    private final RecordedLogs logs = new RecordedLogs();

    @AfterEach
    void close() {
        logs.close();
    }

    private WholeRecord at(long offset, int epoch) {
        return WholeRecord.of(
                new RecordPlace(RecordedLogs.FIRST, 1, offset, epoch),
                Objects.requireNonNull(logs.find(offset, epoch)));
    }

    private static String text(ShownBytes bytes) {
        return bytes.forms().getFirst().pages().whole();
    }

    private static List<String> forms(ShownBytes bytes) {
        return bytes.forms().stream().map(ShownBytes.Form::name).toList();
    }

    @Test
    void recordHasAllItsBytesAndEveryHeaderOnALine() {
        Header[] headers =
                IntStream.range(0, 40)
                        .mapToObj(at -> new RecordHeader("h" + at, at == 1 ? null : bytes("a\nb")))
                        .toArray(Header[]::new);
        String note = "x".repeat(900);
        byte[] value = bytes("{\"note\": \"" + note + "\", \"total\": 9.30}");
        logs.append(0, record(null, null), new SimpleRecord(1_000, bytes("good"), value, headers));

        WholeRecord whole = at(1, 0);
        RecordFacts facts = new RecordFacts(whole.place(), whole.found().record(), ZoneOffset.UTC);

        assertThat(text(whole.value()))
                .isEqualTo("{\n  \"note\": \"" + note + "\",\n  \"total\": 9.30\n}");
        assertThat(forms(whole.value())).containsExactly("JSON", "Text", "Hex");
        assertThat(forms(whole.key())).containsExactly("Text", "int", "float", "Hex");
        assertThat(text(whole.headers()).lines()).hasSize(40).startsWith("h0: a\\nb", "h1: (null)");
        assertThat(facts.summary()).startsWith("1970-01-01 00:00:01.000 · 1");
        assertThat(facts.lines(logs.now().snapshot(), TransactionPart.NONE))
                .contains("2 records at offsets 0 to 1", "Compression: gzip", "Transaction: none");
    }

    @Test
    void nullDiffersFromEmptyAndTheRestIsHex() {
        logs.append(
                0, record(null, ""), record("", null), new SimpleRecord(new byte[] {0, 'A', -1}));

        assertThat(at(0, 0).key().noteText()).startsWith("null");
        assertThat(at(0, 0).value().noteText()).startsWith("empty");
        assertThat(at(1, 0).key().noteText()).startsWith("empty");
        assertThat(at(1, 0).value().noteText()).startsWith("null");
        assertThat(at(2, 0).value().forms())
                .singleElement()
                .satisfies(form ->
                        assertThat(form.pages().page(0))
                                .isEqualToNormalizingWhitespace("000000 00 41 ff .A."));
    }

    @Test
    void truncatedRecordIsNotTheOneThatHasItsOffsetNow() {
        logs.append(0, record(null, "first"), record(null, "cut"));
        logs.truncate(1);
        logs.append(0, record(null, "later"));
        WholeRecord cut = at(1, 0);
        RecordFateText fates = new RecordFateText(LogPort.NONE, ZoneOffset.UTC);

        assertThat(text(cut.value())).isEqualTo("cut");
        assertThat(text(at(1, 1).value())).isEqualTo("later");
        assertThat(fates.at(logs.now().snapshot(), cut.place(), cut.found().row(), false).text())
                .isEqualTo("cut off");
        assertThat(logs.find(2, 1)).isNull();
    }

    @Test
    void pagesAreSmallAndTogetherTheWholeText() {
        for (String text : List.of("a" + "😀".repeat(20_000), "line\n".repeat(3_000), "")) {
            Pages pages = Pages.OfText.of(text + "End");
            List<String> all = IntStream.range(0, pages.count()).mapToObj(pages::page).toList();

            assertThat(String.join("", all)).isEqualTo(text + "End");
            assertThat(all)
                    .allMatch(page -> page.length() <= Pages.OfText.CHARS_MAX)
                    .allMatch(page -> page.lines().count() <= Pages.OfText.LINES_MAX)
                    .noneMatch(page -> Character.isLowSurrogate(page.charAt(0)));
            assertThat(pages.pageOf(new RecordQuery("end"))).isEqualTo(pages.count() - 1);
        }
    }
}
