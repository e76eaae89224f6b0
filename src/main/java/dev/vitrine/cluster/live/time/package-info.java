/// [DilatableClock] is the cluster's time, [NodeClock] that of one node, and [OutsideClock] that of
/// other programs. [TimeKeeper] lets the time wait for nodes and for [ClientThreads] that get no
/// processor. [Transit] and [ClientSockets] say whether a frame is under way.
package dev.vitrine.cluster.live.time;
