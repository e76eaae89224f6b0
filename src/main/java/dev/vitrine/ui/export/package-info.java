/// Saves what the window shows: [PictureExport] as a picture, [Films] as a film, [TextExport] as
/// text.
package dev.vitrine.ui.export;
