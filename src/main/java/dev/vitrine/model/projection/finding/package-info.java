/// Findings: typed statements on what is wrong or surprising at one moment. *Why?* and the command
/// line show them. So does the sentence below the stage, which also shows news and outcomes.
///
/// Begin with [Findings]. Then read [Troubles], which collects harms and their causes from the
/// classes whose names end in `Troubles`. The remaining classes find the mistakes of programs.
package dev.vitrine.model.projection.finding;
