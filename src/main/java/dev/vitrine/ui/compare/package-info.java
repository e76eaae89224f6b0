/// Measures a lesson in the window. [ComparisonSheet] has the form, [BackgroundComparison] plays
/// the runs, and [ComparisonChart] draws the result.
package dev.vitrine.ui.compare;
