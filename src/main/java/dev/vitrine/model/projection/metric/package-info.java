/// Computes Kafka's metrics for each second, under the names that a production cluster uses.
package dev.vitrine.model.projection.metric;
