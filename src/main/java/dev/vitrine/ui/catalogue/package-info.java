/// The course as a page. [CoursePage] has a `PartIndex`, a `CardScroll` and a `CourseFooter`.
/// `CourseRows` makes the rows that scroll: `NextLesson`, a `CardGrid` for each part of the course,
/// `PuzzleRow` and `QuestionList`. A grid gets a `LessonCard` from `LessonCards` when the card
/// comes into view, and `CardFocus` moves the focus among them. A card's picture is a
/// `picture.CardPicture` of a recorded run.
package dev.vitrine.ui.catalogue;
