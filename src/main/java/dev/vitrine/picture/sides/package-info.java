/// Shows two clusters side by side. This package uses no JavaFX.
///
/// Start with [SidesLayout], which draws two stages and the [DifferenceStrip]. [Differences] says
/// what differs at one moment, and [SideHistory] since when.
package dev.vitrine.picture.sides;
