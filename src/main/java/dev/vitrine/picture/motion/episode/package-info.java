/// Draws the phase of a failover or a rebalance. [EpisodeMarks] draws the controller, the
/// coordinator and their messages.
package dev.vitrine.picture.motion.episode;
