package dev.vitrine.lesson.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.json.LessonFileException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

final class GlossaryTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    private final Glossary english = SHIPPED.glossary();
    private final Glossary german = SHIPPED.in("de").glossary();

    /// The mentioned words of a text.
    private static List<String> mentions(Glossary glossary, String text) {
        return glossary.mentions(text).stream()
                .map(each -> each.term() + ": " + text.substring(each.from(), each.to()))
                .toList();
    }

    @Test
    void termsAreFoundInThePluralAndAtTheStartOfASentence() {
        assertThat(mentions(english, "Replicas that keep up are in sync. All brokers have them."))
                .containsExactly("REPLICA: Replicas", "ISR: in sync", "BROKER: brokers");
    }

    @Test
    void termIsFoundOnceInAText() {
        assertThat(mentions(english, "The leader dies. Another leader takes over: all leaders do."))
                .containsExactly("LEADER: leader");
    }

    @Test
    void longerTermCountsAsOne() {
        assertThat(mentions(english, "The leader epoch is 2, and the committed offset is 5."))
                .containsExactly(
                        "LEADER_EPOCH: leader epoch", "COMMITTED_OFFSET: committed offset");
    }

    @Test
    void partOfANameIsNoTerm() {
        assertThat(mentions(english, "Set replica.lag.time.max.ms, log-cleaner or keyboard."))
                .isEmpty();
        assertThat(mentions(english, "With acks=all, orders-0 has min.insync.replicas=2."))
                .containsExactly("ACKS: acks", "MIN_INSYNC_REPLICAS: min.insync.replicas");
    }

    @Test
    void languageHasItsOwnWords() {
        assertThat(mentions(german, "Mit zwei Schlüsseln lag alles in beiden Partitionen."))
                .containsExactly("KEY: Schlüsseln", "PARTITION: Partitionen");
        assertThat(german.name(Term.KEY)).isEqualTo("Schlüssel");
        assertThat(english.name(Term.KEY)).isEqualTo("key");
    }

    @ParameterizedTest
    @CsvSource({"ISR, ISR", "acks, ACKS", "lag, LAG", " High Water , HIGH_WATERMARK"})
    void searchFindsTerms(String typed, Term term) {
        for (Glossary glossary : List.of(english, german)) {
            assertThat(Stream.of(Term.values()).filter(each -> glossary.isFound(each, typed)))
                    .containsExactly(term);
        }
    }

    @Test
    void searchFindsTheWordsOfTheLanguageAndOfKafka() {
        assertThat(german.isFound(Term.KEY, "schlüssel")).isTrue();
        assertThat(german.isFound(Term.KEY, "key")).isTrue();
        assertThat(english.isFound(Term.KEY, "schlüssel")).isFalse();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "{ \"leeder\": [] } | w.json:1:3: there is no term \"leeder\"; did you mean"
                        + " \"leader\"?",
                "{ \"leader\": \"Chef\" } | w.json:1:13: found \"Chef\", expected a list of words",
                "{ \"leader\": [] } | w.json:1:13: found a list, expected a list of words",
                "{ \"leader\": [3] } | w.json:1:14: found 3, expected a word"
            })
    void mistakeInTheWordsIsNamed(String text, String message) {
        assertThatExceptionOfType(LessonFileException.class)
                .isThrownBy(() -> Glossary.words("w.json", text, List.of()))
                .withMessage(message);
    }
}
