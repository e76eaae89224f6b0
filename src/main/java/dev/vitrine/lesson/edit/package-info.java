/// Changes to a lesson file, and what the editor proposes. It needs no window.
package dev.vitrine.lesson.edit;
