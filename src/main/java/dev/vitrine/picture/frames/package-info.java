/// The layouts of the stage: [GridStage], [CardStage] and [FlowStage]. Each fills the `Layers` of a
/// [StageDrawing], which is static and is reused. [CardFit] chooses between the grid and the cards.
///
/// `geometry`, `cards` and `wires` belong to the card layout, and `grid` and `topics` to the other
/// two. All use `parts` and `clients`. The `charts` take the whole stage. `description` turns each
/// layout into sentences.
package dev.vitrine.picture.frames;
