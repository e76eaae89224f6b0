/// A lesson: steps with narration, questions, actions and facts, as plain values.
///
/// Read `Lesson` first. Then, in the order of their dependencies: `json` (JSON with places),
/// `expression` (conditions over the cluster), `file` (reading, checking and writing lesson files)
/// and `challenge` (what a student may change in a challenge).
///
/// A [Puzzle] has a goal in place of steps, and [PuzzleLessons] makes lessons of its moves.
///
/// `edit` changes a lesson file, and `search` finds lessons by words.
package dev.vitrine.lesson;
