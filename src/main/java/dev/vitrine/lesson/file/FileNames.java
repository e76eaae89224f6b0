package dev.vitrine.lesson.file;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.lesson.json.JsonFile;
import dev.vitrine.lesson.json.LessonFileException;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/// Finds files by name in the same way on all systems. Letter case does not matter, nor whether an
/// umlaut is one character or two.
public final class FileNames {
    /// The most files of a folder that are read. Others do not count.
    static final int FILES_MAX = 5_000;

    private static final Pattern OF_SYSTEM =
            Pattern.compile("(?is)\\._.*|\\.DS_Store|desktop\\.ini|thumbs\\.db|__MACOSX");

    private static final Pattern TAG =
            Pattern.compile("[a-z]{2}(-[A-Z][a-z]{3})?(-[A-Z]{2}|-[0-9]{3})?");

    private static final List<String> LANGUAGES = List.of(Locale.getISOLanguages());

    private FileNames() {}

    /// Whether Windows or macOS has added this file or folder.
    public static boolean isOfSystem(String name) {
        return OF_SYSTEM.matcher(name).matches();
    }

    /// Whether a system or a tool has added this file or folder.
    public static boolean isHidden(String name) {
        return name.startsWith(".") || isOfSystem(name);
    }

    /// The same for all spellings of a name.
    static String key(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFC).toLowerCase(Locale.ROOT);
    }

    static String key(Path file) {
        return key(String.valueOf(file.getFileName()));
    }

    /// The file or folder with this name in any spelling. It need not exist.
    public static Path find(Path folder, String name) {
        Path exact = folder.resolve(name);
        if (Files.exists(exact)) {
            return exact;
        }
        String key = key(name);
        return list(folder, each -> key(each).equals(key)).stream().findFirst().orElse(exact);
    }

    /// The language that a name stands for: `pt-BR` for `pt-BR`, `PT-BR` and `pt_br`.
    static Optional<String> language(String name) {
        if (TAG.matcher(name).matches()) {
            return Optional.of(name);
        }
        String words = name.replace('_', '-');
        Locale locale = Locale.forLanguageTag(words);
        return Optional.of(locale.toLanguageTag())
                .filter(tag -> tag.equalsIgnoreCase(words) && TAG.matcher(tag).matches())
                .filter(_ -> LANGUAGES.contains(locale.getLanguage()));
    }

    static List<Path> jsonFiles(Path folder) {
        return list(folder, file -> JsonFile.hasSuffix(key(file)) && !isHidden(key(file)));
    }

    /// Sorted by name; empty if there is no such folder.
    ///
    /// @throws LessonFileException if the folder cannot be read, or too many files are wanted
    static List<Path> list(Path folder, Predicate<Path> isWanted) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> all = Files.list(folder)) {
            List<Path> wanted = all.filter(isWanted).limit(FILES_MAX + 1L).sorted().toList();
            if (wanted.size() > FILES_MAX) {
                throw new LessonFileException(
                        folder.toString(), "a folder has at most " + FILES_MAX + " lessons");
            }
            return wanted;
        } catch (IOException e) {
            throw new LessonFileException(
                    folder.toString(), "the folder cannot be read: " + FileErrors.reason(e));
        }
    }
}
