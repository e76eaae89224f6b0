/// The stage: clients, brokers with their logs, groups, and the requests between them. It computes
/// shapes and elements from a snapshot, and knows nothing of the engine.
///
/// `StageLayout` draws a snapshot. It chooses an `Arrangement`: `GridStage`, `CardStage` or
/// `FlowStage`. The arrangement fills the `Layers` of a `StageDrawing`, which rests and is reused
/// while its `DrawingKey` stays the same. `StageMotion` leads from one drawing to the next.
///
/// Each package uses only those before it:
///
/// 1. `content`: what is on the stage, without pixels
/// 2. `rule`: what is true and worth saying there, as notes
/// 3. `geometry`: where the cards are
/// 4. `part`: what all cards are made of
/// 5. `row`: the marks at a log
/// 6. `broker` and `client`: the cards
/// 7. `wire`: the lines between the cards, and what moves on them
/// 8. `chart`: pictures that take the whole stage
package dev.vitrine.picture.frames;
