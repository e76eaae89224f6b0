package dev.vitrine.lesson.file;

import dev.vitrine.lesson.GlossaryTerm;
import dev.vitrine.lesson.Lesson;
import dev.vitrine.lesson.ShownNames;
import dev.vitrine.lesson.json.Json;
import dev.vitrine.lesson.json.JsonFile;
import dev.vitrine.lesson.json.LessonFileException;
import dev.vitrine.support.text.Language;
import dev.vitrine.support.text.SpellingSuggestion;

import org.jspecify.annotations.Nullable;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// A folder of lessons, in one language.
///
/// ```text
/// scenarios/course.json            their order
///           kill-the-leader.json   a lesson, in English
///           de/kill-the-leader.json   its texts in German
///           fr/phrases.json        the texts of the window in a language of the user
///           exercises/             a folder like this one, with the exercises
///           plans/one-day/         a course for teachers, made of these lessons
///           template.json          what a new lesson begins with
///           welcome.json           what the window shows first
///           glossary.json          the terms that lessons introduce
///           words.json             the words by which texts name them
///           schema.json            what editors complete by
/// ```
///
/// The library of a teacher's course ([OwnCourse]) has only the lessons and exercises that its
/// `course.json` names. What its folder does not have comes from the shipped library.
public final class LessonLibrary {
    /// The language of the lesson files.
    public static final String ENGLISH = "en";

    static final String COURSE = "course.json";
    static final String EXERCISES = "exercises";
    private static final String TEMPLATE = "template.json";
    private static final String WELCOME = "welcome.json";
    static final String GLOSSARY = "glossary.json";
    static final String WORDS = "words.json";

    /// No lessons in the shipped folder. A teacher's lessons may have these names.
    private static final List<String> SHIPPED_FILES = List.of(TEMPLATE, WELCOME);

    /// No lessons in any folder.
    static final List<String> OTHER_FILES =
            List.of(COURSE, GLOSSARY, WORDS, Phrases.FILE, Phrases.SENTENCES, Schema.FILE);

    private final Path folder;
    private final String language;

    /// The shipped library below a teacher's course; null in any other library.
    private final @Nullable LessonLibrary base;

    private final String courseId;

    /// @param language a tag such as `de` or `pt-BR`; texts without a translation stay in English
    public LessonLibrary(Path folder, String language) {
        this(folder, language, null, "");
    }

    private LessonLibrary(
            Path folder, String language, @Nullable LessonLibrary base, String courseId) {
        this.folder = folder;
        this.language = language;
        this.base = base;
        this.courseId = courseId;
    }

    /// The lessons that are part of the application. They are in the folder `scenarios` of its
    /// home, which the launcher passes in the property `vitrine.home`. Without it, the working
    /// directory is used.
    public static LessonLibrary shipped(String language) {
        return new LessonLibrary(
                Path.of(System.getProperty("vitrine.home", "."), "scenarios"), language);
    }

    /// The language of the system if there are lessons in it, otherwise English.
    public static String ofSystem() {
        return shipped(ENGLISH).languageFor(Locale.getDefault());
    }

    /// The available language that fits a locale best: `pt-BR` before `pt`, and English last.
    String languageFor(Locale locale) {
        List<String> available = languages();
        String language = locale.getLanguage();
        String script = language + "-" + locale.getScript();
        String region = "-" + locale.getCountry();
        return Stream.of(script + region, script, language + region, language)
                .filter(available::contains)
                .findFirst()
                .orElse(ENGLISH);
    }

    public LessonLibrary in(String other) {
        return new LessonLibrary(folder, other, base == null ? null : base.in(other), courseId);
    }

    LessonLibrary withCourse(Path own, String id) {
        return new LessonLibrary(own, language, withoutCourse(), id);
    }

    /// The library that a teacher's course was opened with; otherwise this one.
    public LessonLibrary withoutCourse() {
        return base == null ? this : base;
    }

    /// The id of a teacher's course; otherwise empty.
    public String courseId() {
        return courseId;
    }

    /// The exercises that belong to these lessons.
    public LessonLibrary exercises() {
        return new LessonLibrary(FileNames.find(folder, EXERCISES), language);
    }

    public Path folder() {
        return folder;
    }

    public String language() {
        return language;
    }

    /// Whether a folder is named after a language: `de`, `pt-BR` or `zh-Hant`. Its files translate
    /// the files with the same names in the folder above.
    static boolean isLanguage(Path folder) {
        String name = String.valueOf(folder.getFileName());
        // A folder such as CS may be a course. It is Czech only if there are files to translate.
        return languageOf(folder)
                .filter(tag ->
                        tag.equals(name)
                                || !FileNames.jsonFiles(folder.resolveSibling("")).isEmpty())
                .isPresent();
    }

    private static Optional<String> languageOf(Path folder) {
        return FileNames.language(String.valueOf(folder.getFileName()));
    }

