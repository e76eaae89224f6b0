/// What a user can do with each thing on the stage. Start with [Offers]. It needs no JavaFX.
package dev.vitrine.ui.offer;
