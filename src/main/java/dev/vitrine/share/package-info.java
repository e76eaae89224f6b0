/// What the leader of a partition does for share groups (KIP-932): it locks records for members,
/// counts deliveries and takes acknowledgements. The members are in `group`, and `share.state`
/// stores what must survive the leader.
///
/// 1. `InFlightRecords` has the state of each record from the start offset on.
/// 2. `Acquisition` chooses the records for one fetch.
/// 3. `SharePartition` loads that state, changes it, and stores the changes.
/// 4. `SharePartitions` has those of one broker, and `ShareSessions` their members' sessions.
package dev.vitrine.share;
