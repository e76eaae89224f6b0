package dev.vitrine.presenter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.lesson.Reference;
import dev.vitrine.lesson.Sign;
import dev.vitrine.lesson.Term;
import dev.vitrine.lesson.file.Glossary.Mention;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.ui.Fx;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.glossary.LinkedText;

import javafx.beans.property.SimpleObjectProperty;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.stream.Stream;

final class MarksTest {
    private static final LessonLibrary SHIPPED =
            new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);

    private static Reference reference(String text, String phrase, @Nullable Sign sign) {
        int at = text.indexOf(phrase);
        return new Reference(
                text.substring(0, at),
                phrase,
                text.substring(at + phrase.length()),
                true,
                "",
                sign,
                List.of(),
                null);
    }

    @Test
    void signsAndNewTermsComeFirstAndEachSentenceHasItsOwnThree() {
        String text =
                "The shop sends a record to the broker, and the kitchen has a lag of two offsets."
                        + " The topic grows.";
        List<Reference> references =
                List.of(
                        reference(text, "shop", null),
                        reference(text, "kitchen", null),
                        reference(text, "two offsets", Sign.LAG));

        Marks marks =
                Marks.choose(
                        text, references, SHIPPED.glossary().mentions(text), List.of(Term.LAG));

        assertThat(marks.references())
                .extracting(Reference::phrase)
                .containsExactly("shop", "two offsets");
        assertThat(marks.terms())
                .extracting(Mention::term)
                .containsExactly(Term.LAG, Term.OFFSET, Term.TOPIC);
    }

    @Test
    void phraseWithoutAMarkStillRefersToTheStage() {
        String text = "One, two, three, four.";
        ReferenceModel references =
                Fx.on(() -> {
                    LessonModel model = new LessonModel();
                    model.references()
                            .allProperty()
                            .set(
                                    Stream.of("One", "two", "three", "four")
                                            .map(each -> reference(text, each, Sign.LAG))
                                            .toList());
                    LinkedText shown =
                            new GlossaryPanel(
                                            model,
                                            new SimpleObjectProperty<>(),
                                            (_, _) -> {},
                                            _ -> {})
                                    .text(text, "", "", new HashSet<>());
                    assertThat(shown.lookupAll(".v-phrase")).hasSize(Marks.PHRASES_MAX);
                    return model.references();
                });
        assertThat(references.in(text)).hasSize(4);
    }
}
