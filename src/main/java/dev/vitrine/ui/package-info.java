/// The main window. It sends commands through the cluster's façade, and shows only what events and
/// its own clients report.
///
/// Where to start reading:
///
/// 1. [WindowLauncher] and [VitrineApp] start the window.
/// 2. [VitrineWindow] creates all parts and connects them.
/// 3. [Pulse] reads the events once a frame and shows one snapshot.
/// 4. [Sessions] starts and replaces clusters, one [Session] at a time.
/// 5. [CurrentSession] runs commands on it and reads its logs for the views.
/// 6. [TimeTravel] shows earlier moments, [Branches] keeps the runs that were forked.
/// 7. [Lessons] lists and starts lessons, [LessonPlay] shows one while it is played.
/// 8. [KeyActions], [TimeActions], [BrokerActions] and the other `…Actions` run what keys and
///    buttons request.
/// 9. [Panels], [TopBar] and [Overlays] arrange the controls, [Appearance] sets theme and scale.
/// 10. [LessonScreenshots] and [LessonStage] take still pictures of a lesson, without a display.
package dev.vitrine.ui;
