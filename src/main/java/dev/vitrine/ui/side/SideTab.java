package dev.vitrine.ui.side;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

import java.util.Locale;

/// The tabs of the side panel.
public enum SideTab {
    DETAILS(english("Details")),
    MESSAGES(english("Messages")),
    RECORDS(english("Records")),
    HISTORY(english("History"));

    private final String english;

    SideTab(String english) {
        this.english = english;
    }

    public String title() {
        return say(english);
    }

    /// Its name in lessons and in the stored settings.
    public String id() {
        return name().toLowerCase(Locale.ROOT);
    }
}
