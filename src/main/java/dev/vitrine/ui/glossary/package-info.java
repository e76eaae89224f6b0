/// The glossary: what each term means, with a picture of a recorded cluster. [GlossaryPanel] lists
/// the terms, [LinkedText] is a text whose terms open it, and [TermPicture] says what each picture
/// shows and points at. [PictureFrame] finds the size and the part of the stage for it.
package dev.vitrine.ui.glossary;
