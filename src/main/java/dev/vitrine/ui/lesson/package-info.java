/// The lesson view: the stage over the whole window, and one strip below it with the sentence, the
/// question, the answers and one button. Read `LessonView` first, then `LessonStrip`.
///
/// A puzzle has the window of free play, with a `PuzzleBar`.
package dev.vitrine.ui.lesson;
