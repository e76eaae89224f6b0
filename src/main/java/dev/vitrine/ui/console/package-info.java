/// Kafka's commands in the window.
///
/// [ConsolePane] is the tab that runs them, and [StepOutput] shows those of a lesson's step. Both
/// have an `OutputPane`. For a value in it, `ValueMeaning` has a sentence and the things that
/// [StageLight] lights. [ValueMarks] says which values of a step are answers or stand out.
/// `ActionCommands` writes an action as a command, for the tab and for the [CommandPage] of a form.
package dev.vitrine.ui.console;
