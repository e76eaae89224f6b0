package dev.vitrine.lesson;

import java.util.Locale;

/// How the failovers and rebalances of a step are played.
public enum Pace {
    /// The first episode of each kind in the lesson is slow, and later ones are quick.
    USUAL,
    /// Each phase has its sentence, and stays until that can have been read.
    SLOW,
    /// An episode has one sentence, and takes about three seconds.
    QUICK,
    /// Each phase has its sentence, and stays until the viewer goes on.
    WAIT;

    /// The value in a lesson's file; empty for the default.
    public String word() {
        return this == USUAL ? "" : name().toLowerCase(Locale.ROOT);
    }
}
