package dev.vitrine.cli.pictures;

import dev.vitrine.cli.output.OutputCheck;
import dev.vitrine.cluster.live.files.FileErrors;
import dev.vitrine.lesson.Quantity;
import dev.vitrine.support.failure.CommandException;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.still.PictureText;
import dev.vitrine.ui.still.Screenshot;

import org.jspecify.annotations.Nullable;

import java.awt.image.BufferedImage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;

/// The pictures and texts that `play --shots` once wrote to a folder. Compares those of a new run
/// with them, and changes them only in [#accept].
///
/// A run calls [#compare] for each picture, and then [#alignSteps]. Further runs call [#confirm].
public final class KeptPictures {
    /// Stands for the pixels of a picture, which would need too much memory.
    private static final BufferedImage NO_PIXELS =
            new BufferedImage(1, 1, BufferedImage.TYPE_INT_RGB);

    private final Path folder;
    private final boolean isOnlyText;

    /// False for the folder of an older version.
    private final boolean hasTexts;

    private final KeptFiles kept;

    /// What the folder says to vary, by the names of the kept pictures.
    private final SortedMap<String, Variation> stored;

    /// What further runs have found since, by the names of the new pictures.
    private final SortedMap<String, Variation> found = new TreeMap<>();

    /// The pictures of the first run, without their pixels.
    private final Map<String, Screenshot> taken = new LinkedHashMap<>();

    private final Map<String, ComparedPicture> results = new LinkedHashMap<>();
    private StepAlignment steps = StepAlignment.NONE;

    /// Whether a kept picture without a new one is a failure.
    private boolean hasLeftOvers = true;

    /// @throws CommandException if the folder has nothing to compare with
    public KeptPictures(Path folder, boolean isOnlyText) {
        this(folder, isOnlyText, false);
    }

    /// @param mayBeEmpty whether all pictures of a folder without any count as missing
    public KeptPictures(Path folder, boolean isOnlyText, boolean mayBeEmpty) {
        this.folder = folder;
        this.isOnlyText = isOnlyText;
        kept = KeptFiles.in(folder);
        boolean isNew = mayBeEmpty && kept.isEmpty();
        hasTexts = isNew || !kept.texts().isEmpty();
        if (isOnlyText && !hasTexts) {
            throw new CommandException(
                    "there are no texts of pictures in "
                            + folder
                            + " to compare with; --shots writes them"
                            + (kept.isEmpty() ? "" : ", and older versions did not"));
        }
        if (!isNew && !isOnlyText && kept.pictures().isEmpty()) {
            throw new CommandException(
                    "there are no pictures in "
                            + folder
                            + " to compare with; "
                            + (hasTexts
                                    ? "add --text to compare its texts"
                                    : "--shots writes them"));
        }
        stored = VariationsFile.read(folder);
    }

    private PictureFiles files(String name) {
        return new PictureFiles(folder, name);
    }

    private PictureComparison comparison() {
        return new PictureComparison(folder, !isOnlyText, hasTexts, steps.hasEdits());
    }

    /// @param name of a new picture
    private Variation variation(String name) {
        return steps.keptName(name)
                .map(each -> stored.get(each))
                .orElse(Variation.NONE)
                .and(found.getOrDefault(name, Variation.NONE));
    }

    public void compare(Screenshot shot) {
        String name = shot.name();
        taken.put(name, shot.withPicture(NO_PIXELS));
        Optional<String> keptName = steps.keptName(name);
        results.put(
                name,
                keptName.isPresent()
                        ? comparison().compare(shot, files(keptName.get()), variation(name))
                        : comparison()
                                .withoutKept(
                                        shot,
                                        "%s, so %s has no kept picture for %s."
                                                .formatted(
                                                        steps.insertion(name).orElseThrow(),
                                                        folder,
                                                        name)));
    }

    /// Finds inserted and removed steps, and compares each other step with its kept pictures.
    ///
    /// @param isComplete false if the run has stopped early. Then no picture is left over
    public void alignSteps(boolean isComplete) {
        hasLeftOvers = isComplete;
        if (differences().isEmpty()) {
            return;
        }
        Map<String, PictureText> keptTexts = new HashMap<>();
        for (String name : kept.texts()) {
            PictureTextFile.read(files(name).text()).ifPresent(text -> keptTexts.put(name, text));
        }
        // A text that cannot be read has its own message, and is no removed step.
        if (keptTexts.size() < kept.texts().size()) {
            return;
        }
        Map<String, PictureText> newTexts = new HashMap<>();
        taken.forEach((name, shot) -> newTexts.put(name, shot.text()));
        steps = StepAlignment.of(keptTexts, newTexts);
        if (steps.hasEdits()) {
            for (ComparedPicture each : List.copyOf(results.values())) {
                if (!each.passed()
                        || !steps.keptName(each.name()).equals(Optional.of(each.name()))) {
                    compare(firstShot(each));
                }
            }
        }
    }

    /// A picture of the first run. Its pixels are in its new file, or else equal the kept ones.
    private Screenshot firstShot(ComparedPicture result) {
        Screenshot shot = Objects.requireNonNull(taken.get(result.name()));
        if (isOnlyText) {
            return shot;
        }
        Path actual = files(result.name()).newPicture();
        PictureFiles same = result.kept();
        Path file = same == null || Files.exists(actual) ? actual : same.picture();
        BufferedImage pixels = PictureFiles.read(file);
        if (pixels == null) {
            throw new CommandException(file + " cannot be read");
        }
        return shot.withPicture(pixels);
    }

    /// Whether a difference could be chance, so that another run is worth its time.
    public boolean hasDoubts() {
        return results.values().stream().anyMatch(ComparedPicture::mayBeChance);
    }

