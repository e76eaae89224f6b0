/// Still pictures of a lesson, without a display: [LessonScreenshots] for `play --shots`, and
/// [LessonStage] for hand-outs. `StillSnapshots` makes them the same on every computer.
/// [LessonFilming] adds the movements between them, for a web page.
package dev.vitrine.ui.still;
