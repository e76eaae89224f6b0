/// The run that the window shows.
///
/// 1. [RunView] shows one run with its stage, selection and time. Its [Pulse] calls it each frame.
/// 2. [TimeTravel] decides which run is shown, and [Branches] keeps the runs that were forked.
/// 3. [ShownLedger] reads the ledger of the shown moment.
/// 4. [Session] controls a live run, [SessionSwitch] keeps one at a time, and [CurrentSession] runs
///    commands on it, in the order of a [CommandQueue]. [Undo] lists them.
/// 5. [RunFiles] saves and opens runs.
package dev.vitrine.ui.run;
