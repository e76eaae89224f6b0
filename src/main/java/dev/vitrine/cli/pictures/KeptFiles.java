package dev.vitrine.cli.pictures;

import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/// The pictures and texts that Vitrine has written to one folder. No other file there may be
/// replaced, renamed or deleted.
///
/// @param texts the names of the pictures that have a text, such as `2.3-ask`
/// @param pictures the names of those that have a PNG file
record KeptFiles(Path folder, SortedSet<String> texts, SortedSet<String> pictures) {
    private static final String NAME = "(\\d{1,9}\\.\\d{1,9}(?:-[a-z]+)?|end)";

    /// Empty if there is no such folder.
    ///
    /// @throws CommandException if the folder cannot be read
    static KeptFiles in(Path folder) {
        List<Path> all = list(folder);
        SortedSet<String> texts = names(all, PictureTextFile.ENDING, PictureTextFile::isOwn);
        SortedSet<String> pictures = names(all, PictureFiles.PNG, Files::isRegularFile);
        // Older versions wrote no texts. Beside other texts, a picture without one is the user's.
        if (!texts.isEmpty()) {
            pictures.retainAll(texts);
        }
        return new KeptFiles(folder, texts, pictures);
    }

    /// Sorted by name; empty if there is no such folder.
    ///
    /// @throws CommandException if the folder cannot be read
    static List<Path> list(Path folder) {
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.sorted().toList();
        } catch (IOException e) {
            throw new CommandException(folder + " cannot be read: " + FileErrors.reason(e));
        }
    }

    private static SortedSet<String> names(List<Path> all, String ending, Predicate<Path> isOwn) {
        Pattern pattern = Pattern.compile(NAME + Pattern.quote(ending));
        SortedSet<String> names = new TreeSet<>();
        for (Path file : all) {
            Matcher name = pattern.matcher(String.valueOf(file.getFileName()));
            if (name.matches() && isOwn.test(file)) {
                names.add(name.group(1));
            }
        }
        return names;
    }

    boolean isEmpty() {
        return texts.isEmpty() && pictures.isEmpty();
    }

    SortedSet<String> names() {
        return Stream.concat(texts.stream(), pictures.stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /// Those of one picture.
    List<Path> filesOf(String name) {
        PictureFiles files = new PictureFiles(folder, name);
        boolean hasPicture = pictures.contains(name) && OutputKind.PNG.mayReplace(files.picture());
        return Stream.concat(
                        Stream.of(files.picture()).filter(_ -> hasPicture),
                        Stream.of(files.text()).filter(_ -> texts.contains(name)))
                .toList();
    }

    /// Deletes the files that comparisons have written beside the kept ones.
    void deleteNew() throws IOException {
        Pattern written = Pattern.compile(NAME + "\\.(actual|difference)\\.(png|txt)");
        for (Path file : list(folder)) {
            Matcher name = written.matcher(String.valueOf(file.getFileName()));
            if (name.matches()) {
                new PictureFiles(folder, name.group(1)).deleteNew();
            }
        }
    }
}
