package dev.vitrine.lesson;

import java.util.List;

/// The texts around the steps of a lesson.
///
/// @param practice the id of the exercise that fits; may be empty
/// @param isFreePlay whether the lesson opens in the window of free play
/// @param subtitle what it is about, in Kafka's terms; may be empty
/// @param learnt what the student knows at its end, a sentence each; may be empty
public record Wording(
        String practice,
        String subtitle,
        Card card,
        List<String> learnt,
        CodePage code,
        ShownNames names,
        boolean isFreePlay) {
    public static final Wording NONE =
            new Wording("", "", Card.NONE, List.of(), CodePage.NONE, ShownNames.NONE, false);

    /// The picture on the lesson's card.
    ///
    /// @param step the one whose result it shows, such as `2.1`; empty if the lesson does not say
    /// @param words below the picture; may be empty
    public record Card(String step, String words) {
        public static final Card NONE = new Card("", "");
    }
}
