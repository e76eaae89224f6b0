/// Small parts that know nothing of Kafka.
///
/// - `text`: translates the texts of the window; a `Message` is a template with values that has no
///   language yet
/// - `csv`: writes a table as a file for Excel and LibreOffice
/// - `output`: the kinds of files that users save, and which existing file each may replace
/// - `failure`: tells bugs from failures that users can mend, and writes the error log
/// - `memory`: starts a garbage collection before the heap fills with garbage
package dev.vitrine.support;
