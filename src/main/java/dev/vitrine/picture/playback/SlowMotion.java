package dev.vitrine.picture.playback;

/// Which episodes the viewer wants in slow motion.
public enum SlowMotion {
    /// Those that a script asks for, and otherwise the first of each kind.
    FIRST,
    ALWAYS,
    NEVER
}
