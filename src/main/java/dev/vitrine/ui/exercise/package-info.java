/// The window of an exercise: the task, the student's command, and its tests in the picture by
/// topics and programs.
///
/// Start with [ExercisePage]. Then read
///
/// 1. `TaskPane`: the task, the hints and the starter files; `CommandForm`: what the student types,
///    which `CommandWords` splits
/// 2. `Attempt`: runs all tests in the background. Each is a `WatchedTest` with its own recording,
///    and `TestMarks` says what its picture marks
/// 3. `TestStage`, `ResultList` and `OutputList` show them
package dev.vitrine.ui.exercise;
