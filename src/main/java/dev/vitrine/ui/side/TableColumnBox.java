package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.picture.words.Link;
import dev.vitrine.picture.words.Mentions;
import dev.vitrine.ui.model.Inspection.Table;
import dev.vitrine.ui.panel.PanelParts;
import dev.vitrine.ui.theme.Styles;

import javafx.scene.Node;
import javafx.scene.control.Label;
import javafx.scene.layout.VBox;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/// Tables one below the other, each with its heading. A table without rows is left out.
final class TableColumnBox extends VBox {
    private static final int ROWS_SEEN = 10;

    private record Part(Label heading, DataTable table, Label more, VBox box) {}

    private final List<Part> parts = new ArrayList<>();
    private final Consumer<Link> open;

    TableColumnBox(Consumer<Link> open) {
        super(12);
        this.open = open;
    }

    void show(List<Table> all, Mentions mentions) {
        List<Table> tables = all.stream().filter(each -> !each.rows().isEmpty()).toList();
        while (parts.size() < tables.size()) {
            Label heading = PanelParts.heading("");
            DataTable table = new DataTable(ROWS_SEEN, open);
            Label more = PanelParts.label("", Styles.MUTED);
            parts.add(new Part(heading, table, more, new VBox(2, heading, table, more)));
        }
        ItemLists.update(
                getChildren(), parts.stream().limit(tables.size()).<Node>map(Part::box).toList());
        for (int i = 0; i < tables.size(); i++) {
            Part part = parts.get(i);
            Table table = tables.get(i);
            part.heading.setAccessibleText(table.heading());
            part.table.show(table, mentions);
            part.more.setText(say("and %s more", table.more()));
            PanelParts.show(part.more, table.more() > 0);
        }
        PanelParts.show(this, !tables.isEmpty());
    }
}
