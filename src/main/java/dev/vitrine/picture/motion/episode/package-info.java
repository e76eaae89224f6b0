/// Shows failovers and rebalances phase by phase. [EpisodePlayer] chooses the phase and the moment
/// of the run, and [EpisodeMarks] draws the controller, the coordinator and their messages.
package dev.vitrine.picture.motion.episode;
