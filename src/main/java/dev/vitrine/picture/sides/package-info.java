/// Shows two clusters side by side. This package uses no JavaFX.
///
/// Start with [SidesLayout], which draws two stages and the [DifferenceStrip]. [Differences]
/// compares the clusters at one moment, and [SideHistory] finds when they diverged.
package dev.vitrine.picture.sides;
