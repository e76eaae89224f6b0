package dev.vitrine.lesson.search;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.file.Glossary;
import dev.vitrine.lesson.file.LessonLibrary;
import dev.vitrine.lesson.file.LessonWriter;
import dev.vitrine.lesson.json.LessonFileException;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ObjDoubleConsumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Puts the texts of lessons into an index, in all languages that they have.
public final class LessonSearch {
    /// The weight of what says a lesson's subject: its title and subtitle, and the terms that it
    /// introduces.
    private static final double SUBJECT = 6;

    private static final double TAG = 4.5;

    /// The weight of its summary, and of what the student has learnt.
    private static final double GIST = 2;

    private static final double DETAIL = 0.7;

    /// A lesson that teaches a subject comes before one that only tests it.
    private static final double PRACTICE_SHARE = 0.7;

    /// The name of a setting, such as `linger.ms`.
    private static final Pattern SETTING = Pattern.compile("\\b[a-z]{2,}(\\.[a-z]{2,})+\\b");

    private LessonSearch() {}

    /// A file with a mistake is not found, or only in the languages without one.
    ///
    /// @param files in the order of the course
    public static SearchIndex<Path> of(LessonLibrary library, List<Path> files) {
        Map<Path, Map<String, Double>> texts = new LinkedHashMap<>();
        files.forEach(file -> texts.put(file, new HashMap<>()));
        for (String language : library.languages()) {
            LessonLibrary translated = library.in(language);
            Glossary glossary = unlessInvalid(translated::glossary).orElse(Glossary.NONE);
            texts.forEach((file, its) ->
                    unlessInvalid(() -> translated.read(file))
                            .ifPresent(lesson -> collect(lesson, glossary, its)));
        }
        SearchIndex<Path> index = new SearchIndex<>();
        texts.forEach((file, its) -> its.forEach((text, weight) -> index.add(file, text, weight)));
        return index;
    }

    private static <T> Optional<T> unlessInvalid(Supplier<T> file) {
        try {
            return Optional.of(file.get());
        } catch (LessonFileException e) {
            // The list of the lessons shows the mistake.
            return Optional.empty();
        }
    }

    /// @param texts gets each text once, with its highest weight
    private static void collect(Lesson lesson, Glossary glossary, Map<String, Double> texts) {
        List<Step> steps =
                lesson.chapters().stream().flatMap(chapter -> chapter.steps().stream()).toList();
        boolean isPractice =
                lesson.isChallenge()
                        || lesson.isPuzzle()
                        || lesson.isExercise()
                        || lesson.wording().isFreePlay()
                        || (lesson.diagnosis() == null
                                && steps.stream()
                                        .anyMatch(step -> !step.guidance().repeat().isEmpty()));
        ObjDoubleConsumer<String> add =
                (text, weight) ->
                        texts.merge(text, isPractice ? PRACTICE_SHARE * weight : weight, Math::max);
        add.accept(lesson.title(), SUBJECT);
        add.accept(lesson.subtitle(), SUBJECT);
        for (GlossaryTerm term : lesson.explains()) {
            add.accept(glossary.name(term), SUBJECT);
            glossary.words(term).forEach(word -> add.accept(word, GIST));
            glossary.namesAndSettings(term).forEach(name -> add.accept(name, GIST));
            add.accept(glossary.meaning(term), DETAIL);
        }
        for (GlossaryTerm term : glossary.terms()) {
            if (glossary.entry(term).lessons().contains(lesson.id())) {
                Stream.concat(glossary.words(term).stream(), glossary.namesAndSettings(term))
                        .forEach(name -> add.accept(name, DETAIL));
            }
        }
        lesson.tags().forEach(tag -> add.accept(tag, TAG));
        add.accept(lesson.summary(), GIST);
        lesson.learnt().forEach(sentence -> add.accept(sentence, GIST));
        for (Step step : steps) {
            add.accept(step.narration(), DETAIL);
            add.accept(step.explanation(), DETAIL);
        }
        Stream.ofNullable(lesson.diagnosis())
                .flatMap(it -> it.cases().stream())
                .forEach(each -> add.accept(each.cause(), DETAIL));
        SETTING.matcher(LessonWriter.write(lesson))
                .results()
                .forEach(setting -> add.accept(setting.group(), DETAIL));
    }
}
