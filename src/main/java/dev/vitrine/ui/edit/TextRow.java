package dev.vitrine.ui.edit;

import dev.vitrine.lesson.Lesson.Step;
import dev.vitrine.lesson.edit.EditedText;
import dev.vitrine.lesson.edit.LessonDocument;
import dev.vitrine.support.text.Texts;

import javafx.scene.control.IndexRange;
import javafx.scene.control.TextArea;
import javafx.scene.control.TextField;
import javafx.scene.control.TextInputControl;

import org.jspecify.annotations.Nullable;

import java.text.BreakIterator;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/// The field for one text of a lesson file. Each keystroke changes the document.
final class TextRow {
    private static final Pattern REFERS = Pattern.compile(".*/(narrate|question|yourTurn|explain)");

    private final EditorModel model;
    private final String place;
    private final TextInputControl field;
    private final boolean isOfStep;
    private EditedText text;

    /// @param step null for a text that can have neither references nor values
    TextRow(EditorModel model, String place, @Nullable Step step) {
        this.model = model;
        this.place = place;
        this.isOfStep = step != null;
        String stored = model.document().json().at(place).asText();
        text =
                step == null
                        ? new EditedText(stored, List.of(), Set.of())
                        : EditedText.of(stored, step);
        field = stored.contains("\n") ? new TextArea(text.plain()) : new TextField(text.plain());
        field.setId("edit-" + place.substring(place.lastIndexOf('/') + 1));
        field.textProperty()
                .subscribe((_, typed) -> {
                    if (!typed.equals(text.plain())) {
                        set(text.withPlain(typed), place, UnaryOperator.identity());
                    }
                });
    }

    private void set(EditedText next, String typedIn, UnaryOperator<LessonDocument> more) {
        text = next;
        model.change(
                typedIn,
                document ->
                        more.apply(
                                document.withText(place, isOfStep ? next.marked() : next.plain())));
    }

    TextInputControl field() {
        return field;
    }

    EditedText text() {
        return text;
    }

    /// Whether students read this text after the step's actions.
    boolean isResult() {
        return !canRefer() || place.endsWith("/explain");
    }

    boolean canRefer() {
        return isOfStep && REFERS.matcher(place).matches();
    }

    /// The selected text, which a click on the stage would turn into a reference; empty for none.
    String selection() {
        return canRefer() ? field.getSelectedText().strip() : "";
    }

    void link(String address) {
        IndexRange words = field.getSelection();
        // Extend the selection to whole words, because the mouse often misses a letter.
        BreakIterator breaks = BreakIterator.getWordInstance(Texts.locale());
        breaks.setText(text.plain());
        field.positionCaret(words.getEnd());
        set(
                text.withLink(
                        breaks.preceding(words.getStart() + 1),
                        breaks.following(words.getEnd() - 1),
                        address),
                "",
                LessonDocument::repeatable);
    }

    void unlink(EditedText.Link link) {
        set(text.without(link), "", UnaryOperator.identity());
    }

    /// Shows the text that the document has now.
    void reload(Step step) {
        text = EditedText.of(model.document().json().at(place).asText(), step);
        field.setText(text.plain());
    }
}
