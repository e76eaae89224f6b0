package dev.vitrine.export.film;

import static dev.vitrine.support.text.Texts.say;

import dev.vitrine.model.projection.news.PhaseText;
import dev.vitrine.picture.playback.Frame;
import dev.vitrine.picture.playback.PhaseList;
import dev.vitrine.picture.playback.Sentence;

import java.util.List;

/// What a page or a film says below its stage: the sentence and the row of phases. `types.d.ts` has
/// the same type.
///
/// @param more the second line; may be empty
/// @param episode the id of the episode that is played; -1 for none
/// @param phases the names of its phases
/// @param current the index of the phase on the screen; -1 between two episodes
public record Caption(String text, String more, long episode, List<String> phases, int current) {
    public static final Caption NONE = of("", "");

    /// A text between two episodes.
    public static Caption of(String text, String more) {
        return new Caption(text, more, -1, List.of(), -1);
    }

    /// [#NONE] if the narrator is silent.
    public static Caption of(Frame frame) {
        Sentence said = frame.sentence();
        PhaseList row = frame.phases();
        if (said.isEmpty() || row == null || !row.isPlaying()) {
            return of(said.text(), said.more());
        }
        List<String> names =
                row.episode().phases().stream().map(each -> say(PhaseText.label(each))).toList();
        return new Caption(said.text(), said.more(), row.episode().id(), names, row.current());
    }

    /// The caption of the next frame. This one stays while the narrator is silent, because the text
    /// before a step is no longer true after its episode.
    public Caption then(Frame next) {
        return next.sentence().isEmpty() ? this : of(next);
    }
}
