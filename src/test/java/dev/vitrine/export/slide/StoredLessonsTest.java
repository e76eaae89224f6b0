package dev.vitrine.export.slide;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.Generated;
import dev.vitrine.export.slide.StoredLesson.Source;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.ui.Recordings;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// Each lesson has a stored run, from which other tests draw its pictures.
@Tag(Generated.WRITES)
final class StoredLessonsTest {
    static Map<String, Source> sources() throws IOException {
        List<Source> all =
                new ArrayList<>(List.of(Source.shipped("welcome"), Source.shipped("template")));
        LessonLibrary shipped = new LessonLibrary(Path.of("scenarios"), LessonLibrary.ENGLISH);
        for (Path file : shipped.files()) {
            Lesson lesson = shipped.read(file);
            all.add(Source.shipped(lesson.id()));
            if (lesson.isChallenge()) {
                all.add(all.getLast().unsolved());
            }
        }
        try (Stream<Path> files = Files.list(Source.ordinary("any").file().getParent())) {
            files.filter(file -> file.toString().endsWith(".json"))
                    .forEach(file -> all.add(new Source(file, true)));
        }
        return new TreeMap<>(all.stream().collect(Collectors.toMap(Source::name, each -> each)));
    }

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void eachLessonHasARunOfItsPresentFile() throws Exception {
        Map<String, Source> sources = sources();
        Recordings.renew(
                name -> sources.get(name).file(),
                List.copyOf(sources.keySet()),
                name -> sources.get(name).left(),
                name -> CallWriter.write(sources.get(name)));

        for (Source each : sources.values()) {
            assertThat(Recordings.isCurrent(each.left(), each.file()))
                    .as("%s; %s", each.left(), Generated.HINT)
                    .isTrue();
        }
        try (Stream<Path> files = Files.list(StoredLesson.FOLDER)) {
            assertThat(files.map(file -> file.getFileName().toString().split("\\.")[0]))
                    .hasSameElementsAs(sources.keySet());
        }
    }
}
