/// Animates the stage from one layout to the next.
package dev.vitrine.picture.motion;
