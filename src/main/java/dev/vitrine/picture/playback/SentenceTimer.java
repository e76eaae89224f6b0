package dev.vitrine.picture.playback;

/// Keeps a sentence on the screen long enough to be read.
final class SentenceTimer {

    /// The minimum time for which a sentence is shown.
    static final long SENTENCE_MS_MIN = 2_000;

    private long frameMs;

    /// False until the first frame. Without frames no time passes, so no sentence is held.
    private boolean hasFrames;

    private String shown = "";
    private long shownAtMs;
    private boolean isWaiting;

    /// @return whether a sentence that had to wait can be shown now
    boolean frame(long atMs) {
        frameMs = atMs;
        hasFrames = true;
        return isWaiting && isRead();
    }

    boolean isRead() {
        return !hasFrames || shown.isEmpty() || frameMs - shownAtMs >= SENTENCE_MS_MIN;
    }

    /// Asks to show a sentence. Sentences with the same template, such as after a changed count,
    /// are treated as equal.
    ///
    /// @param isUrgent whether the sentence answers the user or belongs to a phase, and so need not
    ///   wait
    /// @return whether the sentence may be shown now
    boolean offer(String template, boolean isUrgent) {
        isWaiting = !template.equals(shown) && !isUrgent && !isRead();
        if (!isWaiting && !template.equals(shown)) {
            shown = template;
            shownAtMs = frameMs;
        }
        return !isWaiting;
    }
}
