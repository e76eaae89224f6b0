/// Checks the files that commands write.
package dev.vitrine.cli.output;
