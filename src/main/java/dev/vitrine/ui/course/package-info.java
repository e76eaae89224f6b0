/// The window's modes: lessons, challenges, puzzles and free play.
///
/// 1. [Mode] says what the user does, and [Modes] changes it. [Lessons] and [FreePlay] ask for a
///    change, and [Sessions] starts the cluster of the new mode.
/// 2. [LessonList] lists the lessons. [StudentProgress] stores each [ProgressEvent].
/// 3. [LessonPlay] shows a lesson while it is played, and [ChallengePlay] a challenge.
/// 4. [LessonLayout] switches between the lesson view and the window with all panels.
/// 5. `LessonPacing` stops the cluster's time while a lesson waits for the student.
/// 6. `StepReview` shows earlier steps without the player: `SeenSteps` keeps what each one showed,
///    and the playback shows its film. [LessonDirector] says what a lesson wants from the playback.
/// 7. `DiagnosisDesk` replaces the stage until the student has named the cause.
/// 8. `WelcomePlay` plays the first screen, which is a lesson of one step.
/// 9. `Forks` repeats a run on a new cluster, and `FreePlaySides` on two.
/// 10. `UserLessons` writes new lessons.
package dev.vitrine.ui.course;