    /// The folders in a folder that are named after languages.
    static List<Path> translations(Path folder) {
        return FileNames.list(folder, each -> isLanguage(each) && Files.isDirectory(each));
    }

    /// The available languages, English first.
    public List<String> languages() {
        List<String> languages =
                new ArrayList<>(base == null ? List.of(ENGLISH) : base.languages());
        translations(folder).forEach(each -> languageOf(each).ifPresent(languages::add));
        return languages.stream().distinct().toList();
    }

    // ---- what there is -------------------------------------------------------------------------

    /// The course; empty if the folder has no course file.
    ///
    /// @throws LessonFileException if its file has a mistake
    public Course course() {
        Path file = FileNames.find(folder, COURSE);
        if (!Files.isRegularFile(file)) {
            return new Course("", "", List.of(), List.of(), List.of());
        }
        Json json = Json.parse(COURSE, LessonReader.textOf(file));
        return Course.read(COURSE, translation(file).of(LessonSchema.COURSE, json));
    }

    /// The title of the course. A teacher's course without one is called by its id.
    ///
    /// @throws LessonFileException if its file has a mistake
    public String title() {
        String title = course().title();
        return title.isEmpty() ? courseId : title;
    }

    /// The questions that the course answers. A teacher's course also has Vitrine's questions,
    /// except those about a lesson that it lacks or replaces.
    ///
    /// @throws LessonFileException if a course file has a mistake
    public List<CourseQuestion> questions() {
        Map<String, Path> listed = new HashMap<>();
        files().forEach(file -> listed.put(idOf(file), file));
        Stream<CourseQuestion> shipped =
                base == null
                        ? Stream.empty()
                        : base.questions().stream()
                                .filter(each ->
                                        !listed.containsKey(each.lesson())
                                                || withoutCourse().has(listed.get(each.lesson())));
        return Stream.concat(course().questions().stream(), shipped)
                .filter(each -> each.lesson().isEmpty() || listed.containsKey(each.lesson()))
                .distinct()
                .toList();
    }

    /// The lesson files: first those of the course, in its order, then the others by name. A
    /// mistake in the course file does not matter here. A teacher's course has no others, and its
    /// exercises are among them.
    public List<Path> files() {
        List<String> order = order();
        if (base != null) {
            Map<String, Path> all = available();
            return order.stream().distinct().filter(all::containsKey).map(all::get).toList();
        }
        return lessons().sorted(Comparator.comparingInt(file -> place(order, file))).toList();
    }

    /// The lessons and exercises that a course in this folder can name, by id. Its own come first.
    Map<String, Path> available() {
        Map<String, Path> all = new LinkedHashMap<>();
        LessonLibrary shipped = withoutCourse();
        Stream.of(
                        lessonsIn(folder),
                        lessonsIn(exercises().folder),
                        shipped.lessons(),
                        shipped.exercises().lessons())
                .flatMap(files -> files)
                .forEach(file -> all.putIfAbsent(idOf(file), file));
        return all;
    }

    private List<String> order() {
        try {
            return course().lessons();
        } catch (LessonFileException e) {
            // course() reports the mistake.
            return List.of();
        }
    }

    private static int place(List<String> order, Path file) {
        int place = order.indexOf(idOf(file));
        return place < 0 ? order.size() : place;
    }

    private static Stream<Path> lessonsIn(Path folder) {
        return FileNames.jsonFiles(folder).stream()
                .filter(file -> !OTHER_FILES.contains(FileNames.key(file)));
    }

    private Stream<Path> lessons() {
        return lessonsIn(folder).filter(file -> !SHIPPED_FILES.contains(FileNames.key(file)));
    }

    private static String idOf(Path file) {
        return JsonFile.withoutSuffix(String.valueOf(file.getFileName()));
    }

    /// The ids of the lessons, in the order of their files.
    public List<String> ids() {
        return files().stream().map(LessonLibrary::idOf).toList();
    }

    /// The ids in the course that no file has.
    public List<String> missing() {
        List<String> there = ids();
        return order().stream().filter(id -> !there.contains(id)).toList();
    }

    /// The file of a lesson, by its id.
    public Optional<Path> find(String id) {
        return files().stream().filter(file -> idOf(file).equals(id)).findFirst();
    }

    /// The id that is most similar to a misspelt one.
    public Optional<String> nearest(String id) {
        return SpellingSuggestion.to(id, ids());
    }

    /// Whether a file belongs to this folder and must not be overwritten.
    public boolean has(Path file) {
        Path whole = file.toAbsolutePath().normalize();
        if (base != null) {
            return base.has(whole) || files().contains(whole);
        }
        return whole.startsWith(folder.toAbsolutePath().normalize()) && Files.exists(whole);
    }

    /// Whether no lesson can have the name of this file.
    public static boolean hasOtherMeaning(Path file) {
        return OTHER_FILES.contains(FileNames.key(file));
    }

