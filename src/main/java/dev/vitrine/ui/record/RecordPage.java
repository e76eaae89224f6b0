package dev.vitrine.ui.record;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.snapshot.Snapshot;
import dev.vitrine.picture.details.logs.RecordFateText;
import dev.vitrine.picture.shapes.NumberFormats;
import dev.vitrine.run.RecordLookup;
import dev.vitrine.run.RecordPlace;
import dev.vitrine.run.RecordQuery;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.Fxml;
import dev.vitrine.ui.theme.LiveText;
import dev.vitrine.ui.theme.Styles;

import javafx.fxml.FXML;
import javafx.scene.control.Label;
import javafx.scene.control.ScrollPane;
import javafx.scene.layout.VBox;

import org.jspecify.annotations.Nullable;

import java.time.ZoneId;
import java.util.List;
import java.util.Map;

/// Shows one record with its key, value, headers and metadata. The label with the record's fate is
/// updated for the moment that is shown.
@SuppressWarnings("NullAway.Init")
final class RecordPage extends VBox {
    @FXML private Label title;
    @FXML private Label fate;
    @FXML private Label summary;
    @FXML private ScrollPane scroll;
    @FXML private SelectableText facts;

    private final BytesBox key;
    private final BytesBox value;
    private final BytesBox headers;
    private final RecordFateText fates;
    private final ZoneId zone;
    private Snapshot snapshot = Snapshot.EMPTY;
    private @Nullable WholeRecord shown;

    /// @param onCopied runs when a part is on the clipboard
    RecordPage(RecordFateText fates, ZoneId zone, Runnable onCopied) {
        this.fates = fates;
        this.zone = zone;
        key = new BytesBox("record-key", english("Key"), true, onCopied);
        value = new BytesBox("record-value", english("Value"), true, onCopied);
        headers = new BytesBox("record-headers", english("Headers"), false, onCopied);
        Fxml.load("record-page.fxml", this, Map.of("key", key, "value", value, "headers", headers));
        LiveText.onChange(
                this,
                () -> {
                    if (shown != null) {
                        show(shown, new RecordQuery(""));
                    }
                });
    }

    /// Shows a sentence in place of a record.
    void showNone(RecordPlace place, String sentence) {
        shown = null;
        showTitle(place);
        summary.setText(sentence);
        PanelParts.show(fate, false);
        scroll.setVisible(false);
    }

    /// @param found the search query; its match in the record is selected
    void show(WholeRecord record, RecordQuery found) {
        shown = record;
        showTitle(record.place());
        key.show(record.key(), found);
        value.show(record.value(), found);
        headers.show(record.headers(), found);
        PanelParts.show(fate, true);
        scroll.setVisible(true);
        scroll.setVvalue(0);
        follow(snapshot);
    }

    private void showTitle(RecordPlace place) {
        title.setText(say("%s, offset %s", place.id(), NumberFormats.grouped(place.offset())));
    }

    void follow(Snapshot now) {
        snapshot = now;
        if (shown == null) {
            return;
        }
        RecordLookup.Found found = shown.found();
        RecordFateText.Fate its = fates.at(now, shown.place(), found.row(), found.isRemoved());
        fate.setText(its.text());
        List<String> styles =
                switch (its.severity()) {
                    case PLAIN, GOOD -> List.of("label", Styles.CHIP);
                    case WARNING -> List.of("label", Styles.CHIP, Styles.WARNING);
                    case BAD -> List.of("label", Styles.CHIP, "v-danger");
                };
        if (!styles.equals(fate.getStyleClass())) {
            fate.getStyleClass().setAll(styles);
        }
        RecordFacts all = new RecordFacts(shown.place(), found.record(), zone);
        String meaning = its.part().text();
        summary.setText(all.summary() + (meaning.isEmpty() ? "" : "\n" + meaning));
        facts.show(all.lines(now, its.part()));
    }
}
