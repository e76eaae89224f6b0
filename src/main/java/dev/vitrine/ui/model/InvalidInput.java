package dev.vitrine.ui.model;

import dev.vitrine.support.failure.UserFacingException;

/// A field does not take the typed text. The message is a sentence that says what it takes.
public final class InvalidInput extends UserFacingException {
    private static final long serialVersionUID = 1;

    public InvalidInput(String sentence) {
        super(sentence);
    }
}
