/// Runs what the buttons and forms around the stage request: [AddActions], [BrokerActions],
/// [FaultActions], [InspectorActions] and [TimeActions].
package dev.vitrine.ui.action;
