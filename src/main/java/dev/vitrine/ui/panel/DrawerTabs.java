package dev.vitrine.ui.panel;

import static dev.vitrine.support.text.Texts.english;

import dev.vitrine.ui.theme.LiveText;

import javafx.beans.binding.Bindings;
import javafx.geometry.Pos;
import javafx.geometry.Side;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.Toggle;
import javafx.scene.control.ToggleButton;
import javafx.scene.control.Tooltip;
import javafx.scene.layout.HBox;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/// The tab bar of the [Drawer]: a button for the events, and a menu with all other tabs.
final class DrawerTabs extends HBox {
    private static final List<String> USUAL = List.of(Drawer.STORY);

    private final Map<String, Toggle> tabs = new LinkedHashMap<>();
    private final MenuButton more = new MenuButton();
    private final Consumer<String> onChosen;
    private Predicate<String> offered = _ -> true;

    DrawerTabs(Consumer<String> onChosen) {
        this.onChosen = onChosen;
        getStyleClass().addAll("v-time", "v-tabs");
        setAlignment(Pos.CENTER_LEFT);
        setSpacing(6);
        setMinWidth(USE_PREF_SIZE);
        more.setId("tab-more");
        more.setPopupSide(Side.TOP);
        LiveText.setText(more, english("Views"));
        getChildren().add(more);
    }

    void add(String id, Supplier<String> title, Supplier<String> purpose) {
        if (USUAL.contains(id)) {
            ToggleButton tab = new ToggleButton();
            LiveText.keep(tab.textProperty(), title);
            tab.setId("tab-" + id);
            tab.getStyleClass().add("v-tab");
            Tooltip tip = new Tooltip();
            LiveText.keep(tip.textProperty(), purpose);
            tab.setTooltip(tip);
            tab.accessibleTextProperty()
                    .bind(Bindings.concat(tab.textProperty(), ". ", tip.textProperty()));
            tab.setOnAction(_ -> onChosen.accept(id));
            getChildren().add(getChildren().size() - 1, tab);
            tabs.put(id, tab);
        } else {
            RadioMenuItem item = new RadioMenuItem();
            LiveText.keep(item.textProperty(), title);
            item.setId("tab-" + id);
            item.setOnAction(_ -> onChosen.accept(id));
            more.getItems().add(item);
            tabs.put(id, item);
        }
    }

    List<String> ids() {
        return tabs.keySet().stream().filter(offered).toList();
    }

    /// @param id empty for none
    void select(String id) {
        tabs.forEach((each, tab) -> tab.setSelected(each.equals(id)));
    }

    void offer(Predicate<String> ids) {
        offered = ids;
        tabs.forEach((id, tab) -> {
            if (tab instanceof MenuItem item) {
                item.setVisible(ids.test(id));
            } else {
                PanelParts.show((ToggleButton) tab, ids.test(id));
            }
        });
    }
}
