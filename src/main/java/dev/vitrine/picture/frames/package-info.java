/// The arrangements of the stage: [GridStage], [CardStage] and [FlowStage]. Each fills the `Layers`
/// of a [StageDrawing], which rests and is reused. [CardFit] chooses between the grid and the
/// cards.
///
/// `geometry`, `cards` and `wires` belong to the cards, and `grid` and `topics` to the other two.
/// All use `parts` and `clients`. The `charts` take the whole stage. `description` turns each of
/// them into sentences.
package dev.vitrine.picture.frames;
