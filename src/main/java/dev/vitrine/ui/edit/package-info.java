/// The editor for lessons.
package dev.vitrine.ui.edit;
