/// Colours, fonts and style classes of the window, dark and light. The colours are defined only in
/// the style sheets beside this package; canvases read them from there as a `Palette`.
package dev.vitrine.ui.theme;
