/// A run without a window. [LiveRun] is a running cluster with its clients, and `action` runs
/// actions on it.
package dev.vitrine.run;
