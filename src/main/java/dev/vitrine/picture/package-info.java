/// Turns a snapshot into shapes, without JavaFX. [StageLayout] is the entry.
///
/// 1. `shapes` and `words`: what each picture consists of
/// 2. `scene`: what is on the stage, without pixels
/// 3. `logs`: the cells of one replica
/// 4. `signs`: rules say what is true and worth saying, and marks draw it at a log
/// 5. `frames`: the grid, the cards and the topics give everything its box
/// 6. `motion`: what travels over the picture that rests, and the phases of episodes
///
/// `sides` compares two clusters. Decision 0021 explains the grid.
package dev.vitrine.picture;
