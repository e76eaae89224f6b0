/// Detects incidents: problems with a start and an end that need a person's attention, such as
/// growing lag, rebalance loops and leaderless partitions.
package dev.vitrine.model.projection.incident;
