package dev.vitrine.picture.motion.episode;

import dev.vitrine.picture.shapes.DrawnElement;

/// The value of a label that names the messages, the wait or the decision of a phase.
public record MessageLabel() implements DrawnElement.Value {}
