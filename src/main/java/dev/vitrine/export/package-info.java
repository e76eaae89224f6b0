/// Writes lessons and runs as files, without a window: films, web pages, slides and hand-outs.
package dev.vitrine.export;
