/// What commands, clicks and a running cluster do to the window. A class whose name ends with
/// `Commands` gives the declared commands of one menu their effects.
package dev.vitrine.ui.effect;
