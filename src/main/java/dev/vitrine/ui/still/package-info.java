/// Still pictures of a lesson, without a display: [LessonScreenshots] for `play --shots`, and
/// [LessonStage] for hand-outs. [StillSnapshots] makes them the same on every computer.
package dev.vitrine.ui.still;
