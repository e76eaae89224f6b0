/// Texts that the pictures share with the panels.
package dev.vitrine.picture.words;
