/// What a lesson shows at one moment, as values and JavaFX properties. [LessonModel] is the place
/// to start. The window and the exports read it, and it has no controls.
package dev.vitrine.presenter;
