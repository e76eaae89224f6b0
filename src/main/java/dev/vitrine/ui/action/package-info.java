/// Runs what the menus, buttons and forms of free play request, and what the user drags.
package dev.vitrine.ui.action;
