package dev.vitrine.ui.view.wire;

import static dev.vitrine.support.text.Texts.english;
import static dev.vitrine.support.text.Texts.say;

/// The parts of a request that the view can show.
public enum WireSide {
    REQUEST(english("Request")),
    RESPONSE(english("Response")),
    /// The differences from the previous request of the same client, node and API.
    DIFFERENCE(english("Difference"));

    private final String title;

    WireSide(String title) {
        this.title = title;
    }

    String title() {
        return say(title);
    }
}
