/// Texts that the pictures share with the panels. [Explanation] says how a subject is and why, and
/// [History] what has happened to it. [Mentions] finds the [Link]s in a text.
package dev.vitrine.picture.words;
