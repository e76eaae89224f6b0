/// The Logs view: the records of one partition's replicas, side by side. [LogsView] keeps the
/// selection and the scroll position, `LogsPage` draws the view, and `LogReadCache` reads the
/// records.
package dev.vitrine.ui.view.logs;
