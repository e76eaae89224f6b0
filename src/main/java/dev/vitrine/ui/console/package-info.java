/// Kafka's commands in the window.
///
/// [ConsolePane] is the tab that runs them, and [StepOutput] shows the commands of a lesson's step.
/// Both use an `OutputPane`. For a value in that pane, `ValueMeaning` supplies a sentence and the
/// subjects that [StageLight] highlights. [ValueMarks] decides which values of a step are answers
/// or highlighted. `ActionCommands` translates an action into a command, for the tab and for the
/// [CommandPage] of a form.
package dev.vitrine.ui.console;
