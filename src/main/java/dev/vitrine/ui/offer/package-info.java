/// The offers: the commands that a user can run on each subject on the stage. Start with [Offers].
/// This package does not use JavaFX.
package dev.vitrine.ui.offer;
