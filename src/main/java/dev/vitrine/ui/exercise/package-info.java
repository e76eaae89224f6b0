/// The window of an exercise: the task, the student's command, and its tests in the layout by
/// topics and programs.
///
/// Start with [ExercisePage]. Then read
///
/// 1. `TaskPane`: the task, the hints and the starter files; `CommandForm`: the student's command,
///    which `CommandWords` splits
/// 2. `Attempt`: runs all tests in the background. Each is a `WatchedTest` with its own recording,
///    and `TestMarks` computes the marks in its picture
/// 3. `TestStage`, `ResultList` and `OutputList` show the tests
package dev.vitrine.ui.exercise;
