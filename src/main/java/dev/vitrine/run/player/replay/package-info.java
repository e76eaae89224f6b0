/// Repeats the actions of a session, to continue from an earlier moment or to save free play as a
/// lesson. Start with [SessionReplay].
///
/// After free play, a fork plays a lesson in which each step waits for the recorded state. After a
/// lesson, it plays that lesson again, and `ReplayAudience` repeats what the user did.
/// `LessonFromSession` makes a lesson to keep. [PuzzleAttempt] collects the moves in a puzzle.
package dev.vitrine.run.player.replay;
