/// Shows drawings in the window, and handles the mouse and the keyboard for them.
package dev.vitrine.ui.draw;
