/// A lesson that is played without a window ([PlayedLesson]), and the stage of its single steps,
/// for the editor and for slides.
package dev.vitrine.export.slide;
