package dev.vitrine.ui.side;

import dev.vitrine.model.projection.snapshot.Snapshot.Severity;
import dev.vitrine.paint.FontMeasure;
import dev.vitrine.picture.shapes.TextStyle;
import dev.vitrine.picture.words.Detail;
import dev.vitrine.picture.words.Link;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.theme.Styles;

import javafx.geometry.Insets;
import javafx.geometry.VPos;
import javafx.scene.control.Label;
import javafx.scene.layout.ColumnConstraints;
import javafx.scene.layout.GridPane;
import javafx.scene.layout.Priority;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Labelled values: names on the left, values on the right. The nodes are reused.
final class DetailGrid extends GridPane {
    private static final double NAME_WIDTH = 124;

    /// As in `panels.css`.
    private static final double NAME_FONT_SIZE = 13;

    private static final Insets BELOW_NAME = new Insets(18, 0, 0, 0);

    private record Line(Label name, LinkedLine value) {}

    private final List<Line> lines = new ArrayList<>();
    private final FontMeasure measure = new FontMeasure();
    private final Consumer<Link> open;

    DetailGrid(Consumer<Link> open) {
        this.open = open;
        ColumnConstraints values = new ColumnConstraints();
        values.setHgrow(Priority.ALWAYS);
        getColumnConstraints().setAll(new ColumnConstraints(NAME_WIDTH), values);
        setVgap(5);
        setHgap(8);
    }

    void show(List<Detail> details, Mentions mentions) {
        while (lines.size() > details.size()) {
            lines.removeLast();
            getChildren().remove(lines.size() * 2, getChildren().size());
        }
        while (lines.size() < details.size()) {
            Line line =
                    new Line(PanelParts.text("", PanelStyles.DETAIL_NAME), new LinkedLine(open));
            setValignment(line.name, VPos.TOP);
            addRow(lines.size(), line.name, line.value);
            lines.add(line);
        }
        for (int i = 0; i < details.size(); i++) {
            fill(lines.get(i), details.get(i), mentions);
        }
    }

    private void fill(Line line, Detail detail, Mentions mentions) {
        line.name.setText(detail.name());
        // The name of a setting cannot wrap. If it is too wide, its value goes below it.
        double width =
                measure.width(detail.name(), TextStyle.BODY)
                        * NAME_FONT_SIZE
                        / TextStyle.BODY.size();
        boolean isLong = width > NAME_WIDTH && !detail.name().contains(" ");
        setColumnSpan(line.name, isLong ? 2 : 1);
        setMargin(line.value, isLong ? BELOW_NAME : null);
        line.value.show(
                detail.listsBrokers()
                        ? mentions.inBrokers(detail.value())
                        : mentions.in(detail.value()),
                "v-detail-value",
                mentions.in(detail.more()),
                severityStyle(detail.severity()));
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
