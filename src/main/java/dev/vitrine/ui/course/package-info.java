/// Lessons, challenges and puzzles in the window.
///
/// 1. [Lessons] lists them, and [Sessions] starts their clusters.
/// 2. [LessonPlay] shows a lesson while it is played, and [ChallengePlay] a challenge.
/// 3. [LessonLayout] switches between the lesson view and the window with all panels.
/// 4. `LessonPacing` stops the cluster's time while a lesson waits for the student.
/// 5. `StepReview` shows earlier steps without the player: `SeenSteps` keeps what each one showed,
///    and `StepReplay` hands its recorded moments to the stage.
/// 6. `DiagnosisDesk` replaces the stage until the student has named the cause.
/// 7. `WelcomePlay` plays the first screen, which is a lesson of one step.
/// 8. `Forks` repeats a run on a new cluster, and `FreePlaySides` on two.
/// 9. `UserLessons` writes new lessons.
package dev.vitrine.ui.course;
