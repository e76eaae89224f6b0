package dev.vitrine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.vitrine.picture.shapes.DrawnElement;

import org.junit.jupiter.api.Test;

import java.io.IOException;
import java.lang.classfile.ClassFile;
import java.lang.classfile.ClassModel;
import java.lang.classfile.constantpool.MethodRefEntry;
import java.lang.classfile.constantpool.PoolEntry;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/// Code learns what a [DrawnElement] stands for from its subject, action and value. Its strings
/// contain names that users choose and words that are translated, so they cannot be parsed.
///
/// So only the classes named here get a string of an element at all. They show it or compare it as
/// a whole.
final class ElementsAreNotReadBackTest {
    private static final String ELEMENT = DrawnElement.class.getName().replace('.', '/');
    private static final Set<String> STRINGS = Set.of("id", "text", "state", "tip");

    /// By class and string: what it is used for.
    private static final Map<String, String> ALLOWED =
            Map.ofEntries(
                    Map.entry("Drawing id", "finds an element"),
                    Map.entry("DrawingView id", "keeps the focus from one frame to the next"),
                    Map.entry("DrawingView tip", "shows it"),
                    Map.entry("LedgerPicture text", "shows it as the name of a highlight"),
                    Map.entry(
                            "PictureFrame id",
                            "finds the elements that a term of the glossary names"),
                    Map.entry("RecordDots text", "shows it on the copy of a cell that travels"),
                    Map.entry("Rings id", "is a part of the id of the ring around the element"),
                    Map.entry("Rings tip", "is a part of the tip of the ring"),
                    Map.entry(
                            "StageClicks id", "finds the place of a clicked element for its menu"),
                    Map.entry("MovingShapes id", "finds the same element in the other layout"),
                    Map.entry("StageMotion id", "finds the same element in the other layout"),
                    Map.entry("CardBadge id", "gives it to its note"),
                    Map.entry("GroupColumns id", "counts the cards of a member"),
                    Map.entry("LayoutFaults id", "shows it"),
                    Map.entry("GridMeasure text", "finds the label that shows a part of it"),
                    Map.entry("StageMeasure id", "finds the same element in the picture before"),
                    Map.entry(
                            "StageMeasure text",
                            "finds the label that shows it, and names it in a warning"),
                    Map.entry("ClientMoves id", "finds the same element in the picture before"),
                    Map.entry("UndrawnRecords text", "asks whether the reader sees a number"),
                    Map.entry("DrawnWords text", "shows it, without the labels that repeat it"),
                    Map.entry("PageFrames text", "shows it"),
                    Map.entry("PageFrames tip", "shows it"));

    @Test
    void noStringOfAnElementIsReadToFindOutWhatItStandsFor()
            throws IOException, URISyntaxException {
        Set<String> found = new TreeSet<>();
        for (Path file : classFiles()) {
            ClassModel type = ClassFile.of().parse(file);
            String name = type.thisClass().asSymbol().displayName().replaceFirst("\\$.*", "");
            // The constant pool has calls, method references and record patterns alike.
            for (PoolEntry entry : type.constantPool()) {
                if (entry instanceof MethodRefEntry method
                        && method.owner().asInternalName().equals(ELEMENT)
                        && STRINGS.contains(method.name().stringValue())) {
                    found.add(name + " " + method.name().stringValue());
                }
            }
        }

        assertThat(found)
                .as("give the element a DrawnElement.Value, and read that")
                .containsExactlyInAnyOrderElementsOf(ALLOWED.keySet());
    }

    private static List<Path> classFiles() throws IOException, URISyntaxException {
        Path root = Path.of(Main.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        try (Stream<Path> files = Files.walk(root)) {
            return files.filter(file -> file.toString().endsWith(".class")).toList();
        }
    }
}
