/// The window's content as plain values and properties, computed from snapshots. It does not use
/// JavaFX controls, so it can be tested without a window.
///
/// Where to start reading:
///
/// 1. [WindowModel] computes everything from each snapshot.
/// 2. [Inspector] describes the selected item as an [Inspection], with one class per kind of item,
///    such as [PartitionInspector].
/// 3. [GroupTables], [QuorumTables] and [ClusterTables] have the other tables of *Details*.
/// 4. [ClusterStatus] has the problems in the toolbar.
/// 5. [Forms] has the values and checks of the forms.
package dev.vitrine.ui.model;
