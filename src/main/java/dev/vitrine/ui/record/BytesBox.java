package dev.vitrine.ui.record;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.run.RecordQuery;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.Fxml;

import javafx.fxml.FXML;
import javafx.scene.control.Button;
import javafx.scene.control.Label;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.ToggleGroup;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;
import javafx.scene.layout.HBox;
import javafx.scene.layout.VBox;

import java.util.Locale;
import java.util.Map;

/// Shows a key, a value or the headers, one page at a time. Buttons switch between the pages and
/// between formats such as text and hex.
@SuppressWarnings("NullAway.Init")
final class BytesBox extends VBox {
    @FXML private Label heading;
    @FXML private Label note;
    @FXML private HBox forms;
    @FXML private Button copy;
    @FXML private HBox pager;
    @FXML private Label extent;
    @FXML private Button before;
    @FXML private Button next;
    @FXML private Button last;
    @FXML private SelectableText text;

    private final String title;
    private final Runnable onCopied;
    private Pages pages = Pages.OfText.of("");
    private RecordQuery query = new RecordQuery("");
    private int page;

    /// @param id prefix of the ids of its controls
    /// @param title in English
    /// @param wraps whether long lines wrap
    BytesBox(String id, String title, boolean wraps, Runnable onCopied) {
        this.title = title;
        this.onCopied = onCopied;
        Fxml.load("bytes-box.fxml", this);
        setId(id);
        note.setId(id + "-note");
        copy.setId(id + "-copy");
        extent.setId(id + "-extent");
        next.setId(id + "-next");
        last.setId(id + "-last");
        text.area().setId(id + "-text");
        text.area().setWrapText(wraps);
        before.setOnAction(event -> turnTo(page - 1));
        next.setOnAction(event -> turnTo(page + 1));
        last.setOnAction(event -> turnTo(pages.count() - 1));
        copy.setOnAction(event -> copy());
    }

    /// @param found the search query; its first match is selected
    void show(ShownBytes bytes, RecordQuery found) {
        query = found;
        heading.setAccessibleText(say(title));
        text.setAccessibleText(say(title));
        note.setText(bytes.noteText());
        forms.getChildren().clear();
        ToggleGroup group = new ToggleGroup();
        if (bytes.forms().size() > 1) {
            bytes.forms().forEach(form -> forms.getChildren().add(button(form, group)));
            group.getToggles().getFirst().setSelected(true);
        }
        boolean hasText = !bytes.forms().isEmpty();
        PanelParts.show(text, hasText);
        copy.setVisible(hasText);
        show(hasText ? bytes.forms().getFirst().pages() : Pages.OfText.of(""));
    }

    private ToggleButton button(ShownBytes.Form form, ToggleGroup group) {
        ToggleButton button = new ToggleButton(say(form.name()));
        button.setId(getId() + "-as-" + form.name().toLowerCase(Locale.ROOT));
        button.getStyleClass().add("v-small");
        button.setToggleGroup(group);
        button.setOnAction(event -> {
            button.setSelected(true);
            show(form.pages());
        });
        return button;
    }

    private void show(Pages shown) {
        pages = shown;
        PanelParts.show(pager, shown.count() > 1);
        turnTo(shown.pageOf(query));
    }

    private void turnTo(int number) {
        page = number;
        text.show(pages.page(number));
        extent.setText(pages.extent(number));
        before.setDisable(number == 0);
        next.setDisable(number == pages.count() - 1);
        last.setDisable(number == pages.count() - 1);
        int at = query.indexIn(text.area().getText());
        text.area().selectRange(Math.max(0, at), at < 0 ? 0 : at + query.length());
    }

    private void copy() {
        Clipboard.getSystemClipboard().setContent(Map.of(DataFormat.PLAIN_TEXT, pages.whole()));
        onCopied.run();
    }
}
