/// The records of `__consumer_offsets` and their bytes. [dev.vitrine.group.record.GroupRecord]
/// lists them.
package dev.vitrine.group.record;
