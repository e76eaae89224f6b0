package dev.vitrine.ui.common;

import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.panel.HiddenParts;
import dev.vitrine.ui.panel.PanelParts;

import javafx.beans.value.WritableValue;
import javafx.collections.ObservableList;
import javafx.scene.Node;
import javafx.scene.Parent;
import javafx.scene.control.ComboBoxBase;
import javafx.scene.control.Control;
import javafx.scene.control.Labeled;
import javafx.scene.control.ListView;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.ScrollPane;
import javafx.scene.control.TextInputControl;
import javafx.scene.control.Tooltip;
import javafx.scene.text.Text;

import org.jspecify.annotations.Nullable;

import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/// Replaces the texts of controls when the user changes the language. It finds those that were set
/// once and have no values, such as the text of a button. All others are set again by the code that
/// shows their values.
///
/// @param renewed from [dev.vitrine.text.Texts#use]
public record LanguageChange(UnaryOperator<String> renewed) {
    /// Where [Tooltip#install] keeps the tooltip of a node that is no control.
    private static final String TOOLTIP = "javafx.scene.control.Tooltip";

    public void apply(@Nullable Node node) {
        if (node == null) {
            return;
        }
        renew(node.accessibleTextProperty());
        renew(node.accessibleHelpProperty());
        if (node.hasProperties() && node.getProperties().get(TOOLTIP) instanceof Tooltip tip) {
            renew(tip.textProperty());
        }
        if (node instanceof Control control && control.getTooltip() != null) {
            renew(control.getTooltip().textProperty());
        }
        switch (node) {
            case Labeled labeled -> {
                if (labeled.getProperties().get(PanelParts.LIVE) instanceof Supplier<?> text) {
                    labeled.setText(String.valueOf(text.get()));
                } else {
                    renew(labeled.textProperty());
                }
                apply(labeled.getGraphic());
                if (labeled instanceof MenuButton menu) {
                    applyTo(menu.getItems());
                }
            }
            case TextInputControl input -> renew(input.promptTextProperty());
            case ComboBoxBase<?> choice -> renew(choice.promptTextProperty());
            case ScrollPane scroll -> apply(scroll.getContent());
            case ListView<?> list -> list.refresh();
            case DrawingView drawing -> drawing.redraw();
            case Text text -> renew(text.textProperty());
            case Parent parent -> {
                parent.getChildrenUnmodifiable().forEach(this::apply);
                if (parent instanceof HiddenParts more) {
                    more.hiddenParts().forEach(this::apply);
                }
            }
            default -> {}
        }
    }

    private void applyTo(ObservableList<MenuItem> items) {
        for (MenuItem item : items) {
            renew(item.textProperty());
            if (item instanceof Menu menu) {
                applyTo(menu.getItems());
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // A text that needs no change is the same object.
    private void renew(WritableValue<String> text) {
        String before = text.getValue();
        String now = before == null ? null : renewed.apply(before);
        if (now != before) {
            text.setValue(now);
        }
    }
}
