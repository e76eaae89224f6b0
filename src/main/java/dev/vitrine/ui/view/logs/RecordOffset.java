package dev.vitrine.ui.view.logs;

import dev.vitrine.picture.shapes.DrawnElement;

/// The value of a number above the logs: a click chooses the offset.
record RecordOffset(long offset) implements DrawnElement.Value {}
