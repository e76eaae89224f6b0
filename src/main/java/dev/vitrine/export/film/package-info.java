/// Saves a time span of a run as an animated GIF or as PNG files.
package dev.vitrine.export.film;
