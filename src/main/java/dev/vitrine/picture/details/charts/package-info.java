/// Metrics over time, and the row of metrics.
package dev.vitrine.picture.details.charts;
