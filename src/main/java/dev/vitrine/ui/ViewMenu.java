package dev.vitrine.ui;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.cluster.live.OperatingSystem;
import dev.vitrine.picture.playback.Playback;
import dev.vitrine.picture.playback.SlowMotion;
import dev.vitrine.ui.common.Appearance;
import dev.vitrine.ui.common.Notifications;
import dev.vitrine.ui.common.WindowPreferences;
import dev.vitrine.ui.draw.DrawingView;
import dev.vitrine.ui.glossary.GlossaryPanel;
import dev.vitrine.ui.lecture.Lecture;
import dev.vitrine.ui.panel.PanelIcon;

import javafx.geometry.Side;
import javafx.scene.control.CheckMenuItem;
import javafx.scene.control.Menu;
import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.SeparatorMenuItem;
import javafx.scene.control.ToggleGroup;
import javafx.scene.input.Clipboard;
import javafx.scene.input.DataFormat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;

/// The menu for appearance and help. It is filled each time it opens.
record ViewMenu(
        Appearance appearance,
        Panels panels,
        Overlays overlays,
        Lecture lecture,
        Comparisons comparisons,
        Supplier<List<MenuItem>> slides,
        Runnable savePicture,
        Supplier<Optional<DrawingView>> shownStage,
        Notifications notifications,
        WindowPreferences preferences,
        Playback playback) {
    /// @param glossary of the layout that has the button
    void fill(MenuButton button, GlossaryPanel glossary) {
        fill(button, glossary, List::of);
    }

    /// @param first supplies the items at the top of the menu
    void fill(MenuButton button, GlossaryPanel glossary, Supplier<List<MenuItem>> first) {
        button.setGraphic(PanelIcon.THEME.node());
        // JavaFX does not open a menu without items.
        button.getItems().setAll(new MenuItem(""));
        button.setOnShowing(event -> button.getItems().setAll(items(glossary, first.get())));
    }

    private List<MenuItem> items(GlossaryPanel glossary, List<MenuItem> first) {
        List<MenuItem> items = new ArrayList<>(first);
        if (!first.isEmpty()) {
            items.add(new SeparatorMenuItem());
        }
        if (panels.areShown()) {
            items.addAll(panels.zoom().items());
            CheckMenuItem inspector = new CheckMenuItem(say("Inspector  (F9)"));
            inspector.setId("show-inspector");
            inspector.setSelected(panels.showsInspector());
            inspector.setOnAction(event -> panels.toggle(Side.RIGHT));
            items.addAll(List.of(inspector, new SeparatorMenuItem()));
        }
        addChoices(
                submenu(items, say("Colours")),
                List.of(WindowPreferences.Look.values()),
                appearance.look(),
                each ->
                        switch (each) {
                            case SYSTEM -> say("Same colours as the system");
                            case DARK -> say("Dark");
                            case LIGHT -> say("Light");
                        },
                appearance::setLook);
        addChoices(
                submenu(items, say("Size")),
                Appearance.PERCENTS,
                appearance.percent(),
                percent -> percent + " %",
                appearance::setPercent);
        CheckMenuItem projector = new CheckMenuItem(say("Projector mode  (P)"));
        projector.setSelected(appearance.isForProjector());
        projector.setOnAction(event -> panels.toggleProjector());
        items.add(projector);
        if (panels.areShown()) {
            CheckMenuItem metrics = new CheckMenuItem(say("Metrics  (M)"));
            metrics.setSelected(panels.metrics().isVisible());
            metrics.setOnAction(event -> panels.toggleMetrics());
            items.add(metrics);
        }
        items.add(item(say("Show the lesson to a class  (F5)"), lecture::start));
        items.getLast().setId("present");
        if (comparisons.isOffered()) {
            MenuItem measure = item(say("Vary a setting and measure…"), comparisons::show);
            measure.setId("measure-lesson");
            items.add(measure);
        }
        addChoices(
                submenu(items, say("Motion")),
                List.of(WindowPreferences.Motion.values()),
                appearance.motion(),
                each ->
                        switch (each) {
                            case SYSTEM -> say("Motion follows the system");
                            case FULL -> say("Full motion");
                            case REDUCED -> say("Reduced motion");
                        },
                appearance::setMotion);
        addChoices(
                submenu(items, say("Slow motion")),
                List.of(SlowMotion.values()),
                preferences.slowMotion(),
                each ->
                        switch (each) {
                            case FIRST -> say("The first failover, return and rebalance");
                            case ALWAYS -> say("Always");
                            case NEVER -> say("Never");
                        },
                chosen -> {
                    preferences.slowMotion(chosen);
                    playback.setSlowMotion(chosen);
                });
        items.add(new SeparatorMenuItem());
        items.add(
                item(
                        say(
                                OperatingSystem.isMac()
                                        ? "Save a picture…  (Cmd+S)"
                                        : "Save a picture…  (Ctrl+S)"),
                        savePicture));
        shownStage.get().map(this::copyItem).ifPresent(items::add);
        List<MenuItem> ofStep = slides.get();
        if (!ofStep.isEmpty()) {
            submenu(items, say("For slides")).addAll(ofStep);
        }
        items.add(item(say("Glossary"), glossary::toggle));
        items.add(item(say("Keyboard shortcuts  (?)"), overlays::showKeys));
        items.add(item(say("About Vitrine"), overlays::showAbout));
        return items;
    }

    private MenuItem copyItem(DrawingView stage) {
        // Prefetch: the first description requests the records that have no cell. They arrive while
        // the menu is open.
        var _ = stage.description();
        MenuItem copy =
                item(
                        say("Copy the picture as text"),
                        () -> {
                            Clipboard.getSystemClipboard()
                                    .setContent(Map.of(DataFormat.PLAIN_TEXT, stage.description()));
                            notifications.info(say("Copied to the clipboard."));
                        });
        copy.setId("copy-description");
        return copy;
    }

    private static MenuItem item(String text, Runnable action) {
        MenuItem item = new MenuItem(text);
        item.setOnAction(event -> action.run());
        return item;
    }

    private static <T> void addChoices(
            List<MenuItem> items,
            List<T> choices,
            T now,
            Function<T, String> text,
            Consumer<T> chosen) {
        ToggleGroup group = new ToggleGroup();
        for (T each : choices) {
            RadioMenuItem item = new RadioMenuItem(text.apply(each));
            item.setToggleGroup(group);
            item.setSelected(each.equals(now));
            item.setOnAction(event -> chosen.accept(each));
            items.add(item);
        }
    }

    private static List<MenuItem> submenu(List<MenuItem> items, String text) {
        Menu menu = new Menu(text);
        items.add(menu);
        return menu.getItems();
    }
}
