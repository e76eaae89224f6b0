package dev.vitrine.ui;

import dev.vitrine.picture.motion.episode.EpisodePlayer;

/// Keeps a sentence on the screen until it can have been read.
final class SentenceTimer {

    private long frameMs;

    /// Without frames no time passes, so nothing is kept.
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
        return !hasFrames
                || shown.isEmpty()
                || frameMs - shownAtMs >= EpisodePlayer.SENTENCE_MS_MIN;
    }

    /// Asks to show a sentence. One in which only a count has changed is the same sentence.
    ///
    /// @param template of the sentence
    /// @param isUrgent whether it answers the user, or belongs to a phase
    /// @return whether it may be shown now
    boolean offer(String template, boolean isUrgent) {
        isWaiting = !template.equals(shown) && !isUrgent && !isRead();
        if (!isWaiting && !template.equals(shown)) {
            shown = template;
            shownAtMs = frameMs;
        }
        return !isWaiting;
    }
}
