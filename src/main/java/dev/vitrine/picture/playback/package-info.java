/// Turns a run into frames. The window, the web pages and the films only draw them.
///
/// 1. A [Playback] reads a run from a [Source]. It takes the time on the screen, the viewer's
///    commands and a [Direction], and gives a [Frame].
/// 2. Each cluster is a [Side], whose [Position] is the present or a moment of the recording.
///    [Past] moves it through the recording, and [EpisodePlayer] through the phases of an episode.
/// 3. The [Composer] puts the frame together, and the [Narrator] chooses its [Sentence].
/// 4. A [Film] has the frames of a [Clip], which a playback with its own clock has computed.
@NullMarked
package dev.vitrine.picture.playback;

import org.jspecify.annotations.NullMarked;
