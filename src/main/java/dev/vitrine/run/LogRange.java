package dev.vitrine.run;

import java.util.List;

/// A part of a node's log, read from the node or from a recording.
///
/// @param from the first requested offset
/// @param to one past the last requested offset
/// @param rows by offset; missing offsets no longer exist
/// @param cutOff truncated records, as far as they are known
public record LogRange(long from, long to, List<RecordRow> rows, List<RecordRow> cutOff) {}
