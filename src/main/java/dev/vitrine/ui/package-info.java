/// The main window. It sends commands through the cluster's façade, and shows only the state that
/// events and its own clients report.
///
/// Where to start reading:
///
/// 1. [WindowLauncher] and [VitrineApp] start the window.
/// 2. [VitrineWindow] creates all parts and connects them.
/// 3. [Panels], [Toolbar], [ViewTabs] and [Overlays] arrange the controls. [RunFollower] updates
///    them.
/// 4. `ui.command` declares the commands. [FileCommands], [ClusterCommands], [TimeCommands],
///    [LessonCommands] and [ViewCommands] give them their effects.
/// 5. `ui.run` has the run that is shown, `ui.action` acts on it, and `ui.course` plays lessons.
///
/// No package uses a package that stands higher in this list:
///
/// - `still`: pictures and animations of a lesson without a display
/// - `ui` itself: `VitrineWindow`, which creates the parts and connects them; the toolbar and the
///   effects of the commands
/// - `edit`: the editor for lessons
/// - `slide`: the stage of single steps, for the editor and for slides
/// - `catalogue`: the course as a page of cards
/// - `course`: playing lessons, the user's progress, starting and forking runs
/// - `exercise`: the page of an exercise: its task, the student's command, and a `RunView` for each
///   test
/// - `compare`: measuring a lesson with several values of one setting, and its charts
/// - `action`, `export`: the actions of buttons and forms; saving pictures, films and texts
/// - `record`, `web`: the panel that shows one record in full, and searches a topic; a lesson or a
///   run as a web page, whose script only swaps shapes that Java drew
/// - `run`: the run that is shown: `RunView`, time travel, undo
/// - `common`: preferences, appearance, notifications
/// - `lesson`: the lesson view
/// - `glossary`: the definitions of terms
/// - `panel`: the inspector, the time bar, forms and sheets
/// - `offer`: the single list of the actions that a user can run on each subject
/// - `console`: the console, the output of commands, and actions as commands
/// - `view`, `film`: the views below the stage, a package each; a part of a run as pictures
/// - `lecture`: presenting to a class
/// - `model`, `handout`: the view models of the panels; a lesson as a page to print
/// - `command`: the declared commands, their keys and their menus
/// - `draw`, `theme`: the painters of shapes; themes and fonts
package dev.vitrine.ui;
