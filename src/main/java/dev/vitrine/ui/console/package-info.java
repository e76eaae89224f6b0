/// Kafka's commands in the window.
///
/// [ConsolePane] is the tab that runs them, and [StepOutput] shows the commands of a lesson's step.
/// Both use an `OutputPane`. [StageLight] highlights the subjects of a value in that pane.
/// `ActionCommands` translates an action into a command, for the tab and for the [CommandPage] of a
/// form.
package dev.vitrine.ui.console;
