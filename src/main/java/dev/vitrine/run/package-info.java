/// A run without a window.
///
/// 1. [Run] is a [LiveRun], a running cluster with its clients, or a [RecordedRun]. A [LiveFeed]
///    records a running cluster, and computes its snapshots.
/// 2. [RunData] reads the data that a snapshot does not contain: [LiveData] from the nodes and
///    clients, and a [RecordedMoment] from the recording.
/// 3. [ClusterSetup] is the cluster that the user asks for.
/// 4. [RecordLookup] finds one record with all its bytes, and [RecordSearch] finds the records that
///    match a [RecordQuery].
/// 5. `action` runs actions on a live run.
/// 6. `player` plays a lesson on a live run, and `player.replay` repeats the actions of a session.
/// 7. `saved` keeps the clusters of free play.
package dev.vitrine.run;
