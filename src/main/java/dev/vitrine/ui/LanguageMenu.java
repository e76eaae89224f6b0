package dev.vitrine.ui;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.ui.course.LessonLayout;
import dev.vitrine.ui.course.LessonList;
import dev.vitrine.ui.course.Lessons;
import dev.vitrine.ui.model.LessonModel;
import dev.vitrine.ui.panel.PanelIcon;

import javafx.scene.control.MenuButton;
import javafx.scene.control.MenuItem;
import javafx.scene.control.RadioMenuItem;
import javafx.scene.control.ToggleGroup;

import java.util.List;
import java.util.Locale;

/// The language menu. Each language is listed under its native name, so that a user finds it
/// whichever language is active.
record LanguageMenu(LessonModel model, Lessons lessons, LessonList list, LessonLayout layout) {
    void fill(MenuButton button) {
        button.getStyleClass().add("v-add");
        button.setGraphic(PanelIcon.LANGUAGE.node());
        model.languageProperty().subscribe(now -> update(button));
        // A teacher's course may have more languages.
        list.catalogueProperty()
                .subscribe((before, now) -> {
                    if (before == null) {
                        update(button);
                    }
                });
    }

    private void update(MenuButton button) {
        List<String> languages = list.library().languages();
        if (!languages.equals(button.getItems().stream().map(MenuItem::getUserData).toList())) {
            ToggleGroup group = new ToggleGroup();
            button.getItems().clear();
            for (String language : languages) {
                RadioMenuItem item = new RadioMenuItem(name(language));
                item.setId("language-" + language);
                item.setUserData(language);
                item.setToggleGroup(group);
                item.setOnAction(event -> choose(language));
                button.getItems().add(item);
            }
        }
        for (MenuItem each : button.getItems()) {
            ((RadioMenuItem) each).setSelected(isChosen((String) each.getUserData()));
        }
        button.setText(name(list.library().language()));
        button.setAccessibleText(say("Language: %s", button.getText()));
    }

    private boolean isChosen(String language) {
        return language.equals(list.library().language());
    }

    private void choose(String language) {
        if (isChosen(language)) {
            return;
        }
        list.setLanguage(language);
        // The texts of a lesson are translated when it starts.
        if (model.welcomeProperty().get() != null && layout.isShown()) {
            lessons.goTo(1, 1);
        }
    }

    /// A language's name in that language: `Deutsch`, `Português (Brasil)`.
    static String name(String language) {
        Locale locale = Locale.forLanguageTag(language);
        String name = locale.getDisplayName(locale);
        return name.isEmpty()
                ? language
                : name.substring(0, 1).toUpperCase(locale) + name.substring(1);
    }
}
