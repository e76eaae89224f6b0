/// The main window. It sends commands through the cluster's façade, and shows only what events and
/// its own clients report.
///
/// Where to start reading:
///
/// 1. [WindowLauncher] and [VitrineApp] start the window.
/// 2. [VitrineWindow] creates all parts and connects them.
/// 3. [Panels], [TopBar], [ViewTabs] and [Overlays] arrange the controls. [RunFollower] updates
///    them.
/// 4. [Keys] reads the keys. [KeyActions], [WindowKeyActions] and [LessonKeyActions] run them.
/// 5. `ui.run` has the run that is shown, `ui.action` acts on it, and `ui.course` plays lessons.
package dev.vitrine.ui;
