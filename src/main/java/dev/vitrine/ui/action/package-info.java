/// Implements the actions of free play: its menus, buttons, forms, and drag and drop.
package dev.vitrine.ui.action;
