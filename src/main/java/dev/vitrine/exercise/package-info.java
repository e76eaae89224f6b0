/// Tests the program of a student with the tests of an exercise. It uses no JavaFX.
///
/// Read [ExerciseRun] first: it starts a cluster for each test, and reports to a [TestListener].
/// [ProgramTest] plays one test and finds its [Verdict]. [StudentProgram] runs the actions on the
/// program, which is a [ProgramProcess], and [ResultLogs] reads what it has written.
package dev.vitrine.exercise;
