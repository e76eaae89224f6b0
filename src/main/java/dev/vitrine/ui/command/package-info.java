/// The commands of the window. [dev.vitrine.ui.command.Command] declares them. The menu bar, the
/// buttons, the keys, the sheet of keys and the manual's table come from that list.
package dev.vitrine.ui.command;
