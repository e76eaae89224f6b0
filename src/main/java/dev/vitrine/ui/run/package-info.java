/// The run that the window shows.
///
/// 1. [Session] controls a running cluster, and [SessionSwitch] keeps one at a time.
/// 2. [CurrentSession] runs commands on it and reads its logs for the views.
/// 3. [Pulse] reads the events once a frame and shows one snapshot.
/// 4. [TimeTravel] shows earlier moments, and [Branches] keeps the runs that were forked.
/// 5. [RunFiles] saves and opens runs.
package dev.vitrine.ui.run;
