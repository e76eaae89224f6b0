/// Saves what the window shows: [PictureExport] as a picture, [Films] as a film or a web page, and
/// [TextExport] as text. The top folder `export` writes the films and pages.
package dev.vitrine.ui.export;
