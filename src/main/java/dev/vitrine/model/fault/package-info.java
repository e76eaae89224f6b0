/// Faults, repairs and commands for a cluster's time, as records and as the text that lessons,
/// `serve` and recordings use. [Fault] defines the faults. [Links] holds those in effect on a
/// cluster's links, and [NodeFaults] those on one node. Uses only the JDK and
/// `support.text.Message`.
package dev.vitrine.model.fault;
