/// Lecture mode: a speaker shows a lesson to a class. The lesson view fills one screen; on another
/// the speaker reads notes that nobody else sees.
///
/// Read `Lecture` first. `LectureWindows` puts the two windows on their screens with a
/// `WindowMover`, and `SpeakerView` is what the speaker sees.
package dev.vitrine.ui.lecture;
