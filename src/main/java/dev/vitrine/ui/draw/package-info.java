/// Drawings: the pictures of the stage and of the views below it. A drawing depends only on its
/// input, so any moment can be drawn again and compared. Knows snapshots, never the engine.
///
/// Read in this order:
///
/// 1. `Drawing`: a list of `Shape`s to paint, and of `DrawnElement`s that describe them for the
///    mouse, for screen readers and for tests; a `DrawnElement.Value` says what one stands for
/// 2. `DrawingSource`: draws a `DrawingInput`; the stage and each view implement it
/// 3. `DrawingBuilder`: collects shapes and texts; `Box`, `TextStyle` and `TextMeasure` (by
///    [FontMeasure]) measure them, `NumberFormats` writes numbers
/// 4. [DrawingView]: shows a source in the window and handles mouse and keyboard; buttons ask for a
///    `DrawingAction`, and `RecordHighlight` is what the user asked to see
/// 5. `DrawingCanvas`: repaints only where `Damage` finds a change; `Painter`, `CellPainter` and
///    `Icons` paint the shapes
/// 6. [OffscreenRenderer], [Picture] and [SvgPainter]: drawings without a window, and as files;
///    [HeadlessDrawing] starts JavaFX for them, and [PictureDifference] compares two pictures
package dev.vitrine.ui.draw;
