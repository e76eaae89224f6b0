/// Decides whether a command or a dialog may replace a file, and prepares reports for other people.
package dev.vitrine.support.output;
