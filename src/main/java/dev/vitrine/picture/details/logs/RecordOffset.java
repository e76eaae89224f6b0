package dev.vitrine.picture.details.logs;

import dev.vitrine.picture.shapes.DrawnElement;

/// The value of an offset label above the logs. A click on the label chooses the offset.
record RecordOffset(long offset) implements DrawnElement.Value {}
