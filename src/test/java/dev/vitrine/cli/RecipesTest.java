package dev.vitrine.cli;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Plays each recipe of the manual, as its page tells the reader to do.
@Tag("slow")
final class RecipesTest {
    private static final Pattern RECIPE = Pattern.compile("(?ms)^## (\\V+).*?^```json$(.*?)^```$");

    @TempDir private Path folder;

    @TestFactory
    Stream<DynamicTest> eachRecipePassesItsCheckWithoutAWarning() throws IOException {
        List<MatchResult> recipes =
                RECIPE.matcher(Files.readString(Path.of("scenarios", "RECIPES.md")))
                        .results()
                        .toList();
        assertThat(recipes).hasSize(13);
        return recipes.stream()
                .map(each -> DynamicTest.dynamicTest(each.group(1), () -> play(each.group(2))));
    }

    private void play(String recipe) throws IOException {
        Path file = Files.writeString(folder.resolve("my-lesson.json"), recipe);
        StringWriter out = new StringWriter();
        StringWriter err = new StringWriter();

        int exit =
                VitrineCommand.run(
                        new PrintWriter(out, true),
                        new PrintWriter(err, true),
                        "play",
                        file.toString(),
                        "--headless",
                        "--check");

        assertThat(err.toString()).isEmpty();
        assertThat(exit).as(out.toString()).isZero();
    }
}
