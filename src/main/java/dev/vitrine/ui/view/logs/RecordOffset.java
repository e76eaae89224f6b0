package dev.vitrine.ui.view.logs;

import dev.vitrine.ui.draw.DrawnElement;

/// The value of a cell, a number above the logs or a row of the table: a click chooses the offset.
record RecordOffset(long offset) implements DrawnElement.Value {}
