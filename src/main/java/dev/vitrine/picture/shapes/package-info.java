/// The building blocks of all pictures. A drawing depends only on its input, so any moment can be
/// drawn again.
///
/// 1. [Drawing]: the [Shape]s to paint, and the [DrawnElement]s that describe them for the mouse,
///    for screen readers and for tests
/// 2. [DrawingSource]: draws a [DrawingInput]; the stage and each other picture implement it
/// 3. [DrawingBuilder]: collects shapes and texts, in the colours of [Colour] and [Paint]
package dev.vitrine.picture.shapes;
