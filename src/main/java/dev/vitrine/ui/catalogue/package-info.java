/// The course as a page. [CoursePage] has a `CourseHeader`, a `QuestionList`, and for each part of
/// the course a `CardGrid` of `LessonCard`s. A card's picture is a `picture.CardPicture` of a
/// recorded run.
package dev.vitrine.ui.catalogue;
