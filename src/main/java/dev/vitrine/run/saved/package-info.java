/// Keeps the clusters of free play for another day, and packs one into a file.
package dev.vitrine.run.saved;
