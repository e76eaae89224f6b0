package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.paint.FontMeasure;
import dev.vitrine.paint.SvgPainter;
import dev.vitrine.paint.Theme;
import dev.vitrine.picture.messages.Sequence;
import dev.vitrine.picture.messages.SequenceDrawing;
import dev.vitrine.picture.messages.SequenceText;
import dev.vitrine.picture.shapes.Drawing;
import dev.vitrine.support.output.OutputKind;
import dev.vitrine.ui.export.TextExport;
import dev.vitrine.ui.panel.CopyMenu;
import dev.vitrine.ui.panel.PanelStyles;
import dev.vitrine.ui.theme.LiveText;

import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.layout.Region;

import java.util.function.Supplier;

/// The menu that copies or saves the listed messages.
final class SequenceExports {
    /// The least width of a saved picture, and the width that it gives each actor.
    private static final double WIDTH_MIN = 480;

    private static final double COLUMN_WIDTH = 100;

    private SequenceExports() {}

    static MenuButton menu(Supplier<Sequence> shown, Sources sources) {
        MenuButton menu = new MenuButton();
        menu.setId("messages-export");
        menu.getStyleClass().add(PanelStyles.SMALL);
        menu.setMinWidth(Region.USE_PREF_SIZE);
        LiveText.setText(menu, english("Export"));
        Supplier<SequenceText> text = () -> new SequenceText(shown.get());
        TextExport files = sources.exports();
        menu.getItems()
                .addAll(
                        item(
                                "copy-text",
                                english("Copy as text"),
                                () -> CopyMenu.copy(text.get().plain())),
                        item(
                                "copy-mermaid",
                                english("Copy as Mermaid"),
                                () -> CopyMenu.copy(text.get().mermaid())),
                        item(
                                "save-svg",
                                english("Save as SVG…"),
                                () ->
                                        files.save(
                                                OutputKind.SVG,
                                                say("SVG picture"),
                                                "messages.svg",
                                                svg(
                                                        shown.get(),
                                                        sources.style().getValue().theme()))),
                        item(
                                "save-mermaid",
                                english("Save as Mermaid…"),
                                () ->
                                        files.save(
                                                OutputKind.MERMAID,
                                                say("Mermaid diagram"),
                                                "messages.mmd",
                                                text.get().mermaid())));
        return menu;
    }

    private static MenuItem item(String id, String english, Runnable action) {
        MenuItem item = new MenuItem();
        item.setId("messages-" + id);
        LiveText.setText(item, english);
        item.setOnAction(_ -> action.run());
        return item;
    }

    private static String svg(Sequence sequence, Theme theme) {
        double width = Math.max(WIDTH_MIN, sequence.actors().size() * COLUMN_WIDTH);
        Drawing drawing = new SequenceDrawing(sequence, width, new FontMeasure()).whole();
        return SvgPainter.of(drawing, theme.palette(), SequenceDrawing.GROUND, sequence.title());
    }
}
