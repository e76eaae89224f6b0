/// Plays a lesson on a live cluster.
///
/// Read [Player] first: it plays the steps and reports them to an [Audience]. [ClusterObserver]
/// computes conditions and waits until they are true, with the state from a [SnapshotFeed]. The
/// other audiences skip steps ([StepSkip]) or forward calls ([ForwardingAudience]).
package dev.vitrine.player;
