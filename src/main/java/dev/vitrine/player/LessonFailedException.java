package dev.vitrine.player;

/// The lesson cannot continue. The message says why, as a clause.
public final class LessonFailedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    LessonFailedException(String sentence) {
        super(sentence);
    }
}
