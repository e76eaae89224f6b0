/// What is wrong or surprising at one moment, as typed values. *Why?* and the command line show
/// them. So does the sentence below the stage, which also shows news and outcomes. Begin with
/// [dev.vitrine.model.projection.finding.Findings].
package dev.vitrine.model.projection.finding;
