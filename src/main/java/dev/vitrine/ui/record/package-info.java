/// Shows one record whole. [RecordPanel] reads it, and [RecordPage] shows it. [ShownBytes] prepares
/// a key or a value, [Pages] divides a long one, and [RecordFacts] has the rest of a record.
///
/// Cells and tables get only the first bytes of a record. `run.RecordLookup` reads it whole.
package dev.vitrine.ui.record;