    /// Whether [#files] leaves out this file because of its name.
    public static boolean isReserved(Path file) {
        return hasOtherMeaning(file) || SHIPPED_FILES.contains(FileNames.key(file));
    }

    /// The lesson that the window shows first; empty if the folder has none.
    public Optional<Path> welcome() {
        return Optional.of(withoutCourse().folder.resolve(WELCOME)).filter(Files::isRegularFile);
    }

    /// The template for new lessons: a small lesson that explains the parts of a step.
    ///
    /// @throws LessonFileException if the folder has no template
    public String template() {
        return LessonReader.textOf(withoutCourse().folder.resolve(TEMPLATE));
    }

    /// Writes the schema beside a lesson in another folder, so that editors can help there, too. A
    /// file with the same name that is not a schema stays unchanged.
    ///
    /// @throws UncheckedIOException if the schema cannot be written
    public void writeSchema(Path lesson) {
        Path there = lesson.resolveSibling(Schema.FILE);
        try {
            if (!Files.exists(there) || Schema.isOne(Files.readString(there))) {
                Files.writeString(there, Schema.text());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the schema cannot be written to " + there, e);
        }
    }

    // ---- reading -------------------------------------------------------------------------------

    /// Reads a lesson from this or another folder, translated to the language of the library. Its
    /// place in a course changes nothing in it.
    ///
    /// @throws LessonFileException if the lesson or its translation has a mistake
    public Lesson read(Path file) {
        return LessonReader.read(file, translation(file));
    }

    /// The texts of the window in this language.
    ///
    /// @throws LessonFileException if a file with the translations has a mistake
    public Language phrases() {
        Map<String, String> all = new LinkedHashMap<>(Phrases.shipped(language));
        for (Path each : folders()) {
            for (String name : List.of(Phrases.SENTENCES, Phrases.FILE)) {
                translated(each.resolve(name), Phrases::read)
                        .map(Phrases::withWholeTexts)
                        .ifPresent(all::putAll);
            }
        }
        return Language.of(language, all);
    }

    /// A text in a later folder replaces that of an earlier one.
    private List<Path> folders() {
        return base == null ? List.of(folder) : List.of(base.folder, folder);
    }

    /// The terms in this language. It explains nothing if the folder has no glossary.
    ///
    /// @throws LessonFileException if the glossary, its translation or its words have a mistake
    public Glossary glossary() {
        List<Path> files =
                folders().stream()
                        .map(each -> FileNames.find(each, GLOSSARY))
                        .filter(Files::isRegularFile)
                        .toList();
        Map<String, String> texts = new LinkedHashMap<>();
        files.forEach(file -> texts.putAll(translation(file).texts()));
        Translation there = new Translation(texts, ShownNames.NONE);
        Map<GlossaryTerm, GlossaryEntry> entries = new LinkedHashMap<>();
        for (Path file : files) {
            GlossaryFile.parse(LessonReader.textOf(file))
                    .entries(there)
                    .forEach((name, entry) -> entries.put(GlossaryTerm.of(name), entry));
        }
        Set<String> explained =
                entries.keySet().stream().map(GlossaryTerm::word).collect(Collectors.toSet());
        return entries.isEmpty() ? Glossary.NONE : new Glossary(entries, words(explained));
    }

    /// A term that a language has no words for keeps the English ones.
    private Map<GlossaryTerm, List<String>> words(Set<String> explained) {
        BiFunction<String, String, Map<GlossaryTerm, List<String>>> reader =
                (source, text) -> Glossary.words(source, text, explained);
        Map<GlossaryTerm, List<String>> words = new LinkedHashMap<>();
        List<Path> files = folders().stream().map(each -> FileNames.find(each, WORDS)).toList();
        for (Path file : files) {
            if (Files.isRegularFile(file)) {
                words.putAll(reader.apply(WORDS, LessonReader.textOf(file)));
            }
        }
        files.forEach(file -> translated(file, reader).ifPresent(words::putAll));
        return words;
    }

    private Translation translation(Path file) {
        return translated(file, Translation::read).orElse(Translation.NONE);
    }

    /// Reads the translation of a file, if there is one.
    ///
    /// @param reader takes the name for error messages and the text
    private <T> Optional<T> translated(Path file, BiFunction<String, String, T> reader) {
        if (language.equals(ENGLISH)) {
            return Optional.empty();
        }
        Path parent = file.resolveSibling("");
        Path exact = parent.resolve(language);
        // Only another spelling needs the list of the folder.
        List<Path> folders = Files.isDirectory(exact) ? List.of(exact) : translations(parent);
        return folders.stream()
                .filter(each ->
                        each.equals(exact) || languageOf(each).equals(Optional.of(language)))
                .map(each -> FileNames.find(each, String.valueOf(file.getFileName())))
                .filter(Files::isRegularFile)
                .findFirst()
                .map(there ->
                        reader.apply(
                                language + "/" + there.getFileName(), LessonReader.textOf(there)));
    }
}
