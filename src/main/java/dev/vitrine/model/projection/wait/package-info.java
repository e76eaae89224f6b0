/// Explains why a client, group or partition makes no progress at one moment, as a tree of causes.
/// These are the causes of findings. Begin with [dev.vitrine.model.projection.wait.Waits].
package dev.vitrine.model.projection.wait;
