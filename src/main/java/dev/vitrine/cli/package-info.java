/// The command line, built with picocli: a class for each subcommand, and its helpers.
///
/// Reading order:
///
/// 1. [VitrineCommand]: parses the arguments, opens the window, and turns failures into
///    [ExitCodes]. A `CommandException` is a user's mistake.
/// 2. [Serve]: a cluster without a window. [Export] writes a recording as text. The package `setup`
///    describes the cluster of `serve` and of the window.
/// 3. [Play] plays the lessons that `ChosenLessons` finds. `LessonRun` plays them without a window,
///    and [TextLesson] prints them. The package `pictures` compares their pictures. The `Verdict`
///    says whether all has passed, and `ReportFile` writes it. [ListLessons], [Validate] and
///    [Rehearse] list and check lessons.
/// 4. [Handout] and [Answers]: a lesson as a page to print, and the answers of a class.
/// 5. [Simulate]: seeds of the simulator.
///
/// `setup.files` reads properties and Compose files. [StartCache] makes the JVM's AOT cache.
/// `output` checks a file before a command replaces it.
package dev.vitrine.cli;
