/// Checks the events against invariants: conditions that must hold in every Kafka cluster at every
/// moment, such as "a partition never has two leaders in the same epoch".
package dev.vitrine.model.projection.invariant;
