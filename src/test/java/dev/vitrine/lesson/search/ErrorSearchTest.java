package dev.vitrine.lesson.search;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.file.LessonLibrary;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;

import java.nio.file.Path;
import java.util.List;

/// A pasted error message finds the entry that explains it.
final class ErrorSearchTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
    private static final List<Glossary> GLOSSARIES =
            List.of(SHIPPED.glossary(), SHIPPED.in("de").glossary());

    @ParameterizedTest
    @CsvFileSource(resources = "/lessons/error-messages.csv", delimiter = '~', quoteCharacter = '`')
    void messageFindsItsTerm(String term, String message) {
        for (Glossary glossary : GLOSSARIES) {
            assertThat(glossary.find(message))
                    .first()
                    .extracting(GlossaryTerm::word)
                    .isEqualTo(term);
            assertThat(glossary.subjectOf(message)).isEqualTo(glossary.name(GlossaryTerm.of(term)));
        }
    }

    @Test
    void otherTextIsSearchedAsTyped() {
        assertThat(SHIPPED.glossary().subjectOf("leader dies")).isEqualTo("leader dies");
    }
}
