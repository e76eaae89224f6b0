package dev.vitrine.export.web;

import dev.vitrine.support.failure.UserFacingException;

/// A page would be too large for a browser. The message tells the user what to do.
public final class PageTooLargeException extends UserFacingException {
    private static final long serialVersionUID = 1L;

    PageTooLargeException(String advice) {
        super(advice);
    }
}
