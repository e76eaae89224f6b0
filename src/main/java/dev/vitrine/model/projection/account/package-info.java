/// Builds the account of a client: a short history of what its requests have changed, and what is
/// so now. It says what brokers have seen, and which [KafkaRule] applies. Begin with [Account].
@NullMarked
package dev.vitrine.model.projection.account;

import org.jspecify.annotations.NullMarked;
