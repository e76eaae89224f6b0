/// What a lesson shows at one moment, as values and JavaFX properties, without controls. The window
/// and the exports read it. Start with [LessonModel]. [Catalogue] lists the lessons, and
/// [ValueMeaning] explains a value in a command's output.
package dev.vitrine.presenter;
