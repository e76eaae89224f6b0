package dev.vitrine.picture.playback;

import dev.vitrine.model.projection.finding.Findings;
import dev.vitrine.model.projection.news.Headline;

import org.jspecify.annotations.Nullable;

/// What happens now, in the reader's language.
///
/// @param more the second line; may be empty
/// @param headline the news or the finding that the text states; null for none
/// @param findings all findings of the moment; null unless the text is a headline of free play
public record Sentence(
        Kind kind,
        String text,
        String more,
        @Nullable Headline headline,
        @Nullable Findings findings) {
    public static final Sentence NONE = new Sentence(Kind.NONE, "", "");

    public enum Kind {
        /// The narrator is silent, and the author's text stands.
        NONE,
        /// The description of a cluster that is as it has started.
        INTRODUCTION,
        /// The phase of an episode.
        PHASE,
        /// The news or the findings of the moment, or that there are none.
        NEWS
    }

    public Sentence(Kind kind, String text, String more) {
        this(kind, text, more, null, null);
    }

    public boolean isEmpty() {
        return kind == Kind.NONE;
    }
}
