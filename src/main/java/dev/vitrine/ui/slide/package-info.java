/// The stage of single steps of a played lesson, for the editor and for slides.
package dev.vitrine.ui.slide;
