/// Web pages that replay a lesson ([LessonPage]) or a run ([RunPage]), and the site of a course
/// ([CourseSite]). [PageFrames] has their drawings, and `WebPage` puts a page together with its
/// script and styles from the resources.
package dev.vitrine.export.web;
