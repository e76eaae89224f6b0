/// Finds the episodes of a run, and their phases. Begin with [EpisodesFold].
package dev.vitrine.model.projection.episode;
