/// Runs the actions of lessons, buttons and `serve` on a live cluster, and logs them. Start with
/// [ActionExecutor].
package dev.vitrine.run.action;
