/// The main window. It sends commands through the cluster's façade, and shows only the state that
/// events and its own clients report.
///
/// [WindowLauncher] and [VitrineApp] start the window. [VitrineWindow] creates all parts and
/// connects them. Then read `frame`, `run` and `effect`.
///
/// No package uses a package that stands higher in this list:
///
/// - `still`: pictures of the real window, without a display
/// - `ui` itself
/// - `effect`: what commands, clicks and a running cluster do to the window
/// - `page`: switches between the pages that fill the window
/// - `frame`: arranges the toolbar, the panels and the overlays around the stage
/// - `catalogue`, `edit`, `exercise`: the pages of the course, the editor and an exercise
/// - `compare`: measures a lesson with several values of one setting
/// - `course`: the modes, such as a lesson or free play, and the student's progress
/// - `side`: the side panel
/// - `record`: shows one record whole
/// - `action`, `export`: the actions of buttons and forms; saves pictures, films and texts
/// - `run`: the run that is shown, time travel and undo
/// - `common`: preferences, appearance and notifications
/// - `lesson`, `lecture`: the lesson view; presents it to a class
/// - `glossary`: the definitions of terms
/// - `panel`: the sentence, the time bar, the drawer, forms and sheets
/// - `offer`: the actions that a user can run on each subject
/// - `console`: the console, and the output of commands
/// - `model`: the content of the panels and forms, without controls
/// - `command`: the declared commands, their keys and their menus
/// - `draw`: shows a drawing, and handles its input
/// - `theme`: style classes, icons, FXML and the translation of controls
package dev.vitrine.ui;
