/// Lessons and challenges in the window.
///
/// 1. [Lessons] lists them, and [Sessions] starts their clusters.
/// 2. [LessonPlay] shows a lesson while it is played, and [ChallengePlay] a challenge.
/// 3. [LessonLayout] switches between the lesson view and the window with all panels.
package dev.vitrine.ui.course;
