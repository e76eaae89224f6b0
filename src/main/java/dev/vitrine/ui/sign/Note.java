package dev.vitrine.ui.sign;

import dev.vitrine.ui.draw.Box;
import dev.vitrine.ui.draw.DrawnElement;
import dev.vitrine.ui.draw.SignMeaning;
import dev.vitrine.ui.draw.TextStyle;

import java.util.List;

/// Words about a thing on the stage.
///
/// @param id of its element
/// @param forms the longest first
/// @param isNamed whether a text of the lesson refers to it
/// @param tip empty for none. With a tip, a click selects the first thing that it is about
public record Note(
        String id,
        List<String> forms,
        Look look,
        SignMeaning meaning,
        boolean isNamed,
        String tip) {

    /// A narrower element is hard to point at.
    private static final double WIDTH_MIN = 14;

    public enum Look {
        /// For names and roles.
        QUIET,
        STRONG,
        PILL,
        /// For news.
        FILLED_PILL;

        boolean isPill() {
            return this == PILL || this == FILLED_PILL;
        }

        TextStyle style() {
            return this == QUIET ? TextStyle.BODY : TextStyle.STRONG;
        }
    }

    public Note withTip(String words) {
        return new Note(id, forms, look, meaning, isNamed, words);
    }

    /// Only with its shortest form, so that the notes of a column look alike.
    public Note shortest() {
        return new Note(id, List.of(forms.getLast()), look, meaning, isNamed, tip);
    }

    /// @param text the form that is shown
    public DrawnElement element(String text, Box box) {
        boolean hasTip = !tip.isEmpty();
        double width = Math.max(WIDTH_MIN, box.width());
        return new DrawnElement(
                        id,
                        hasTip ? DrawnElement.Role.READING : DrawnElement.Role.SIGN,
                        text,
                        "",
                        tip,
                        new Box(box.centreX() - width / 2, box.y(), width, box.height()),
                        hasTip ? meaning.about().getFirst() : null)
                .with(meaning);
    }
}
