/// The options that describe the cluster of `serve` and of the window. Begin with [ClusterOptions].
package dev.vitrine.cli.setup;
