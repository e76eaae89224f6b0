package dev.vitrine.export.web;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.export.handout.Html;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.file.LessonLibrary;

import org.junit.jupiter.api.Test;

import java.nio.file.Path;
import java.util.List;

final class MarkedTextTest {
    @Test
    void pageMarksThreeTermsOfASentenceAndAllOfAList() {
        Glossary glossary =
                new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH).glossary();
        String text = "A producer sends a record to a partition of a topic on a broker.";
        Html sentence = new Html();
        Html list = new Html();

        new MarkedText(sentence, glossary, List.of(), List.of()).paragraph(text, "");
        new MarkedText(list, glossary, List.of(), List.of()).list(text, "");

        assertThat(sentence.toString().split("data-term", -1)).hasSize(1 + 3);
        assertThat(list.toString().split("data-term", -1)).hasSize(1 + 5);
        assertThat(list.toString())
                .contains(
                        "Also called: message, event", "bootstrap.servers", "acks (default: all)");
    }
}
