/// A lesson as one HTML page for paper and phones. [LessonTranscript] follows a run; [HandoutPage]
/// writes it with the answers, and [QuestionPage] without. [TaskPage] writes an exercise, a puzzle,
/// or a challenge from a [ChallengeTranscript]. `Sheet` is the common frame of all pages.
package dev.vitrine.export.handout;
