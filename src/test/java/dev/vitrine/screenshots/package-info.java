/// Tests of the window by screenshots. Each one opens the real window on a running cluster, acts
/// with TestFX's robot, waits for an event, and compares a screenshot with the one in
/// `src/test/resources/screenshots`. Copy one to write another; [dev.vitrine.ui.TestWindow] has all
/// that a test can do.
package dev.vitrine.screenshots;
