/// The Logs view: the records of one partition's replicas, side by side. [LogsView] knows what the
/// user looks at, `LogsPage` draws it, and `LogReadCache` reads the records.
package dev.vitrine.ui.view.logs;
