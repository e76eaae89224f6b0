/// Explains why brokers refuse requests of outside clients, and names the responsible setting.
///
/// [RefusalsFold] reports each refusal once per client and cause. [ErrorText] explains an error in
/// a response, and [ClosingText] a closed connection. [KnownCluster] tracks the settings and topics
/// that the explanations name.
package dev.vitrine.model.projection.refusal;
