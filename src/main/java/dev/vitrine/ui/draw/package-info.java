/// Paints the drawings of `picture.shapes`.
///
/// 1. [DrawingView]: shows a source in the window, and handles mouse and keyboard
/// 2. `DrawingCanvas`: repaints only where `Damage` finds a change; `Painter`, `CellPainter` and
///    `Icons` paint the shapes
/// 3. [OffscreenRenderer], [Picture] and [SvgPainter]: drawings without a window, and as files;
///    [HeadlessDrawing] starts JavaFX for them, and [PictureDifference] compares two pictures
package dev.vitrine.ui.draw;
