package dev.vitrine.support.text;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// On the stage and in its legend a word has one meaning, in English and in German. Each test lists
/// the classes that may say a word, because they speak of that meaning.
final class StageWordsTest {
    private record Said(String source, String english, String german) {}

    private static final List<Said> ALL = new ArrayList<>();

    @BeforeAll
    static void readTheTextsOfTheStage() throws IOException {
        JsonNode german =
                new ObjectMapper()
                        .readTree(
                                Path.of("src/main/resources/dev/vitrine/support/text/de.json")
                                        .toFile());
        Path picture = Path.of("src/main/java/dev/vitrine/picture");
        // The side panel has room to say what a word means.
        Set<Object> ofPanel = new HashSet<>(SourceTexts.in(picture.resolve("details")).uses());
        ofPanel.addAll(SourceTexts.in(picture.resolve("messages")).uses());
        SourceTexts.in(picture).uses().stream()
                .filter(use -> !ofPanel.contains(use))
                .forEach(use ->
                        ALL.add(
                                new Said(
                                        use.place().replaceFirst("\\..*", ""),
                                        use.text(),
                                        german.path(use.text()).asText())));
    }

    private static Stream<Said> saying(String regex, String... except) {
        Predicate<String> has = Pattern.compile(regex, Pattern.CASE_INSENSITIVE).asPredicate();
        return ALL.stream()
                .filter(each -> has.test(each.english()) || has.test(each.german()))
                .filter(each -> !List.of(except).contains(each.source()));
    }

    @Test
    void committedIsOnlyTheOffsetOfAGroup() {
        assertThat(
                        saying(
                                "(?<!read_)committe[dt](?! %s)",
                                "CommitRule",
                                "FailureNote",
                                "GroupBars",
                                "LagText",
                                "ProgressRule",
                                "StartNote"))
                .as("all but the word for tables, which are not on the stage")
                .containsExactly(new Said("TransactionPart", "committed", "committet"));
    }

    @Test
    void onlyTheRecordsOfAGroupAreWaiting() {
        assertThat(
                        saying(
                                "(%s|records?}?) (still )?waiting|records?}? (wait|wart)|wartend",
                                "ProgressRule", "GroupRule"))
                .isEmpty();
    }

    @Test
    void pendingHasOneGermanWord() {
        assertThat(saying("\\bpending"))
                .isNotEmpty()
                .allMatch(each -> each.german().contains("ausstehend"));
    }

    @Test
    void twoGermanNumbersDoNotReadAsADecimal() {
        assertThat(ALL).filteredOn(each -> each.german().matches(".*(hat|bis) %s, %s.*")).isEmpty();
    }
}
