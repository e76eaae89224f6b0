package dev.vitrine.ui.panel;

import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.picture.words.Detail;
import dev.vitrine.ui.theme.Styles;

import javafx.geometry.Insets;
import javafx.geometry.VPos;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;
import javafx.scene.text.Text;
import javafx.scene.text.TextFlow;

import java.util.ArrayList;
import java.util.List;

/// A grid of the inspector's details: names on the left, values on the right. The labels are
/// reused, and only their texts change.
final class DetailGrid extends GridPane {
    private static final double NAME_WIDTH = 108;
    private static final int NAME_LETTERS_MAX = 15;
    private static final Insets BELOW_NAME = new Insets(18, 0, 0, 0);

    private record Line(Label name, Text value, Text more) {}

    private final List<Line> lines = new ArrayList<>();

    DetailGrid() {
        ColumnConstraints names = new ColumnConstraints(NAME_WIDTH);
        ColumnConstraints values = new ColumnConstraints();
        values.setHgrow(Priority.ALWAYS);
        getColumnConstraints().setAll(names, values);
        setVgap(7);
        setHgap(8);
    }

    void show(List<Detail> details) {
        while (lines.size() > details.size()) {
            lines.removeLast();
            getChildren().remove(lines.size() * 2, getChildren().size());
        }
        while (lines.size() < details.size()) {
            add();
        }
        for (int i = 0; i < details.size(); i++) {
            fill(lines.get(i), details.get(i));
        }
    }

    private void add() {
        Label name = new Label();
        name.setWrapText(true);
        name.getStyleClass().add(PanelStyles.DETAIL_NAME);
        GridPane.setValignment(name, VPos.TOP);
        Text value = new Text();
        value.getStyleClass().add(PanelStyles.DETAIL_VALUE);
        Text more = new Text();
        TextFlow flow = new TextFlow(value, more);
        addRow(lines.size(), name, flow);
        lines.add(new Line(name, value, more));
    }

    private static void fill(Line line, Detail detail) {
        line.name().setText(detail.name());
        // The name of a setting has no space at which it could wrap. Its value goes below it.
        boolean isLong = detail.name().length() > NAME_LETTERS_MAX && !detail.name().contains(" ");
        setColumnSpan(line.name(), isLong ? 2 : 1);
        setMargin(line.value().getParent(), isLong ? BELOW_NAME : null);
        line.value().setText(detail.value());
        String before = detail.value().isEmpty() || detail.more().isEmpty() ? "" : "  ";
        line.more().setText(before + detail.more());
        line.more().getStyleClass().setAll(severityStyle(detail.severity()));
    }

    static String severityStyle(Severity severity) {
        return switch (severity) {
            case PLAIN -> Styles.MUTED;
            case GOOD -> "v-tone-good";
            case WARNING -> "v-tone-warning";
            case BAD -> "v-tone-bad";
        };
    }
}