    /// Takes a picture of a further run. It passes if it matches the kept one. Also, what differs
    /// between the new runs is chance, and no longer counts.
    public void confirm(Screenshot again) {
        String name = again.name();
        ComparedPicture result = results.get(name);
        if (result == null || result.passed()) {
            return;
        }
        Screenshot first = firstShot(result);
        Variation known = variation(name);
        Variation more =
                Variation.between(first.text(), isOnlyText ? null : first.picture(), again);
        boolean isNew = !known.and(more).equals(known);
        if (isNew) {
            found.merge(name, more, Variation::and);
        }
        PictureFiles keptFiles = result.kept();
        if (keptFiles != null && comparison().matches(again, keptFiles, variation(name))) {
            compare(again);
        } else if (isNew) {
            compare(first);
        }
    }

    /// What further runs have shown to vary, beyond what the folder says.
    public SortedMap<String, Variation> foundVariations() {
        return found;
    }

    /// Sentences on the steps whose pictures are kept under another number.
    public List<String> renumbering() {
        return steps.renumbering();
    }

    /// What was compared: `12 pictures, 2 of them without the stage`.
    public String summary() {
        long withoutStage = taken.values().stream().filter(each -> each.varying() != null).count();
        return Quantity.of(results.size(), isOnlyText ? "text" : "picture")
                + (withoutStage == 0 ? "" : ", " + withoutStage + " of them without the stage");
    }

    /// Those of the run, and then those that are left over. Call it after the run.
    public List<ComparedPicture> results() {
        List<ComparedPicture> all = new ArrayList<>(results.values());
        leftOver().forEach(name -> all.add(leftOver(name)));
        return List.copyOf(all);
    }

    private List<String> leftOver() {
        SortedSet<String> names = kept.names();
        results.keySet()
                .forEach(name -> steps.keptName(name).ifPresent(each -> names.remove(each)));
        return hasLeftOvers ? List.copyOf(names) : List.of();
    }

    private ComparedPicture leftOver(String name) {
        Map<String, String> problems = new LinkedHashMap<>();
        Optional<String> removal = steps.removal(name);
        if (removal.isPresent()) {
            String file = name + comparison().ending();
            problems.put(file, removal.get() + ", so " + folder.resolve(file) + " is left over.");
        } else {
            String reason = " is left over: the lesson did not take this picture.";
            if (!isOnlyText && kept.pictures().contains(name)) {
                problems.put(name + PictureFiles.PNG, files(name).picture() + reason);
            }
            if (kept.texts().contains(name)) {
                problems.put(name + PictureTextFile.ENDING, files(name).text() + reason);
            }
        }
        return new ComparedPicture(
                results.containsKey(name) ? name + " (left over)" : name,
                files(name),
                null,
                problems,
                List.of(),
                false);
    }

    /// A message for each file that differs, is missing or is left over.
    public List<String> differences() {
        return results().stream().flatMap(each -> each.problems().values().stream()).toList();
    }

    /// Replaces the files that differ, renumbers those of moved steps, and deletes those that are
    /// left over. Afterwards all results pass.
    ///
    /// @return how many pictures that has changed
    /// @throws CommandException if a file is in the way, or cannot be changed. Then nothing is
    ///   changed
    public int accept() {
        FolderChange change = new FolderChange(folder);
        List<String> leftOver = leftOver();
        leftOver.forEach(name -> kept.filesOf(name).forEach(change::delete));
        int changed = leftOver.size();
        SortedMap<String, Variation> varies = new TreeMap<>();
        for (ComparedPicture each : results.values()) {
            changed += plan(each, change) ? 1 : 0;
            varies.put(each.name(), variation(each.name()));
        }
        varies.values().removeIf(Variation::isEmpty);
        change.apply(() -> VariationsFile.write(varies, folder));
        results.replaceAll((_, each) -> each.withoutProblems());
        hasLeftOvers = false;
        try {
            kept.deleteNew();
        } catch (IOException e) {
            throw new CommandException("cannot change " + folder + ": " + FileErrors.reason(e));
        }
        return changed;
    }

    /// @return whether a file of the picture changes
    private boolean plan(ComparedPicture result, FolderChange change) {
        PictureFiles to = files(result.name());
        PictureFiles from = result.kept();
        List<Path> own = from == null ? List.of() : kept.filesOf(from.name());
        boolean hasNewPicture =
                !isOnlyText
                        && Files.exists(to.newPicture())
                        && OutputKind.PNG.mayReplace(to.newPicture());
        boolean hasNewText = PictureTextFile.isOwn(to.newText());
        if (hasNewPicture) {
            OutputCheck.require(OutputKind.PNG, to.picture());
        }
        if (hasNewText) {
            OutputCheck.require(OutputKind.PICTURE_TEXT, to.text());
        }
        boolean changesPicture =
                plan(
                        from != null && own.contains(from.picture()) ? from.picture() : null,
                        hasNewPicture ? to.newPicture() : null,
                        to.picture(),
                        change);
        boolean changesText =
                plan(
                        from != null && own.contains(from.text()) ? from.text() : null,
                        hasNewText ? to.newText() : null,
                        to.text(),
                        change);
        return changesPicture || changesText;
    }

    /// @param old the kept file; null for none
    /// @param actual the file that replaces it; null for none
    /// @return whether the file `to` changes
    private static boolean plan(
            @Nullable Path old, @Nullable Path actual, Path to, FolderChange change) {
        Path source = actual == null ? old : actual;
        if (source == null || source.equals(to)) {
            return false;
        }
        if (old != null) {
            change.delete(old);
        }
        change.rename(source, to);
        return true;
    }
}
