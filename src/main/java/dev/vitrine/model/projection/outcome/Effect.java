package dev.vitrine.model.projection.outcome;

import dev.vitrine.model.projection.snapshot.Subject;

import java.util.List;

/// One part of an [ActionOutcome].
public sealed interface Effect permits RecordEffect, Purpose {
    /// What it is about, the main thing first.
    List<Subject> subjects();

    /// When it last grew; 0 if it does not grow.
    long atMs();
}
