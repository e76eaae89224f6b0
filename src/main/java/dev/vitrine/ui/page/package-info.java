/// Switches between the pages that fill the window: the course, the editor and an exercise.
/// [WindowScope] finds the commands that apply to the shown page.
package dev.vitrine.ui.page;
