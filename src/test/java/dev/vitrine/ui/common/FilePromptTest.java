package dev.vitrine.ui.common;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import java.nio.file.Path;

final class FilePromptTest {
    @ParameterizedTest
    @CsvSource({
        "zoe, zoe.json",
        "zoe.json, zoe.json",
        "zoe.txt, zoe.txt",
        "Dr. Zoe, Dr. Zoe.json",
        "week 1.2, week 1.2.json"
    })
    void nameWithoutAnEndingGetsTheOneOfTheFileType(String typed, String file) {
        Path folder = Path.of("class");
        assertThat(FilePrompt.withEnding(folder.resolve(typed), "answers.json"))
                .isEqualTo(folder.resolve(file));
    }
}
