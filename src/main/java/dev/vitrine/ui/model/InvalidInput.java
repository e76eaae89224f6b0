package dev.vitrine.ui.model;

import dev.vitrine.support.failure.UserFacingException;

/// Thrown when a field rejects the typed text. The message is a sentence that says which input is
/// valid.
public final class InvalidInput extends UserFacingException {
    private static final long serialVersionUID = 1;

    public InvalidInput(String sentence) {
        super(sentence);
    }
}
