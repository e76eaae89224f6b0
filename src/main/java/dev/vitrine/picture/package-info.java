/// Turns a snapshot into shapes, without JavaFX. [StageLayout] is the entry point.
///
/// 1. `shapes` and `words`: the drawing primitives and texts of all pictures
/// 2. `scene`: the content of the stage, without positions
/// 3. `logs`: the cells of one replica
/// 4. `signs`: rules choose the notes to show, and marks draw signs at a log
/// 5. `frames`: the three layouts (grid, cards and topics), which compute all bounds
/// 6. `motion`: the animations above the static picture, and the phases of episodes
///
/// `playback` gives the frames that the stage draws, and `sides` compares two clusters. `details`
/// has the charts and the small pictures of the side panel, and `messages` its sequence diagrams.
package dev.vitrine.picture;
