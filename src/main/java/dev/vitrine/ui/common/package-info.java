/// Services that all parts of the window use: [WindowPreferences], [Appearance], [Notifications],
/// [FilePrompt], and [Commands] for work off the JavaFX thread.
package dev.vitrine.ui.common;
