/// Repeats the actions of a session, to continue from an earlier moment or to save free play as a
/// lesson. Start with [SessionReplay].
package dev.vitrine.player.replay;
