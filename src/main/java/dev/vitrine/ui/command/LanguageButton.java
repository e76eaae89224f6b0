package dev.vitrine.ui.command;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.support.text.Texts;
import dev.vitrine.ui.theme.LiveText;

import javafx.scene.control.ContentDisplay;
import javafx.scene.control.MenuButton;

import java.util.Locale;

/// The languages as a button. It has a symbol and the language's own name, so that a user finds it
/// who cannot read the menus.
public final class LanguageButton extends MenuButton {
    public LanguageButton(CommandSet commands) {
        commands.attach(Command.LANGUAGE, this);
        LiveText.keep(textProperty(), () -> nameOf(Texts.locale().toLanguageTag()));
        LiveText.keep(
                accessibleTextProperty(),
                () -> say("Language: %s", nameOf(Texts.locale().toLanguageTag())));
    }

    public void shorten(boolean onlySymbol) {
        setContentDisplay(onlySymbol ? ContentDisplay.GRAPHIC_ONLY : ContentDisplay.LEFT);
    }

    /// A language's name in that language: `Deutsch`, `Português (Brasil)`.
    public static String nameOf(String language) {
        Locale locale = Locale.forLanguageTag(language);
        String name = locale.getDisplayName(locale);
        return name.isEmpty()
                ? language
                : name.substring(0, 1).toUpperCase(locale) + name.substring(1);
    }
}
