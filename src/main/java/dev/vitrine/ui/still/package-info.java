/// Pictures of a lesson in the real window ([StillWindow]), without a display: [LessonScreenshots]
/// for `play --shots`, and [LessonStage] for hand-outs. [LessonFilming] adds the movements between
/// them, for a web page.
package dev.vitrine.ui.still;
